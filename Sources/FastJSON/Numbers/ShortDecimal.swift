/// The fast path for formatting a double with at most eight digits before the point and seven after it.
///
/// Finding the shortest form that round-trips is slow in general. But if *any* form of at most fifteen digits
/// round-trips, it is the shortest apart from trailing zeros, since no two such decimals are read as the same
/// double. So the number is multiplied by 10⁷, rounded, and divided by 10⁷ again. Both operands are below 2⁵³
/// and exact, so the quotient is the double that parsing the decimal would give. If it equals the original
/// number, the digits are correct.
struct ShortDecimal {
  /// The number is this many ten-millionths.
  private let units: UInt64
  let isNegative: Bool

  /// Returns nil if the number has no such form, or is so small that the standard library would use an
  /// exponent.
  @inline(__always)
  init?(_ value: Double) {
    let magnitude = value.magnitude
    guard magnitude < 100_000_000 else { return nil }
    // Signed numbers are converted by one instruction.
    let rounded = Int64(magnitude * 10_000_000 + 0.5)
    guard Double(rounded) / 10_000_000 == magnitude, rounded >= 1000 || rounded == 0 else {
      return nil
    }
    units = UInt64(truncatingIfNeeded: rounded)
    isNegative = value.sign == .minus
  }

  /// The number without its fraction, which is below 100,000,000.
  var integerPart: UInt64 { units / 10_000_000 }

  /// The digits after the point, one at least, as `Word.digits` gives them.
  var fraction: (word: UInt64, count: Int) {
    // The eighth digit is always zero. Trailing zeros are in the high bytes.
    let digits = Word.eightDigits(units % 10_000_000 &* 10)
    let count = max(1, 8 &- (digits.leadingZeroBitCount &>> 3))
    return (digits | Word.repeating(ASCII.zero), count)
  }
}

extension EmitterRun {
  /// Writes a number with a point.
  @inline(__always)
  mutating func decimal(_ value: ShortDecimal) {
    if value.isNegative { literal(ASCII.minus) }
    let integerPart = Word.digits(value.integerPart)
    word(integerPart.word, count: integerPart.count)
    literal(ASCII.point)
    let fraction = value.fraction
    word(fraction.word, count: fraction.count)
  }
}
