// Reading values that the index has found and the scanner has checked.

import FastJSON

extension TextBytes {
  /// Returns a string or a name with its escapes decoded.
  func text(of string: JSONString) -> String {
    guard string.hasEscapes else { return String(copying: span.extracting(string.slice)) }
    return JSONScanner(span).text(of: string)
  }

  /// The bytes of a slice, as a `String`.
  func text(of slice: JSONSlice) -> String { String(copying: span.extracting(slice)) }

  /// A copy of the bytes of a slice.
  func copy(of slice: JSONSlice) -> [UInt8] { [UInt8](copying: span.extracting(slice)) }

  /// Returns the string value of an entry with its escapes decoded.
  @inline(__always)
  func string(of entry: IndexEntry) -> String {
    guard !entry.isFlagged else { return text(of: entry.string) }
    // SAFETY: the scanner has validated the contents of each string as UTF-8, and has set `isPlainASCII`.
    return unsafe String(
      uncheckedUTF8: span.extracting(entry.string.slice), isASCII: entry.isPlainASCII)
  }

  /// Whether a string or a name of the document has the same UTF-8 as `other` once its escapes are decoded.
  func matches(_ string: JSONString, _ other: String) -> Bool {
    guard !string.hasEscapes else { return ExactName(text(of: string)) == ExactName(other) }
    return other.withBytes { span.matches($0, in: string.slice) }
  }

  /// Converts a slice that holds a valid number to an integer.
  ///
  /// The fast path reads an optional minus sign and up to sixteen digits, eight at a time.
  @inline(__always)
  func integer<T: FixedWidthInteger>(_ type: T.Type, in slice: JSONSlice) throws(JSONError) -> T {
    let isNegative = span.byte(at: slice.start) == UInt8(ascii: "-")
    let start = slice.start &+ (isNegative ? 1 : 0)
    if let magnitude = Digits.value(of: span, from: start, count: slice.end &- start) {
      let value = Int64(bitPattern: magnitude)
      if let value = T(exactly: isNegative ? 0 &- value : value) { return value }
      throw JSONError(.numberOutOfRange, at: slice.start)
    }
    return try longInteger(type, in: slice)
  }

  @inline(never)
  private func longInteger<T: FixedWidthInteger>(
    _ type: T.Type, in slice: JSONSlice
  ) throws(JSONError) -> T {
    var scanner = JSONScanner(span, from: slice.start)
    do throws(JSONError) {
      return try scanner.integer(as: T.self)
    } catch {
      // Even a number that the scanner finds too large may fit once its exponent is applied.
      guard let number = WholeNumber(span.extracting(slice)) else { throw error }
      guard let value = number.value(as: type) else {
        throw JSONError(.numberOutOfRange, at: slice.start)
      }
      return value
    }
  }

  /// Converts a slice that holds a valid number to the nearest `Double`.
  func double(in slice: JSONSlice) throws(JSONError) -> Double {
    if let value = ShortNumber.value(of: span, from: slice.start, count: slice.count) {
      return value
    }
    var scanner = JSONScanner(span, from: slice.start)
    return try scanner.double()
  }
}

/// Decimal digits, eight at a time.
private enum Digits {
  /// Returns the value of `count` decimal digits; nil unless the bytes are one to sixteen digits.
  @inline(__always)
  static func value(of bytes: RawSpan, from start: Int, count: Int) -> UInt64? {
    guard count >= 1, count <= 16 else { return nil }
    let headCount = Swift.min(8, count)
    let head = aligned(bytes.word(at: start, count: headCount), count: headCount)
    guard areDigits(head) else { return nil }
    guard count > 8 else { return joined(head) }
    let tail = bytes.word(at: start &+ count &- 8, count: 8)
    guard areDigits(tail) else { return nil }
    // The two words may overlap; the shared digits are taken from the second.
    let shared = UInt64(truncatingIfNeeded: (16 &- count) &* 8)
    return joined(aligned(head &<< shared, zerosBelow: shared)) &* 100_000_000 &+ joined(tail)
  }

  /// Moves `count` digits to the top of a word, and pads them with leading ASCII zeros.
  @inline(__always)
  private static func aligned(_ word: UInt64, count: Int) -> UInt64 {
    let shift = UInt64(truncatingIfNeeded: (8 &- count) &* 8)
    return aligned(word &<< shift, zerosBelow: shift)
  }

  /// Fills the lowest `bitCount` bits, which must be clear, with ASCII zeros.
  @inline(__always)
  private static func aligned(_ word: UInt64, zerosBelow bitCount: UInt64) -> UInt64 {
    word | 0x3030_3030_3030_3030 & ((1 &<< bitCount) &- 1)
  }

  /// Whether all eight bytes are digits: the high nibble of each is 3, even after adding 6.
  @inline(__always)
  private static func areDigits(_ word: UInt64) -> Bool {
    let upper: UInt64 = 0xF0F0_F0F0_F0F0_F0F0
    return (word & upper) | (((word &+ 0x0606_0606_0606_0606) & upper) &>> 4)
      == 0x3333_3333_3333_3333
  }

  /// Converts eight digits, the first in the lowest byte, by combining them into pairs, fours and then eight.
  @inline(__always)
  private static func joined(_ word: UInt64) -> UInt64 {
    let values = word & 0x0F0F_0F0F_0F0F_0F0F
    let pairs = (values &* 10 &+ (values &>> 8)) & 0x00FF_00FF_00FF_00FF
    let fours = (pairs &* 100 &+ (pairs &>> 16)) & 0x0000_FFFF_0000_FFFF
    return (fours &* 10_000 &+ (fours &>> 32)) & 0xFFFF_FFFF
  }
}
