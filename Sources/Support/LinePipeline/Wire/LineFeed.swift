import MKLibc
import MKPlatform

/// Searches for line feeds; forward searches use the C library's vectorised `memchr`.
@usableFromInline
package enum LineFeed {
  package static let byte = UInt8(ascii: "\n")

  /// The minimum padding, of unspecified content, that follows each line passed to a parser.
  ///
  /// It lets a parser load many bytes at once without a bounds check.
  @inlinable package static var slackByteCount: Int { 256 }

  /// Returns the position of the first line feed at or after `start`, or nil if there is none.
  ///
  /// - Precondition: `start` is in `0...bytes.byteCount`.
  package static func firstPosition(in bytes: RawSpan, from start: Int) -> Int? {
    precondition(start >= 0 && start <= bytes.byteCount, "the start is out of range")
    // SAFETY: by the precondition the searched range lies within the buffer. So does any match, so the
    // difference of the pointers is a position in the buffer.
    return unsafe bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress,
        let found = unsafe memchr(base + start, Int32(byte), buffer.count - start)
      else { return nil }
      return unsafe UnsafeRawPointer(found) - base
    }
  }

  /// Returns the range of the line that contains `position`, without its line feed.
  ///
  /// - Precondition: `position` is in `0..<bytes.byteCount`.
  package static func line(around position: Int, in bytes: RawSpan) -> Range<Int> {
    let start: Int = lineStart(before: position, in: bytes)
    return start..<(firstPosition(in: bytes, from: position) ?? bytes.byteCount)
  }

  /// Returns the start of the line that contains `position`.
  ///
  /// - Precondition: `position` is in `0..<bytes.byteCount`.
  static func lineStart(before position: Int, in bytes: RawSpan) -> Int {
    lastPosition(in: bytes.extracting(0..<position), from: 0).map { $0 + 1 } ?? 0
  }

  /// Returns the number of line feeds at or after `start`.
  ///
  /// - Precondition: `start` is in `0...bytes.byteCount`.
  static func count(in bytes: RawSpan, from start: Int) -> Int {
    var count = 0
    var next = start
    while let position = firstPosition(in: bytes, from: next) {
      count += 1
      next = position + 1
    }
    return count
  }

  /// Returns the position of the last line feed at or after `start`, or nil if there is none.
  ///
  /// - Precondition: `start` is in `0...bytes.byteCount`.
  package static func lastPosition(in bytes: RawSpan, from start: Int) -> Int? {
    precondition(start >= 0 && start <= bytes.byteCount, "the start is out of range")
    var position = bytes.byteCount
    while position > start {
      position -= 1
      if bytes.byte(at: position) == byte { return position }
    }
    return nil
  }
}
