/// The fast path for numbers of at most fifteen digits, with an optional fraction and no exponent.
///
/// The digits without the point form an integer below 2⁵³, and the power of ten that divides them is below
/// 10²³. Both are exact as doubles, so the quotient is rounded once and is the nearest double (Clinger, *How
/// to Read Floating Point Numbers Accurately*, 1990).
enum ShortNumber {
  /// Powers of ten; each is exact.
  private static let powers: InlineArray<16, Double> = [
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
  ]

  /// Converts the valid JSON number in `count` bytes at `start`; nil if it is too long or has an exponent.
  ///
  /// - Complexity: O(n) in the bytes.
  static func value(of bytes: RawSpan, from start: Int, count: Int) -> Double? {
    // Fifteen digits, a sign and a point.
    guard count <= 17 else { return nil }
    let end = start &+ count
    let isNegative = bytes.byte(at: start) == UInt8(ascii: "-")
    var digits: UInt64 = 0
    var digitCount = 0
    var fractionStart: Int?
    var index = isNegative ? start &+ 1 : start
    while index < end {
      let byte = bytes.byte(at: index)
      index &+= 1
      let digit = byte &- UInt8(ascii: "0")
      if digit < 10 {
        digits = digits &* 10 &+ UInt64(digit)
        digitCount &+= 1
      } else if byte == UInt8(ascii: ".") {
        fractionStart = index
      } else {
        return nil
      }
    }
    guard digitCount <= 15 else { return nil }
    let magnitude = Double(digits) / powers[end &- (fractionStart ?? end)]
    return isNegative ? -magnitude : magnitude
  }
}
