// A number, RFC 8259 §6, sixteen or thirty-two bytes at once.
//
// Where numbers stand one after the other, in coordinates or measurements, a scanner waits for each:
// digits lead to the point, the point to more digits, these to the next comma, and none of these
// steps can begin before the one before has ended. Here both ends come from one word with a bit for each byte:
//
//     -122.419416,[        others    .   #      ###…
//      │  │      │                         │      └ the lowest bit that is left then: the end
//      │  │      └ end                     └ the lowest bit: the end of the whole part, and taken away if it is a point
//      │  └ point
//      └ the first byte is a digit or a minus sign, and has no bit
//
// Longer numbers, those next to the end of the text, exponents, and whatever is wrong are left to `skipNumber`,
// which reads from the start and says what it misses.

/// The whole part of a number, and what is needed to find the end of its fraction.
///
/// Places are counted from the number's first byte.
struct NumberVector {
  /// 1 if it begins with a minus sign, otherwise 0.
  let signCount: Int
  /// Where its whole part ends.
  let wholeEnd: Int
  /// The byte that stands there.
  let next: UInt8
  /// A bit for each of the first sixteen bytes that stands after that one and is not a digit.
  private let others: UInt32

  /// The number that begins at `start`; nil if its whole part is wrong, too long, or near the end of the text.
  ///
  /// - Precondition: a digit or a minus sign stands there.
  @inline(__always)
  init?(_ bytes: RawSpan, at start: Int, within bounds: WordBounds) {
    guard var marks = bytes.nonDigits(at: start, within: bounds) else { return nil }
    // A minus sign is the one first byte that is not a digit.
    signCount = Int(marks & 1)
    marks &= ~1
    others = marks & (marks &- 1)
    if _slowPath(marks == 0) {
      guard let more = bytes.nonDigits(at: start &+ 16, within: bounds), more != 0 else {
        return nil
      }
      marks = more &<< 16
    }
    wholeEnd = marks.trailingZeroBitCount
    // SAFETY: each bit stands for a byte of a vector that lies in the text, and signCount < 16.
    next = unsafe bytes.byte(unchecked: start &+ wholeEnd)
    let isZero = unsafe bytes.byte(unchecked: start &+ signCount) == ASCII.zero
    // A zero may stand first only if no other digit follows. The most digits are chosen, and no branch asks for it.
    guard _fastPath(UInt(bitPattern: wholeCount &- 1) < (isZero ? 1 : 18)) else { return nil }
  }

  /// How many digits stand before the point: one to eighteen.
  @inline(__always)
  var wholeCount: Int { wholeEnd &- signCount }

  /// The byte after the digits that follow the point; nil if there are none, or too many.
  ///
  /// - Precondition: `next` is a point, and the arguments are those that the number was made with.
  @inline(__always)
  func endOfFraction(_ bytes: RawSpan, at start: Int, within bounds: WordBounds) -> Token? {
    var marks = others
    if marks == 0 {
      guard let more = bytes.nonDigits(at: start &+ 16, within: bounds), more != 0 else {
        return nil
      }
      marks = more &<< 16
    }
    let end = marks.trailingZeroBitCount
    guard _fastPath(end > wholeEnd &+ 1) else { return nil }
    // SAFETY: each bit stands for a byte of a vector that lies in the text.
    return (start &+ end, unsafe bytes.byte(unchecked: start &+ end))
  }
}

extension RawSpan {
  /// Where a number without an exponent ends that begins at `start`, if it is short enough.
  ///
  /// Short enough is what `NumberVector` takes; on other processors up to seven digits, a point and seven more.
  ///
  /// - Returns: nil if no such number is there.
  @inline(__always)
  func endOfUsualNumber(from start: Int, within bounds: WordBounds) -> Int? {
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
      : (start &+ number.wholeEnd, number.next)
    guard let end, end.byte | 0x20 != ASCII.e else { return nil }
    return end.place
  }

  /// A bit for each of sixteen bytes that is not a digit; nil if fewer follow.
  @inline(__always)
  fileprivate func nonDigits(at start: Int, within bounds: WordBounds) -> UInt32? {
    vector(at: start, within: bounds).map { UInt32($0.nonDigits.topBits) }
  }

  /// The same with ordinary registers, for other processors.
  func endOfNumberByWords(from start: Int, within bounds: WordBounds) -> Int? {
    let start = byteOrZero(at: start) == ASCII.minus ? start &+ 1 : start
    let word = self.word(at: start, within: bounds)
    let bitCount = Word.notDigit(word).trailingZeroBitCount
    guard let count = Word.plainDigitCount(word, bitCount: bitCount) else { return nil }
    var end = start &+ count
    if byteOrZero(at: end) == ASCII.point {
      let fraction = Word.notDigit(self.word(at: end &+ 1, within: bounds))
      let fractionCount = Word.firstMark(fraction)
      guard fractionCount > 0, fractionCount < 8 else { return nil }
      end &+= 1 &+ fractionCount
    }
    return byteOrZero(at: end) | 0x20 == ASCII.e ? nil : end
  }
}
