/// The decimal digits of an offset, ready to be stored: up to eight, as one word.
///
/// A log keeps the digits of its next offset. Nine times out of ten, incrementing them is one addition;
/// the tenth time takes a chain of multiplications. `append` returns them for the caller's reply.
public struct OffsetDigits: Equatable, Sendable {
  /// The first digit in the lowest byte; zero after the last.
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

  /// How many there are, 1 to 8.
  @inlinable
  @inline(__always)
  public var count: Int { 8 &- word.leadingZeroBitCount &>> 3 }

  /// Those of the next offset; nil if the last one is a nine.
  @inlinable
  @inline(__always)
  var countedOn: OffsetDigits? {
    let last = UInt64(truncatingIfNeeded: count &- 1) &<< 3
    guard word &>> last != 0x39 else { return nil }
    return OffsetDigits(word: word &+ 1 &<< last)
  }
}

/// The result of an append.
public struct Appended: Equatable, Sendable {
  /// The offset that the record was given.
  public let offset: Offset
  /// Its digits, if they are at hand: for offsets of up to eight.
  public let digits: OffsetDigits?

  @inlinable
  init(offset: Offset, digits: OffsetDigits?) {
    self.offset = offset
    self.digits = digits
  }
}
