import Foundation

extension [UInt8] {
  /// The complete lines, without their line feeds.
  ///
  /// In a debug build `split` takes seconds for the megabytes that some tests read.
  public var lines: [String] {
    withUnsafeBytes { bytes in
      var lines: [String] = []
      var rest = bytes
      while let start = rest.baseAddress, let end = memchr(start, 0x0A, rest.count) {
        let count = UnsafeRawPointer(end) - start
        lines.append(
          String(decoding: UnsafeRawBufferPointer(start: start, count: count), as: UTF8.self))
        rest = UnsafeRawBufferPointer(rebasing: rest[(count + 1)...])
      }
      return lines
    }
  }
}
