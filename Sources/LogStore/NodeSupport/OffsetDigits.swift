/// The decimal digits of an offset of up to eight digits, packed into one word.
///
/// A log caches the digits of its next offset. Nine times out of ten, incrementing them is one
/// addition; the tenth time takes a chain of multiplications. `append` returns them for the
/// caller's reply.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
public struct OffsetDigits: Equatable, Sendable {
  /// The ASCII digits, with the first in the lowest byte, padded with zero bytes.
  public let word: UInt64

  @inlinable
  init(word: UInt64) {
    self.word = word
  }

  /// The digits of `offset`; nil if it has more than eight, or is negative.
  @usableFromInline
  init?(of offset: Offset) {
    let value = offset.rawValue
    guard value >= 0, value < RecordForm.eightDigitsEnd else { return nil }
    word = RecordForm.digits(UInt32(value)).word
  }

  /// The number of digits, from 1 to 8.
  @inlinable
  @inline(__always)
  public var count: Int { 8 &- (word.leadingZeroBitCount &>> 3) }

  /// The digits of the next offset, or nil if the last digit is a nine.
  @inlinable
  @inline(__always)
  var incremented: OffsetDigits? {
    let last = UInt64(truncatingIfNeeded: count &- 1) &<< 3
    guard word &>> last != 0x39 else { return nil }
    return OffsetDigits(word: word &+ (1 &<< last))
  }
}
