// Scanning a number (RFC 8259 §6) sixteen or thirty-two bytes at a time.
//
// In a sequence of numbers, such as coordinates, scanning is a chain of dependent steps: digits lead to the
// point, the point to more digits, and those to the next comma. Here the ends of both parts come from one
// mask of the non-digits:
//
//     -122.419416,[        mask      .   #      ###…
//      │  │      │                         │      └ the next bit: the end of the fraction
//      │  │      └ end                     └ the lowest bit: the end of the integer part; cleared for a point
//      │  └ point
//      └ the first byte is a digit or a minus sign, and has no bit
//
// Longer numbers, numbers near the end of the input, exponents and errors are left to `skipNumber`, which
// starts again and reports any error.

/// The integer part of a number, and the mask that locates the end of its fraction.
///
/// Offsets are relative to the number's first byte.
struct NumberVector {
  /// 1 if it begins with a minus sign, otherwise 0.
  let signCount: Int
  /// The offset after the integer part.
  let integerEnd: Int
  /// The byte at `integerEnd`.
  let next: UInt8
  /// The mask of the non-digits after `integerEnd` within the first sixteen bytes.
  private let laterNonDigits: UInt32

  /// Scans the number at `start`; nil if its integer part is invalid, too long or near the end of the input.
  ///
  /// - Precondition: the byte at `start` is a digit or a minus sign.
  @inline(__always)
  init?(_ bytes: RawSpan, at start: Int, within bounds: WordBounds) {
    guard var mask = bytes.nonDigits(at: start, within: bounds) else { return nil }
    // A minus sign is the one first byte that is not a digit.
    signCount = Int(mask & 1)
    mask &= ~1
    laterNonDigits = mask & (mask &- 1)
    if _slowPath(mask == 0) {
      guard let more = bytes.nonDigits(at: start &+ 16, within: bounds), more != 0 else {
        return nil
      }
      mask = more &<< 16
    }
    integerEnd = mask.trailingZeroBitCount
    // SAFETY: each bit corresponds to a byte of a vector that lies in the input, and signCount < 16.
    next = unsafe bytes.byte(unchecked: start &+ integerEnd)
    let isZero = unsafe bytes.byte(unchecked: start &+ signCount) == ASCII.zero
    // A leading zero must be the only digit. Selecting the limit avoids a separate branch for that.
    guard _fastPath(UInt(bitPattern: integerDigitCount &- 1) < (isZero ? 1 : 18)) else {
      return nil
    }
  }

  /// The number of digits before the point: one to eighteen.
  @inline(__always)
  var integerDigitCount: Int { integerEnd &- signCount }

  /// The byte after the digits that follow the point; nil if there are none, or too many.
  ///
  /// - Precondition: `next` is a point, and the arguments are those that the number was made with.
  @inline(__always)
  func endOfFraction(_ bytes: RawSpan, at start: Int, within bounds: WordBounds) -> Token? {
    var mask = laterNonDigits
    if mask == 0 {
      guard let more = bytes.nonDigits(at: start &+ 16, within: bounds), more != 0 else {
        return nil
      }
      mask = more &<< 16
    }
    let end = mask.trailingZeroBitCount
    guard _fastPath(end > integerEnd &+ 1) else { return nil }
    // SAFETY: each bit corresponds to a byte of a vector that lies in the input.
    return (start &+ end, unsafe bytes.byte(unchecked: start &+ end))
  }
}

extension RawSpan {
  /// Returns the end of a short number without an exponent that begins at `start`.
  ///
  /// On x86-64, short means what `NumberVector` accepts; elsewhere, up to seven digits on each side of the
  /// point.
  ///
  /// - Returns: nil for any other input.
  @inline(__always)
  func endOfShortNumber(from start: Int, within bounds: WordBounds) -> Int? {
    #if arch(x86_64) && !PORTABLE
      endOfNumberByVector(from: start, within: bounds)
    #else
      endOfNumberByWords(from: start, within: bounds)
    #endif
  }

  @inline(__always)
  func endOfNumberByVector(from start: Int, within bounds: WordBounds) -> Int? {
    guard let number = NumberVector(self, at: start, within: bounds) else {
      return endOfShortInteger(from: start, within: bounds)
    }
    let end: Token? =
      number.next == ASCII.point
      ? number.endOfFraction(self, at: start, within: bounds)
      : (start &+ number.integerEnd, number.next)
    guard let end, end.byte | 0x20 != ASCII.e else { return nil }
    return end.position
  }

  /// Returns the mask of the non-digits among sixteen bytes; nil if fewer follow.
  @inline(__always)
  fileprivate func nonDigits(at start: Int, within bounds: WordBounds) -> UInt32? {
    vector(at: start, within: bounds).map { UInt32($0.nonDigits.movemask) }
  }

  /// The SWAR form of `endOfShortNumber`, for processors other than x86-64.
  func endOfNumberByWords(from start: Int, within bounds: WordBounds) -> Int? {
    let start = byteOrZero(at: start) == ASCII.minus ? start &+ 1 : start
    let word = self.word(at: start, within: bounds)
    let bitCount = Word.notDigit(word).trailingZeroBitCount
    guard let count = Word.plainDigitCount(word, bitCount: bitCount) else { return nil }
    var end = start &+ count
    if byteOrZero(at: end) == ASCII.point {
      let fraction = Word.notDigit(self.word(at: end &+ 1, within: bounds))
      let fractionCount = Word.firstSetLane(fraction)
      guard fractionCount > 0, fractionCount < 8 else { return nil }
      end &+= 1 &+ fractionCount
    }
    return byteOrZero(at: end) | 0x20 == ASCII.e ? nil : end
  }
}
