// Numbers, RFC 8259 §6:
//
//     number = [ "-" ] ( "0" / digit1-9 *digit ) [ "." 1*digit ] [ ( "e" / "E" ) [ "+" / "-" ] 1*digit ]
//
// Digits are read eight at a time: one comparison tells how many of the next eight bytes are digits, and
// three multiplications combine them.

extension JSONScanner {
  /// Reads an integer of type `T`.
  ///
  /// - Throws: `expectedNumber`; `expectedInteger` if the number has a fraction or an exponent, even in
  ///   `1.0`; `numberOutOfRange` if it does not fit `T`.
  @inlinable
  public mutating func integer<T: FixedWidthInteger>(
    as type: T.Type = Int64.self
  ) throws(JSONError) -> T {
    if state.isValue {
      if state == .value { _ = skipWhitespace() }
      let start = cursor
      if let digits = shortInteger() ?? mediumInteger() {
        guard let value = T(exactly: digits) else { throw outOfRange(at: start) }
        state = stateAfterValue
        return value
      }
    }
    try beginValue()
    let value: T = try longInteger()
    state = stateAfterValue
    return value
  }

  /// The error for a number that does not fit the type; all later calls are refused.
  @usableFromInline
  @inline(never)
  mutating func outOfRange(at start: Int) -> JSONError {
    state = .invalid
    return JSONError(.numberOutOfRange, at: start)
  }

  /// Reads an integer of up to seven digits without a sign.
  ///
  /// - Returns: nil if another number is next, or none; the scanner then does not move.
  @inlinable
  @inline(__always)
  mutating func shortInteger() -> UInt64? {
    guard let short = bytes.shortInteger(at: cursor, within: bounds) else { return nil }
    cursor &+= short.byteCount
    return short.value
  }

  /// Reads an unsigned integer of eight to nineteen digits, or returns nil without moving.
  @usableFromInline
  mutating func mediumInteger() -> UInt64? {
    let upper = bytes.word(at: cursor, within: bounds)
    guard Word.notDigit(upper) == 0, UInt8(truncatingIfNeeded: upper) != ASCII.zero else {
      return nil
    }
    var value = Word.decimal(upper, count: 8)
    var end = cursor &+ 8
    var next = bytes.word(at: end, within: bounds)
    var count = Word.firstSetLane(Word.notDigit(next))
    if count == 8 {
      value = value &* .powersOfTen[8] &+ Word.decimal(next, count: 8)
      end &+= 8
      next = bytes.word(at: end, within: bounds)
      count = Word.firstSetLane(Word.notDigit(next))
      guard count <= 3 else { return nil }
    }
    guard Self.endsInteger(Word.byte(count, of: next)) else { return nil }
    cursor = end &+ count
    return count == 0 ? value : value &* .powersOfTen[count] &+ Word.decimal(next, count: count)
  }

  /// Whether a byte after digits is neither a point nor the letter of an exponent.
  @inlinable
  @inline(__always)
  static func endsInteger(_ byte: UInt8) -> Bool {
    byte != ASCII.point && byte | 0x20 != ASCII.e
  }

  /// The slow path of `integer`: reads digit by digit, and handles signs, any length and errors.
  @inlinable
  @inline(never)
  mutating func longInteger<T: FixedWidthInteger>() throws(JSONError) -> T {
    let slice = try number()
    let isNegative = bytes.byteOrZero(at: slice.start) == ASCII.minus
    var value: T = 0
    for index in (isNegative ? slice.start &+ 1 : slice.start)..<slice.end {
      let byte = bytes.byteOrZero(at: index)
      guard byte >= ASCII.zero && byte <= ASCII.nine else {
        throw JSONError(.expectedInteger, at: index)
      }
      // The minimum of a signed type has no positive counterpart, so a negative number is accumulated
      // downwards from zero.
      let digit = T(truncatingIfNeeded: byte &- ASCII.zero)
      let (tenfold, overflow) = value.multipliedReportingOverflow(by: 10)
      let (sum, carry) =
        isNegative
        ? tenfold.subtractingReportingOverflow(digit) : tenfold.addingReportingOverflow(digit)
      guard !overflow && !carry else { throw JSONError(.numberOutOfRange, at: slice.start) }
      value = sum
    }
    return value
  }

