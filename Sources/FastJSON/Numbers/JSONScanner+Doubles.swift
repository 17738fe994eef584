// Numbers that are read as a `Double`.
//
//     -122.419416   is   -122419416 / 10⁶
//
// Integers up to 2⁵³ and powers of ten up to 10²² are exact as doubles. IEEE 754 rounds their quotient or
// product correctly, so the result is the double nearest to the written number (after W. D. Clinger, "How to
// Read Floating Point Numbers Accurately", 1990). For longer numbers and larger exponents see
// `Double.init(nearestTo:timesTenToThe:)`.

extension JSONScanner {
  /// The fast path of `double`: reads at most nineteen digits, at most sixteen of them after the point.
  ///
  /// - Precondition: a digit or a minus sign is next.
  /// - Returns: nil if another number is next, or none; the scanner then does not move.
  @usableFromInline
  mutating func fastDouble() -> Double? {
    #if arch(x86_64) && !PORTABLE
      doubleByVector() ?? doubleByWords()
    #else
      doubleByWords()
    #endif
  }

  /// The SWAR fast path, for processors other than x86-64 and for numbers near either end of the input.
  #if arch(x86_64) && !PORTABLE
    @inline(never)
  #else
    @inline(__always)
  #endif
  mutating func doubleByWords() -> Double? {
    let position = cursor
    let signCount = Self.signCount(bytes.byteOrZero(at: position))
    let start = position &+ signCount
    guard let integerPart = bytes.wordOrEnd(at: start, within: bounds) else { return nil }
    var integerDigitCount = Word.firstSetLane(Word.notDigit(integerPart))
    guard integerDigitCount > 0,
      UInt8(truncatingIfNeeded: integerPart) != ASCII.zero || integerDigitCount == 1
    else {
      return nil
    }
    var digits = Word.decimal(integerPart, count: integerDigitCount)
    var next = Word.byte(integerDigitCount & 7, of: integerPart)
    if integerDigitCount == 8 {
      guard let rest = bytes.wordOrEnd(at: start &+ 8, within: bounds) else { return nil }
      let restCount = Word.firstSetLane(Word.notDigit(rest))
      guard restCount < 8 else { return nil }
      next = Word.byte(restCount, of: rest)
      if restCount > 0 {
        digits = digits &* .powersOfTen[restCount] &+ Word.decimal(rest, count: restCount)
        integerDigitCount &+= restCount
      }
    }
    var end = start &+ integerDigitCount
    var fractionCount = 0
    if next == ASCII.point {
      guard let fraction = bytes.fraction(at: end &+ 1, within: bounds),
        integerDigitCount &+ fraction.count <= DecimalDigits.countMax
      else { return nil }
      fractionCount = fraction.count
      digits = digits &* .powersOfTen[fractionCount] &+ fraction.digits
      end &+= 1 &+ fractionCount
      next = bytes.byteOrZero(at: end)
    }
    guard next | 0x20 != ASCII.e else {
      return scaledDouble(digits, fractionCount, signCount: signCount, exponentAt: end)
    }
    cursor = end
    return Self.double(
      digits, fractionCount: fractionCount, count: integerDigitCount &+ fractionCount,
      signCount: signCount)
  }

  #if arch(x86_64) && !PORTABLE
    /// The vector fast path, for numbers of up to 31 bytes before the exponent.
    ///
    /// The number's end is known before its digits are converted, so the next token need not wait for them.
    /// For a short number, the digits on both sides of the point are combined in one step:
    ///
    ///     from the end on      …122.419416     those after the point
    ///     from a byte before   …-122.41941     those in front of it, moved to where they belong
    @inline(__always)
    private mutating func doubleByVector() -> Double? {
      let start = cursor
      guard let number = NumberVector(bytes, at: start, within: bounds) else { return nil }
      if number.next == ASCII.point { return doubleWithFraction(number, at: start) }
      guard let digits = integerDigits(of: number, at: start) else { return nil }
      let end = start &+ number.integerEnd
      if _slowPath(number.next | 0x20 == ASCII.e) {
        return scaledDouble(digits, 0, signCount: number.signCount, exponentAt: end)
      }
      cursor = end
      return Self.signed(Double(Int64(truncatingIfNeeded: digits)), signCount: number.signCount)
    }

