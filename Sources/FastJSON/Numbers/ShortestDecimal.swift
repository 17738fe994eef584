// The shortest decimal number that is read as a given double, and of these the one nearest to it (after
// R. Giulietti, "The Schubfach way to render doubles", 2020).
//
//     all numbers between `lower` and `upper` are read as the double
//     10ᵏ     the largest power of ten that is no longer than this interval
//     so one or two multiples of 10ᵏ lie in it, and at most one of 10ᵏ⁺¹, which is shorter
//
// The double and both bounds are computed in quarters of 10ᵏ by one multiplication each. Where a product is
// truncated, its last bit is set ("rounded to odd"), so that comparisons with whole quarters still come out
// right.

/// A double as `digits` × 10 to the power of `exponent`, with the fewest digits that identify it.
struct ShortestDecimal {
  /// Up to seventeen digits, the last of which is not zero.
  private(set) var digits: UInt64
  private(set) var exponent: Int

  /// - Precondition: the number is finite and positive.
  @inline(__always)
  init(_ value: Double) {
    let fraction = value.bitPattern & ((1 &<< 52) &- 1)
    let biased = Int(truncatingIfNeeded: value.bitPattern &>> 52)
    // The double is `significand` × 2 to the power of `binaryExponent`.
    let significand = biased == 0 ? fraction : fraction | 1 &<< 52
    let binaryExponent = Swift.max(biased, 1) &- 1075
    // The next double below a power of two is only half as far away as the next one above it.
    let isPowerOfTwo = fraction == 0 && biased > 1
    // log₁₀ of the length of the rounding interval, rounded down: scaled by 2²², log₁₀ 2 is 1,262,611, and
    // log₁₀ ¾ is -524,031.
    let power = (binaryExponent &* 1_262_611 &- (isPowerOfTwo ? 524_031 : 0)) &>> 22
    let scale = Scale(tenToThe: 0 &- power, shift: binaryExponent)
    // The interval includes its bounds if the significand is even.
    let odd = significand & 1
    let middle = scale.quarters(4 &* significand)
    let lower = scale.quarters(4 &* significand &- (isPowerOfTwo ? 1 : 2)) &+ odd
    let upper = scale.quarters(4 &* significand &+ 2) &- odd

    let integerPart = middle &>> 2
    let tens = integerPart / 10
    let isTenBelow = lower <= 40 &* tens
    if integerPart >= 10, isTenBelow != (40 &* tens &+ 40 <= upper) {
      digits = tens &+ (isTenBelow ? 0 : 1)
      exponent = power &+ 1
    } else {
      let isOneBelow = lower <= 4 &* integerPart
      let isOneAbove = 4 &* integerPart &+ 4 <= upper
      // If both or neither lie in the interval, take the nearer one, with ties to even.
      let half = 4 &* integerPart &+ 2
      let isNearerAbove = middle > half || middle == half && integerPart & 1 == 1
      digits = integerPart &+ ((isOneBelow == isOneAbove ? isNearerAbove : isOneAbove) ? 1 : 0)
      exponent = power
    }
    while case (let quotient, 0) = digits.quotientAndRemainder(dividingBy: 10) {
      digits = quotient
      exponent &+= 1
    }
  }

  /// Turns a number of units of 2 to the power of `shift` into quarters of ten to some power.
  private struct Scale {
    private let power: UInt128
    private let shift: UInt64

    @inline(__always)
    init(tenToThe exponent: Int, shift: Int) {
      // The multiplier must not be too small, and the table is truncated from 10⁵⁶ on.
      power = PowersOfTen.leadingBits(exponent) &+ (exponent > 55 ? 1 : 0)
      self.shift = UInt64(
        truncatingIfNeeded: shift &+ PowersOfTen.binaryExponent(exponent) &+ 1)
    }

