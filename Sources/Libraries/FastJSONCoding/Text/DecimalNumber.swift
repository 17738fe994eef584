import FastJSON

/// The exact value of a number such as `1.0`, `12e3` or `1500e-2`: digits times a power of ten.
struct DecimalNumber {
  private let start: Int
  private let isNegative: Bool
  /// The position after the integer part.
  private let point: Int
  /// The positions from the first to the last digit other than 0; the point may be among them.
  private let digits: Range<Int>
  /// The power of ten by which those digits are multiplied.
  private let exponent: Int

  /// The length beyond which digits matter to a `Double` only in whether any is other than 0.
  ///
  /// The midpoint of two doubles has at most 768 significant digits.
  static var digitCountMax: Int { 800 }

  /// Parses a slice that holds a valid number (RFC 8259 §6).
  init(_ slice: JSONSlice, in bytes: RawSpan) {
    func endOfDigits(from start: Int) -> Int {
      var end: Int = start
      while end <= slice.end &- 8, Word.notDigit(bytes.word(at: end, count: 8)) == 0 { end &+= 8 }
      let last: UInt64 = bytes.word(at: end, count: min(8, slice.end - end))
      return end + Word.firstSetLane(Word.notDigit(last))
    }
    func areEightZeros(at position: Int) -> Bool {
      bytes.word(at: position, count: 8) == 0x3030_3030_3030_3030
    }
    // The point precedes the digits in ASCII.
    func isSignificant(_ position: Int) -> Bool { bytes.byte(at: position) > UInt8(ascii: "0") }

    start = slice.start
    isNegative = bytes.byte(at: slice.start) == UInt8(ascii: "-")
    var first: Int = slice.start + (isNegative ? 1 : 0)
    let point: Int = endOfDigits(from: first)
    let hasPoint: Bool = point < slice.end && bytes.byte(at: point) == UInt8(ascii: ".")
    let letter: Int = hasPoint ? endOfDigits(from: point + 1) : point
    var end: Int = letter
    while end > first, !isSignificant(end &- 1) {
      end &-= 1
      while end &- first >= 8, areEightZeros(at: end &- 8) { end &-= 8 }
    }
    while first < end, !isSignificant(first) {
      first &+= 1
      while end &- first >= 8, areEightZeros(at: first) { first &+= 8 }
    }
    (digits, self.point) = (first..<end, point)

    var written: Int = 0
    for position in letter..<slice.end {
      let digit: UInt8 = bytes.byte(at: position) &- UInt8(ascii: "0")
      // The limit is more than the length of any document.
      if digit < 10 { written = min(written * 10 + Int(digit), 1 << 40) }
    }
    if written > 0, bytes.byte(at: letter + 1) == UInt8(ascii: "-") { written.negate() }
    exponent = written + point - end + (end > point ? 1 : 0)
  }

  var isZero: Bool { digits.isEmpty }

  /// Returns the number as a `T`; `bytes` are those that it was parsed from.
  ///
  /// - Throws: `expectedInteger` or `numberOutOfRange`.
  func integer<T: FixedWidthInteger>(as type: T.Type, in bytes: RawSpan) throws(JSONError) -> T {
    guard !isZero else { return 0 }
    guard exponent >= 0 else { throw JSONError(.expectedInteger, at: point) }
    var value: T = 0
    // The first digit is not 0, so a long number overflows after a few steps.
    for position in digits.lowerBound..<digits.upperBound + exponent {
      let byte: UInt8 = position < digits.upperBound ? bytes.byte(at: position) : UInt8(ascii: "0")
      if byte == UInt8(ascii: ".") { continue }
      let digit: T = T(truncatingIfNeeded: byte &- UInt8(ascii: "0"))
      let (tenfold, overflow): (T, Bool) = value.multipliedReportingOverflow(by: 10)
      let (sum, carry): (T, Bool) =
        isNegative
        ? tenfold.subtractingReportingOverflow(digit) : tenfold.addingReportingOverflow(digit)
      guard !overflow, !carry else { throw JSONError(.numberOutOfRange, at: start) }
      value = sum
    }
    return value
  }

  /// Returns a text of limited length that rounds to the same `Double` and the same `Float`.
  func shortText(in bytes: RawSpan) -> String {
    let end: Int = min(digits.upperBound, digits.lowerBound + Self.digitCountMax)
    let dropped: Range<Int> = end..<digits.upperBound
    let droppedCount: Int = dropped.count - (dropped.contains(point) ? 1 : 0)
    var text: [UInt8] = Array((isNegative ? "-0" : "0").utf8)
    for position in digits.lowerBound..<end where position != point {
      text.append(bytes.byte(at: position))
    }
    // The last digit is not 0, so a final 1 stands for the dropped ones.
    text += "\(dropped.isEmpty ? 0 : 1)e\(exponent + droppedCount - 1)".utf8
    return String(decoding: text, as: UTF8.self)
  }
}
