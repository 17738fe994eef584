/// Repairs the two defects in a node's line that Maelstrom's parsers tolerate.
///
/// Java replaces invalid UTF-8 with U+FFFD, and Jackson accepts unescaped control characters in strings.
enum RepairedLine {
  /// Returns the repaired line.
  static func text(of line: [UInt8]) -> [UInt8] {
    var repaired: [UInt8] = []
    var isInString = false
    var isEscaped = false
    for byte in String(decoding: line, as: UTF8.self).utf8 {
      // A carriage return ends a line for Java.
      if isInString, byte < 0x20, byte != 0x0D {
        repaired += Array("\\u00\(byte < 0x10 ? "0" : "")\(String(byte, radix: 16))".utf8)
      } else {
        repaired.append(byte)
      }
      if byte == UInt8(ascii: "\""), !isEscaped { isInString.toggle() }
      isEscaped = isInString && byte == UInt8(ascii: "\\") && !isEscaped
    }
    return repaired
  }
}