    @inline(__always)
    func quarters(_ units: UInt64) -> UInt64 {
      let factor = units &<< shift
      let rest = factor.multipliedFullWidth(by: UInt64(truncatingIfNeeded: power)).high
      let product = factor.multipliedFullWidth(by: UInt64(truncatingIfNeeded: power &>> 64))
      let (low, carry) = product.low.addingReportingOverflow(rest)
      return (product.high &+ (carry ? 1 : 0)) | (low > 1 ? 1 : 0)
    }
  }
}

extension EmitterRun {
  /// The maximum length of a formatted double: a sign, seventeen digits, a point and `e-308`.
  static var doubleByteCountMax: Int { 24 }

  /// Writes a finite number as the standard library's `description` does.
  @inline(__always)
  mutating func double(_ value: Double) {
    if let short = ShortDecimal(value) {
      decimal(short)
      return
    }
    if value.sign == .minus { literal(ASCII.minus) }
    let decimal = ShortestDecimal(value.magnitude)
    let digits = decimal.digits
    let count = digits.decimalDigitCount
    /// The number of digits before the point, if there is no exponent.
    let integerDigitCount = count &+ decimal.exponent
    if value.magnitude > 0x1p53 || integerDigitCount < -3 {
      exponential(digits, count: count, exponent: integerDigitCount &- 1)
    } else if integerDigitCount <= 0 {
      literal("0.")
      word(Word.repeating(ASCII.zero), count: 0 &- integerDigitCount)
      self.digits(digits, count: count)
    } else if decimal.exponent >= 0 {
      self.digits(digits &* .powersOfTen[decimal.exponent], count: integerDigitCount)
      literal(".0")
    } else {
      fraction(digits, count: 0 &- decimal.exponent)
    }
  }

  /// Writes digits with a point before the last `count` of them.
  @inline(__always)
  private mutating func fraction(_ digits: UInt64, count: Int) {
    let (integerPart, rest) = digits.quotientAndRemainder(dividingBy: .powersOfTen[count])
    self.digits(Int64(truncatingIfNeeded: integerPart))
    literal(ASCII.point)
    self.digits(rest, count: count)
  }

  @inline(never)
  private mutating func exponential(_ digits: UInt64, count: Int, exponent: Int) {
    if count == 1 {
      self.digits(digits, count: 1)
    } else {
      fraction(digits, count: count &- 1)
    }
    literal(exponent < 0 ? "e-" : "e+")
    let magnitude = UInt64(exponent.magnitude)
    self.digits(magnitude, count: magnitude < 100 ? 2 : 3)
  }

  /// Writes the last `count` digits of a number, and zeros before them if it has fewer; `count` is in 1...17.
  @inline(__always)
  private mutating func digits(_ value: UInt64, count: Int) {
    var value = value
    var count = count
    if count > 16 {
      literal(UInt8(truncatingIfNeeded: value / .powersOfTen[16]) &+ ASCII.zero)
      value %= .powersOfTen[16]
      count = 16
    }
    // Sixteen digits, of which the first `count` are written.
    let (first, last) = (value &* .powersOfTen[16 &- count])
      .quotientAndRemainder(dividingBy: 100_000_000)
    word(Word.allDigits(first), count: Swift.min(count, 8))
    if count > 8 { word(Word.allDigits(last), count: count &- 8) }
  }
}

extension UInt64 {
  /// Ten to the power of 0 to 19.
  static let powersOfTen: InlineArray<20, UInt64> = [
    1, 10, 100, 1000, 10000, 100_000, 1_000_000, 10_000_000, 100_000_000, 1_000_000_000,
    10_000_000_000, 100_000_000_000, 1_000_000_000_000, 10_000_000_000_000, 100_000_000_000_000,
    1_000_000_000_000_000, 10_000_000_000_000_000, 100_000_000_000_000_000,
    1_000_000_000_000_000_000, 10_000_000_000_000_000_000,
  ]

  /// How many digits the number is written with; it is not zero.
  @inline(__always)
  fileprivate var decimalDigitCount: Int {
    // 1,233 / 2¹² is log₁₀ 2.
    let least = ((64 &- leadingZeroBitCount) &* 1233) &>> 12
    return self >= Self.powersOfTen[least] ? least &+ 1 : least
  }
}
