/// An encoding other than plain UTF-8, recognised by the first bytes of a document.
///
/// A JSON document begins with an ASCII character, so without a byte-order mark the positions of its zero
/// bytes reveal the encoding (RFC 4627 §3).
@usableFromInline
package enum TextEncoding: UInt8, Sendable, BitwiseCopyable {
  case utf8WithByteOrderMark
  case utf16BigEndian
  case utf16LittleEndian
  case utf32BigEndian
  case utf32LittleEndian

  /// Returns the encoding of a document and the length of its byte-order mark, or nil for plain UTF-8.
  package static func detect(in text: RawSpan) -> (encoding: TextEncoding, markByteCount: Int)? {
    // Every case below has a zero or a byte from 0x80 up among its first two.
    guard Int8(bitPattern: text.byteOrZero(at: 0)) <= 0 || text.byteOrZero(at: 1) == 0 else {
      return nil
    }
    func byte(_ position: Int) -> UInt8? {
      position < text.byteCount ? text.byteOrZero(at: position) : nil
    }
    return switch (byte(0), byte(1), byte(2), byte(3)) {
    case (0xEF, 0xBB, 0xBF, _): (.utf8WithByteOrderMark, 3)
    case (0, 0, 0xFE, 0xFF): (.utf32BigEndian, 4)
    case (0xFF, 0xFE, 0, 0): (.utf32LittleEndian, 4)
    case (0xFE, 0xFF, _, _): (.utf16BigEndian, 2)
    case (0xFF, 0xFE, _, _): (.utf16LittleEndian, 2)
    case (0, 0, 0, (1...)?): (.utf32BigEndian, 0)
    case ((1...)?, 0, 0, 0): (.utf32LittleEndian, 0)
    // The second character is ASCII too, unless the document ends or a string has begun.
    case (0, (1...)?, 0, (1...)?), (0, (1...)?, nil, nil), (0, ASCII.quote, _, _):
      (.utf16BigEndian, 0)
    case ((1...)?, 0, (1...)?, 0), ((1...)?, 0, nil, nil), (ASCII.quote, 0, _, _):
      (.utf16LittleEndian, 0)
    default: nil
    }
  }

  /// Why a document in this encoding is refused.
  package var explanation: String {
    switch self {
    case .utf8WithByteOrderMark: "expected UTF-8 without a byte-order mark, found a byte-order mark"
    case .utf16BigEndian, .utf16LittleEndian: "expected UTF-8, found UTF-16"
    case .utf32BigEndian, .utf32LittleEndian: "expected UTF-8, found UTF-32"
    }
  }
}
