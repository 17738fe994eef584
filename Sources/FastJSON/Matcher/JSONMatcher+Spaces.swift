// Matching known tokens with unknown whitespace between them.

extension JSONMatcher {
  /// Skips spaces, tabs and carriage returns.
  ///
  /// Line feeds, the only other whitespace in RFC 8259 §2, are not skipped, since they separate JSON lines.
  ///
  /// - Complexity: O(n) in the bytes skipped; one comparison if there are none.
  @inlinable
  @inline(__always)
  public mutating func skipSpaces() {
    guard bytes.byteOrZero(at: cursor) <= ASCII.space else { return }
    // Most programs write at most one space.
    if bytes.byteOrZero(at: cursor) == ASCII.space { cursor &+= 1 }
    if bytes.byteOrZero(at: cursor) <= ASCII.space {
      // Count up to eight more spaces in one word, without a branch.
      let different = bytes.word(at: cursor, within: bounds) ^ Word.repeating(ASCII.space)
      cursor &+= different.trailingZeroBitCount &>> 3
      if bytes.byteOrZero(at: cursor) <= ASCII.space {
        cursor = bytes.endOfSpaces(from: cursor, within: bounds)
      }
    }
  }

  /// Skips spaces, tabs and carriage returns, and then the given ASCII character if it comes next.
  ///
  /// - Returns: whether the character matched; if not, the cursor may have moved past whitespace.
  @inlinable
  @inline(__always)
  public mutating func advance(overSpacesAnd byte: Unicode.Scalar) -> Bool {
    let byte = UInt8(ascii: byte)
    if bytes.byteOrZero(at: cursor) != byte {
      skipSpaces()
      guard bytes.byteOrZero(at: cursor) == byte else { return false }
    }
    cursor &+= 1
    return true
  }
}

extension JSONMatcher {
  /// Reads a member of the form `NAME" : INTEGER`, with or without spaces around its colon.
  ///
  /// The cursor must be just after the name's opening quote.
  ///
  /// - Returns: the member, or nil if there is none; the cursor may have moved.
  @inlinable
  @inline(__always)
  public mutating func plainMemberWithSpaces() -> PlainMember? {
    let start = cursor
    // As in `plainMember`, except that one space may follow the colon. The extra byte is still within the 32.
    guard let word = bytes.word(at: start, before: 32, within: bounds) else {
      return longPlainMemberWithSpaces()
    }
    let mask = Word.specialInString(word)
    let end = start &+ Word.firstSetLane(mask)
    // SAFETY: start + 32 ≤ byteCount by the guard, and `firstSetLane` is in 0...8: so the pair ends at
    // start + 10 or before, the byte after it at start + 11, and the word from the next at start + 19.
    guard unsafe bytes.pair(unchecked: end) == ASCII.quoteAndColon else {
      return longPlainMemberWithSpaces()
    }
    let spaceCount = unsafe bytes.byte(unchecked: end &+ 2) == ASCII.space ? 1 : 0
    let digits = unsafe bytes.word(unchecked: end &+ 2 &+ spaceCount)
    let bitCount = Word.notDigit(digits).trailingZeroBitCount
    guard let count = Word.plainDigitCount(digits, bitCount: bitCount) else {
      return longPlainMemberWithSpaces()
    }
    cursor = end &+ 2 &+ spaceCount &+ count
    return PlainMember(
      name: JSONSlice(start: start, end: end), word: word & Word.maskBelowFirst(mask),
      value: Int64(truncatingIfNeeded: Word.decimal(digits, count: count)))
  }

  /// The slow path of `plainMemberWithSpaces`, for long members, more whitespace and the end of the input.
  @inlinable
  @inline(__always)
  mutating func longPlainMemberWithSpaces() -> PlainMember? {
    guard let found = Self.longPlainMemberWithSpaces(of: bytes, at: cursor) else { return nil }
    cursor = found.end
    return found.member
  }

  @usableFromInline
  @inline(never)
  static func longPlainMemberWithSpaces(
    of bytes: RawSpan, at position: Int
  ) -> (member: PlainMember, end: Int)? {
    var matcher = JSONMatcher(bytes, from: position)
    guard let (name, word) = matcher.plainStringAndWord(), matcher.advance(overSpacesAnd: ":")
    else {
      return nil
    }
    matcher.skipSpaces()
    guard let value = matcher.plainInteger() else { return nil }
    return (PlainMember(name: name, word: word, value: value), matcher.position)
  }
}

extension RawSpan {
  /// Returns the first position at or after `position` that holds no space, tab or carriage return.
  @usableFromInline
  @inline(never)
  func endOfSpaces(from position: Int, within bounds: WordBounds) -> Int {
    var end = position
    while true {
      let different = word(at: end, within: bounds) ^ Word.repeating(ASCII.space)
      end &+= different.trailingZeroBitCount &>> 3
      guard different != 0 else { continue }
      switch byteOrZero(at: end) {
      case ASCII.tab, ASCII.carriageReturn: end &+= 1
      default: return end
      }
    }
  }
}
