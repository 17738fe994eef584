/// Replaces the parts of a valid JSON document that Foundation rejects or alters.
///
/// RFC 8259 leaves limits to each parser (§6, §8.2, §9), so a document that Foundation rejects does not
/// indicate a bug in FastJSON. These limits were found by parsing random documents with both:
///
/// 1. A surrogate escape outside of a pair: it becomes `\ufffd`.
/// 2. A number beyond what a `Double` can hold: it becomes `0`.
/// 3. Containers nested more than 512 deep: what lies deeper becomes `0`.
/// 4. A byte order mark (U+FEFF) at the start of a string or after an escape, which it leaves out:
///    it becomes U+FFFD.
///
/// Each replacement has the length of the original, so positions do not change. Nothing else is modified, and
/// invalid JSON stays invalid.
enum FoundationLimits {
  private static let depthMax = 512
  private static let space = UInt8(ascii: " ")

  /// Returns the document in a form that Foundation can parse.
  ///
  /// - Complexity: O(n).
  static func sanitized(_ text: some Sequence<UInt8>) -> [UInt8] {
    var bytes = Array(text)
    var index = 0
    var depth = 0
    var deepStart = 0
    while index < bytes.count {
      switch bytes[index] {
      case UInt8(ascii: "\""): index = sanitizeString(&bytes, after: index)
      case UInt8(ascii: "["), UInt8(ascii: "{"):
        depth += 1
        if depth == depthMax + 1 { deepStart = index }
        index += 1
      case UInt8(ascii: "]"), UInt8(ascii: "}"):
        index += 1
        if depth == depthMax + 1 { replace(deepStart..<index, in: &bytes) }
        depth -= 1
      case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"):
        index = sanitizeNumber(&bytes, from: index)
      default: index += 1
      }
    }
    return bytes
  }

  /// Overwrites a range with spaces followed by the digit 0.
  private static func replace(_ range: Range<Int>, in bytes: inout [UInt8]) {
    for index in range { bytes[index] = space }
    bytes[range.upperBound - 1] = UInt8(ascii: "0")
  }

  private static func sanitizeNumber(_ bytes: inout [UInt8], from start: Int) -> Int {
    let end = bytes[start...].firstIndex { !LongNumber.isPartOfNumber($0) } ?? bytes.count
    let number = Double(String(decoding: bytes[start..<end], as: UTF8.self))
    if let number, !number.isFinite { replace(start..<end, in: &bytes) }
    return end
  }

  /// Skips the string whose opening quote is at `start`, replacing lone surrogates and byte order marks.
  private static func sanitizeString(_ bytes: inout [UInt8], after start: Int) -> Int {
    var index = start + 1
    replaceByteOrderMark(&bytes, at: index)
    while index < bytes.count, bytes[index] != UInt8(ascii: "\"") {
      guard bytes[index] == UInt8(ascii: "\\") else {
        index += 1
        continue
      }
      switch unit(bytes, at: index) {
      case 0xD800...0xDBFF where (0xDC00...0xDFFF).contains(unit(bytes, at: index + 6)):
        index += 12
      case 0xD800...0xDFFF:
        bytes.replaceSubrange(index..<index + 6, with: #"\ufffd"#.utf8)
        index += 6
      default: index += 2
      }
      replaceByteOrderMark(&bytes, at: index)
    }
    return index + 1
  }

  private static func replaceByteOrderMark(_ bytes: inout [UInt8], at index: Int) {
    if bytes.dropFirst(index).starts(with: "\u{FEFF}".utf8) {
      bytes.replaceSubrange(index..<index + 3, with: "\u{FFFD}".utf8)
    }
  }

  /// The UTF-16 code unit of the escape that begins at `index`; 0 when there is none.
  private static func unit(_ bytes: [UInt8], at index: Int) -> Int {
    guard index + 6 <= bytes.count, bytes[index] == UInt8(ascii: "\\"),
      bytes[index + 1] == UInt8(ascii: "u")
    else { return 0 }
    return parsedInteger(Array(bytes[index + 2..<index + 6]), radix: 16) ?? 0
  }
}
