// A number, RFC 8259 §6, sixteen or thirty-two bytes at once.
//
// Where numbers stand one behind the other, in coordinates or measurements, a scanner waits for each:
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

/// A number of up to 31 bytes, and whether an exponent follows, which is not part of it.
///
/// Its parts are counted from its first byte.
struct NumberVector {
  /// 1 where it begins with a minus sign, otherwise 0.
  let signCount: Int
  /// Where its whole part ends.
  let wholeEnd: Int
  /// 1 where a point stands there, otherwise 0.
  let pointCount: Int
  /// Where it ends itself.
  let byteCount: Int
  /// Whether the letter of an exponent stands there.
  let hasExponent: Bool

  /// The number that begins at `start`; nil where it is another one, or none.
  ///
  /// - Parameter first: the byte that stands there: a digit or a minus sign.
  @inline(__always)
  init?(_ bytes: RawSpan, at start: Int, first: UInt8, within bounds: WordBounds) {
    guard let vector = bytes.vector(at: start, within: bounds) else { return nil }
    var others = ~UInt64(vector.digits.topBits) & 0xFFFE
    // Where at most one of these sixteen bytes is no digit, the number may go on behind them.
    if others & (others &- 1) == 0, let second = bytes.vector(at: start &+ 16, within: bounds) {
      others |= ~UInt64(second.digits.topBits) &<< 16
    }
    // SAFETY: each bit stands for a byte of a vector that lies in the text, but for those from 32 up, which the guards
    // refuse, and so does 64, the count where there is no bit.
    wholeEnd = others.trailingZeroBitCount
    guard wholeEnd < 32 else { return nil }
    var end = wholeEnd
    var next = unsafe bytes.byte(unchecked: start &+ end)
    var pointCount = 0
    if next == ASCII.point {
      pointCount = 1
      end = (others & (others &- 1)).trailingZeroBitCount
      guard end > wholeEnd &+ 1, end < 32 else { return nil }
      next = unsafe bytes.byte(unchecked: start &+ end)
    }
    self.pointCount = pointCount
    hasExponent = next | 0x20 == ASCII.e
    byteCount = end
    signCount = JSONScanner.signCount(first)
    // A zero may stand first only if no other digit follows. The most digits are chosen, and no branch asks for it.
    let isZero = unsafe bytes.byte(unchecked: start &+ signCount) == ASCII.zero
    let countMax = isZero ? 1 : 31
    guard wholeEnd > signCount, wholeEnd &- signCount <= countMax else { return nil }
  }

  /// How many digits stand before the point.
  @inline(__always)
  var wholeCount: Int { wholeEnd &- signCount }

  /// How many digits stand behind the point.
  @inline(__always)
  var fractionCount: Int { byteCount &- wholeEnd &- pointCount }
}

extension RawSpan {
  /// Where a number without an exponent ends that begins at `start`, if it is short enough.
  ///
  /// Short enough is up to 31 bytes, or else up to seven digits, a point and seven more.
  ///
  /// - Returns: nil where no such number is there.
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
    guard
      let number = NumberVector(self, at: start, first: byteOrZero(at: start), within: bounds),
      !number.hasExponent
    else { return nil }
    return start &+ number.byteCount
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