  /// Reads a number as the nearest `Double`.
  ///
  /// - Throws: `expectedNumber`; `numberOutOfRange` if the number is beyond the largest finite `Double`. One
  ///   that is too small becomes zero.
  /// - Complexity: O(n) in the digits; allocates only if there are more than nineteen digits and the number
  ///   is almost halfway between two doubles.
  @inlinable
  @inline(__always)
  public mutating func double() throws(JSONError) -> Double {
    if Self.beginsNumber(state.byte), let value = fastDouble() {
      state = stateAfterValue
      return value
    }
    return try slowDouble()
  }

  /// The slow path of `double`: handles any number, leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func slowDouble() throws(JSONError) -> Double {
    try beginValue()
    _ = skipWhitespace()
    if let value = longDouble() {
      state = stateAfterValue
      return value
    }
    // The standard library's own conversion.
    let slice = try number()
    guard
      let value = Double(String(copying: bytes.extracting(slice))), value.isFinite
    else { throw JSONError(.numberOutOfRange, at: slice.start) }
    state = stateAfterValue
    return value
  }

  /// Reads a number of any size as a slice.
  @inlinable
  mutating func number() throws(JSONError) -> JSONSlice {
    let first = skipWhitespace()
    guard first == ASCII.minus || (first >= ASCII.zero && first <= ASCII.nine) else {
      throw failure(.expectedNumber)
    }
    let start = cursor
    try skipNumber()
    return JSONSlice(start: start, end: cursor)
  }

  /// Skips a number whose first byte, a digit or a minus sign, has been seen.
  @usableFromInline
  mutating func skipNumber() throws(JSONError) {
    if bytes.byteOrZero(at: cursor) == ASCII.minus { cursor &+= 1 }
    let first = cursor
    try skipDigits()
    if bytes.byteOrZero(at: first) == ASCII.zero && cursor &- first > 1 {
      throw JSONError(.leadingZero, at: first &+ 1)
    }
    var byte = bytes.byteOrZero(at: cursor)
    if byte == ASCII.point {
      cursor &+= 1
      try skipDigits()
      byte = bytes.byteOrZero(at: cursor)
    }
    if byte == ASCII.e || byte == ASCII.upperE {
      cursor &+= 1
      let sign = bytes.byteOrZero(at: cursor)
      if sign == ASCII.plus || sign == ASCII.minus { cursor &+= 1 }
      try skipDigits()
    }
  }

  /// Skips one or more digits.
  @inlinable
  @inline(__always)
  mutating func skipDigits() throws(JSONError) {
    let start = cursor
    while true {
      let mask = Word.notDigit(bytes.word(at: cursor, within: bounds))
      cursor &+= Word.firstSetLane(mask)
      if mask != 0 { break }
    }
    guard cursor > start else { throw failure(.expectedDigit) }
  }
}

extension RawSpan {
  /// Reads an unsigned integer of up to seven digits at `start`, so one word holds it and the next byte.
  ///
  /// - Returns: nil for any other input.
  @inlinable
  @inline(__always)
  func shortInteger(
    at start: Int, within bounds: WordBounds
  ) -> (value: UInt64, byteCount: Int)? {
    let word = self.word(at: start, within: bounds)
    let count = Word.firstSetLane(Word.notDigit(word))
    guard count > 0, count < 8, UInt8(truncatingIfNeeded: word) != ASCII.zero || count == 1,
      JSONScanner.endsInteger(Word.byte(count, of: word))
    else { return nil }
    return (Word.decimal(word, count: count), count)
  }
}
