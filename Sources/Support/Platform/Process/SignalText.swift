import MKLibc

/// The C library's description of a signal, such as `Killed`.
package enum SignalText {
  package static func of(_ number: Int32) -> String {
    // SAFETY: strsignal returns a null-terminated string or nil.
    guard let text = unsafe strsignal(number) else { return "signal \(number)" }
    return unsafe String(cString: text)
  }
}
