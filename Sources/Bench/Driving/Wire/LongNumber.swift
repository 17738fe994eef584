/// Numbers that are too long for Maelstrom's JSON reader (Jackson's `StreamReadConstraints`).
enum LongNumber {
  static let digitCountMax = 1_000

  /// Whether any number in a line has more than `digitCountMax` digits.
  ///
  /// Such a number must cover one of every thousand bytes, so usually only those bytes are examined.
  static func isIn(_ line: RawSpan) -> Bool {
    for position in stride(from: digitCountMax, to: line.byteCount, by: digitCountMax)
    where isPartOfNumber(line.byte(at: position)) && isPartOfNumber(line.byte(at: position - 1)) {
      var start = position
      while start > 0, position - start < digitCountMax, isPartOfNumber(line.byte(at: start - 1)) {
        start -= 1
      }
      var end = position
      while end < line.byteCount, end - start <= digitCountMax, isPartOfNumber(line.byte(at: end)) {
        end += 1
      }
      // It may be a string of digits.
      if end - start > digitCountMax { return isOutsideOfStrings(line) }
    }
    return false
  }

  private static func isOutsideOfStrings(_ line: RawSpan) -> Bool {
    var digitCount = 0
    var isInString = false
    var position = 0
    while position < line.byteCount, digitCount <= digitCountMax {
      let byte = line.byte(at: position)
      if byte == UInt8(ascii: "\"") { isInString.toggle() }
      if isInString, byte == UInt8(ascii: "\\") { position += 1 }
      if isInString || !isPartOfNumber(byte) {
        digitCount = 0
      } else if isDigit(byte) {
        digitCount += 1
      }
      position += 1
    }
    return digitCount > digitCountMax
  }

  private static func isDigit(_ byte: UInt8) -> Bool { 0x30 <= byte && byte <= 0x39 }

  /// Whether a byte can occur in a JSON number.
  static func isPartOfNumber(_ byte: UInt8) -> Bool {
    switch Unicode.Scalar(byte) {
    case "0"..."9", "+", "-", ".", "e", "E": true
    default: false
    }
  }
}
