import MKLibc

/// A system call that failed.
package struct SystemError: Error, Equatable, CustomStringConvertible {
  package let call: String
  package let number: Int32

  package init(call: String, number: Int32) {
    self.call = call
    self.number = number
  }

  package var description: String { "\(call): \(Self.text(of: number))" }

  /// The C library's text of an error number.
  package static func text(of number: Int32) -> String {
    // SAFETY: strerror returns a null-terminated string.
    unsafe String(cString: strerror(number))
  }
}

/// Retries a system call for as long as it fails with `EINTR`.
package func retryingOnInterrupt(_ call: () -> Int32) -> Int32 {
  while true {
    let result = call()
    if result >= 0 || errno != EINTR { return result }
  }
}