    /// Continues `doubleByVector` for a number with a fraction.
    @inline(__always)
    private mutating func doubleWithFraction(_ number: NumberVector, at start: Int) -> Double? {
      guard let (end, next) = number.endOfFraction(bytes, at: start, within: bounds), end > 16
      else { return nil }
      // SAFETY: 17 ≤ end, which is in the input.
      let last = unsafe bytes.vector(unchecked: end &- 16)
      let fractionCount = end &- start &- number.integerEnd &- 1
      let count = number.integerDigitCount &+ fractionCount
      let isShort = fractionCount <= 11 && count <= 15
      let digits: UInt64
      // A double printed in full has sixteen or seventeen digits. Both take the long path, since the
      // processor could not predict a branch between them.
      if isShort {
        // SAFETY: 17 ≤ end, which is in the input.
        let before = unsafe bytes.vector(unchecked: end &- 17)
        digits = last.decimal(last: count, own: fractionCount, before: before)
      } else {
        guard fractionCount <= 16, count <= DecimalDigits.countMax,
          let integerPart = integerDigits(of: number, at: start)
        else { return nil }
        digits = integerPart &* .powersOfTen[fractionCount] &+ last.decimal(last: fractionCount)
      }
      if _slowPath(next | 0x20 == ASCII.e) {
        return scaledDouble(digits, fractionCount, signCount: number.signCount, exponentAt: end)
      }
      cursor = end
      let magnitude =
        isShort
        ? Double(Int64(truncatingIfNeeded: digits)) / Self.powers[fractionCount]
        : Double(nearestTo: digits, timesTenToThe: 0 &- fractionCount)
      return Self.signed(magnitude, signCount: number.signCount)
    }

    /// Returns the integer part of the number at `start`; nil if it is long and too near the start of the
    /// input.
    @inline(__always)
    private func integerDigits(of number: NumberVector, at start: Int) -> UInt64? {
      let count = number.integerDigitCount
      // SAFETY: sixteen bytes of the input follow from `start` on.
      let word = unsafe bytes.word(unchecked: start &+ number.signCount)
      guard let last = bytes.vector(at: start &+ number.integerEnd &- 16, within: bounds) else {
        return count <= 8 ? Word.decimal(word, count: count) : nil
      }
      if _fastPath(count <= 16) { return last.decimal(last: count) }
      return Word.decimal(word, count: count &- 16) &* .powersOfTen[16] &+ last.decimal(last: 16)
    }
  #endif

  /// Returns the double nearest to the `count` digits in `digits`, with the point before the last
  /// `fractionCount`.
  @inline(__always)
  private static func double(
    _ digits: UInt64, fractionCount: Int, count: Int, signCount: Int
  ) -> Double {
    // Numbers printed by programs usually have more digits. They all take the long path, even the few that
    // division would convert exactly, since the processor could not predict which those are.
    let magnitude =
      fractionCount == 0
      ? Double(Int64(truncatingIfNeeded: digits))
      : fractionCount <= 11 && count <= 15
        ? Double(Int64(truncatingIfNeeded: digits)) / powers[fractionCount]
        : Double(nearestTo: digits, timesTenToThe: 0 &- fractionCount)
    return signed(magnitude, signCount: signCount)
  }

  /// Negates a magnitude if `signCount` is 1, without a branch.
  @inline(__always)
  private static func signed(_ magnitude: Double, signCount: Int) -> Double {
    Double(bitPattern: magnitude.bitPattern | UInt64(truncatingIfNeeded: signCount) &<< 63)
  }

  /// Reads the exponent of a number whose digits have been read.
  ///
  /// - Returns: its value; nil if there is no valid exponent, or the number is too large.
  @inline(never)
  private mutating func scaledDouble(
    _ digits: UInt64, _ fractionCount: Int, signCount: Int, exponentAt position: Int
  ) -> Double? {
    var end = position
    guard let exponent = exponent(at: &end) else { return nil }
    let magnitude = Self.magnitude(digits, exponent: exponent &- fractionCount)
    guard magnitude.isFinite else { return nil }
    cursor = end
    return signCount == 1 ? -magnitude : magnitude
  }

  /// Reads the optional exponent after a number.
  ///
  /// - Returns: 0 if there is none, nil if it is not valid or has more than seven digits.
  @inline(__always)
  private func exponent(at position: inout Int) -> Int? {
    guard bytes.byteOrZero(at: position) | 0x20 == ASCII.e else { return 0 }
    position &+= 1
    let sign = bytes.byteOrZero(at: position)
    if sign == ASCII.minus || sign == ASCII.plus { position &+= 1 }
    let word = bytes.word(at: position, within: bounds)
    let count = Word.firstSetLane(Word.notDigit(word))
    guard count > 0, count < 8 else { return nil }
    position &+= count
    let power = Int(truncatingIfNeeded: Word.decimal(word, count: count))
    return sign == ASCII.minus ? 0 &- power : power
  }

