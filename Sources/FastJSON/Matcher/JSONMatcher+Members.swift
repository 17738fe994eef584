// Plain members: a short name and an integer value, without whitespace. Maps from names to numbers consist of
// these.

extension JSONMatcher {
  /// Reads a member of the form `NAME":INTEGER`, with a plain string as its name and a plain integer as its
  /// value.
  ///
  /// The cursor must be just after the name's opening quote.
  ///
  /// - Returns: the member, or nil if there is none; the cursor then does not move.
  @inlinable
  @inline(__always)
  public mutating func plainMember() -> PlainMember? {
    let start = cursor
    // A name of up to eight bytes, its quote, a colon and a number of up to seven digits take 17 bytes. If 32
    // are left, all of them can be read without looking for the end of the document.
    guard let word = bytes.word(at: start, before: 32, within: bounds) else {
      return longPlainMember()
    }
    // Most names are numeric. Then the first non-digit is the closing quote, and the name needs no further
    // check.
    var mask = Word.notDigit(word)
    var end = start &+ Word.firstSetLane(mask)
    if unsafe bytes.pair(unchecked: end) == ASCII.quoteAndColon {
      // This mask flags a quote in bit 4, but `maskBelowFirst` expects bit 7.
      mask &<<= 3
    } else {
      mask = Word.specialInString(word)
      end = start &+ Word.firstSetLane(mask)
    }
    // SAFETY: start + 32 ≤ byteCount by the guard, and `firstSetLane` is in 0...8: so the word ends at
    // start + 18 or before, and the pair below it at start + 10.
    let digits = unsafe bytes.word(unchecked: end &+ 2)
    let bitCount = Word.notDigit(digits).trailingZeroBitCount
    guard unsafe bytes.pair(unchecked: end) == ASCII.quoteAndColon,
      let count = Word.plainDigitCount(digits, bitCount: bitCount)
    else { return longPlainMember() }
    cursor = end &+ 2 &+ count
    return PlainMember(
      name: JSONSlice(start: start, end: end), word: word & Word.maskBelowFirst(mask),
      value: Int64(truncatingIfNeeded: Word.decimal(digits, count: count)))
  }

  /// The slow path of `plainMember`: handles long members, the end of the input and mismatches.
  @inlinable
  @inline(__always)
  mutating func longPlainMember() -> PlainMember? {
    guard let found = Self.longPlainMember(of: bytes, at: cursor) else { return nil }
    cursor = found.end
    return found.member
  }

  @usableFromInline
  @inline(never)
  static func longPlainMember(
    of bytes: RawSpan, at position: Int
  ) -> (member: PlainMember, end: Int)? {
    var matcher = JSONMatcher(bytes, from: position)
    guard
      let (name, word) = matcher.plainStringAndWord(before: "\":"),
      let value = matcher.plainInteger()
    else { return nil }
    return (PlainMember(name: name, word: word, value: value), matcher.position)
  }
}

/// A member of an object whose name is a plain string and whose value is a plain integer.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
@frozen
public struct PlainMember {
  /// The bytes between the name's quotes.
  public let name: JSONSlice
  /// The first eight bytes of the name as a little-endian word, padded with zeros.
  public let word: UInt64
  /// The member's integer value.
  public let value: Int64

  @inlinable
  init(name: JSONSlice, word: UInt64, value: Int64) {
    self.name = name
    self.word = word
    self.value = value
  }
}
