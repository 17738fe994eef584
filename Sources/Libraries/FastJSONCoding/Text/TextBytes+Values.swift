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
  @inline(__always)
  func matches(_ string: JSONString, _ other: RawSpan) -> Bool {
    guard !string.hasEscapes else { return JSONScanner.text(of: string, of: span, equals: other) }
    return span.matches(other, in: string.slice)
  }

  /// Converts a slice that holds a valid number to an integer.
  ///
  /// The fast path reads an optional minus sign and up to sixteen digits, eight at a time.
  @inline(__always)
  func integer<T: FixedWidthInteger>(_ type: T.Type, in slice: JSONSlice) throws(JSONError) -> T {
    let isNegative: Bool = span.byte(at: slice.start) == UInt8(ascii: "-")
    let count: Int = slice.count &- (isNegative ? 1 : 0)
    if count <= 16, let low: Int64 = digits(before: slice.end, count: Swift.min(count, 8)),
      let high: Int64 = count > 8 ? digits(before: slice.end &- 8, count: count &- 8) : 0,
      case let magnitude = high &* 100_000_000 &+ low,
      let value: T = T(exactly: isNegative ? 0 &- magnitude : magnitude)
    {
      return value
    }
    return try longInteger(type, in: slice)
  }

  /// Returns the value of the one to eight bytes before `end`; nil unless all are digits.
  @inline(__always)
  private func digits(before end: Int, count: Int) -> Int64? {
    let word: UInt64 = span.word(at: end &- count, count: count)
    guard Word.firstSetLane(Word.notDigit(word)) == count else { return nil }
    return Int64(truncatingIfNeeded: Word.decimal(word, count: count))
  }

  @inline(never)
  private func longInteger<T: FixedWidthInteger>(
    _ type: T.Type, in slice: JSONSlice
  ) throws(JSONError) -> T {
    var scanner = JSONScanner(span, from: slice.start)
    // The scanner is the faster for the usual integers of up to 64 bits.
    if slice.count <= 20, let value = try? scanner.integer(as: T.self) { return value }
    return try DecimalNumber(slice, in: span).integer(as: type, in: span)
  }

  /// Whether a slice that holds a valid number is exactly zero.
  func isZero(_ slice: JSONSlice) -> Bool { DecimalNumber(slice, in: span).isZero }

  /// Converts a slice that holds a valid number to the nearest `Double`.
  func double(in slice: JSONSlice) throws(JSONError) -> Double {
    if _slowPath(slice.count > DecimalNumber.digitCountMax) { return try nearest(to: slice) }
    var scanner = JSONScanner(span, from: slice.start)
    return try scanner.double()
  }

  /// Converts a slice that holds a valid number of any length with the standard library.
  @inline(never)
  func nearest<Number: BinaryFloatingPoint & LosslessStringConvertible>(to slice: JSONSlice)
    throws(JSONError) -> Number
  {
    let isLong: Bool = slice.count > DecimalNumber.digitCountMax
    let text: String = isLong ? DecimalNumber(slice, in: span).shortText(in: span) : text(of: slice)
    guard let value = Number(text), value.isFinite else {
      throw JSONError(.numberOutOfRange, at: slice.start)
    }
    return value
  }
}