  /// Reads a number of any length as a `Double`.
  ///
  /// - Returns: nil, without moving, if the number is invalid or too large, or if it has more than nineteen
  ///   digits and the first nineteen do not determine the nearest double.
  @inline(never)
  mutating func longDouble() -> Double? {
    var digits = DecimalDigits()
    var end = cursor
    let isNegative = bytes.byteOrZero(at: end) == ASCII.minus
    if isNegative { end &+= 1 }
    let first = end
    guard digits.read(bytes, at: &end, within: bounds),
      bytes.byteOrZero(at: first) != ASCII.zero || end &- first == 1
    else { return nil }

    var fractionCount = 0
    if bytes.byteOrZero(at: end) == ASCII.point {
      end &+= 1
      let point = end
      guard digits.read(bytes, at: &end, within: bounds) else { return nil }
      fractionCount = end &- point
    }
    let last = end
    guard var exponent = exponent(at: &end) else { return nil }
    exponent &-= fractionCount
    let magnitude: Double
    if digits.count <= 15 {
      magnitude = Self.magnitude(digits.value, exponent: exponent)
    } else if digits.count <= DecimalDigits.countMax {
      magnitude = Double(nearestTo: digits.value, timesTenToThe: exponent)
    } else {
      guard
        let found = Self.longMagnitude(
          of: JSONSlice(start: first, end: last), in: bytes, exponent: exponent)
      else { return nil }
      magnitude = found
    }
    guard magnitude.isFinite else { return nil }
    cursor = end
    return isNegative ? -magnitude : magnitude
  }

  /// The double nearest to `digits` × 10 to the power of `exponent`.
  @inline(__always)
  private static func magnitude(_ digits: UInt64, exponent: Int) -> Double {
    guard digits <= 1 &<< 53, exponent >= -22, exponent <= 22 else {
      return Double(nearestTo: digits, timesTenToThe: exponent)
    }
    // The value fits in an `Int64`, whose conversion is one instruction.
    let value = Double(Int64(truncatingIfNeeded: digits))
    return exponent < 0 ? value / powers[0 &- exponent] : value * powers[exponent]
  }

  /// Returns the double nearest to any number of digits, which may include a point, times 10 to the
  /// `exponent`.
  ///
  /// The number lies between its first nineteen significant digits and those digits plus one. Usually both
  /// bounds round to the same double.
  ///
  /// - Returns: nil if they do not.
  @inline(never)
  private static func longMagnitude(
    of digits: JSONSlice, in bytes: RawSpan, exponent: Int
  ) -> Double? {
    var leading: UInt64 = 0
    var count = 0
    var exponent = exponent
    for position in digits.start..<digits.end where bytes.byteOrZero(at: position) != ASCII.point {
      if count < DecimalDigits.countMax {
        leading = leading &* 10 &+ UInt64(bytes.byteOrZero(at: position) &- ASCII.zero)
        // Leading zeros are not significant.
        if leading > 0 { count &+= 1 }
      } else {
        exponent &+= 1
      }
    }
    let nearest = Double(nearestTo: leading, timesTenToThe: exponent)
    guard count == DecimalDigits.countMax else { return nearest }
    return nearest == Double(nearestTo: leading &+ 1, timesTenToThe: exponent) ? nearest : nil
  }

  /// The powers of ten from 10⁰ to 10²², all of which are exact.
  private static let powers: InlineArray<23, Double> = [
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17,
    1e18, 1e19, 1e20, 1e21, 1e22,
  ]
}

extension RawSpan {
  /// Returns the value and count of the digits at `start`.
  ///
  /// - Returns: nil unless there are one to sixteen digits.
  @inline(__always)
  func fraction(
    at start: Int, within bounds: WordBounds
  ) -> (digits: UInt64, count: Int)? {
    let word = self.word(at: start, within: bounds)
    let count = Word.firstSetLane(Word.notDigit(word))
    guard count > 0 else { return nil }
    let digits = Word.decimal(word, count: count)
    guard count == 8 else { return (digits, count) }
    let rest = self.word(at: start &+ 8, within: bounds)
    let restCount = Word.firstSetLane(Word.notDigit(rest))
    guard restCount > 0 else { return (digits, 8) }
    guard restCount < 8 || byteOrZero(at: start &+ 16) &- ASCII.zero > 9 else { return nil }
    return (
      digits &* .powersOfTen[restCount] &+ Word.decimal(rest, count: restCount), 8 &+ restCount
    )
  }
}

/// A number's digits accumulated into one integer, ignoring the decimal point.
struct DecimalDigits {
  /// The number of digits that always fits in 64 bits.
  static let countMax = 19

  /// Their value; meaningless if there are more than `countMax`.
  private(set) var value: UInt64 = 0
  private(set) var count = 0

  /// Reads the digits that come next, eight at a time.
  ///
  /// - Returns: whether there was one.
  @inline(__always)
  mutating func read(_ bytes: RawSpan, at position: inout Int, within bounds: WordBounds) -> Bool {
    let start = position
    while true {
      let word = bytes.word(at: position, within: bounds)
      let digitCount = Word.firstSetLane(Word.notDigit(word))
      guard digitCount > 0 else { break }
      value = value &* .powersOfTen[digitCount] &+ Word.decimal(word, count: digitCount)
      position &+= digitCount
      if digitCount < 8 { break }
    }
    count &+= position &- start
    return position > start
  }
}
