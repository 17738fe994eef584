// Length prediction.
//
// Each step of a cursor depends on the length of the previous token, which takes a load, a search and an
// addition. But a field such as a message ID or a node name is usually as long as in the previous line. So
// its length is cached and verified by one comparison. The processor predicts that branch and continues
// without waiting.
//
// A cached length is used only if an integer's digits end at the same position, or if a string is identical.
// It therefore affects only speed, never the result.

/// The predicted length of a plain string or integer, taken from the last one read for the same field.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
@frozen
public struct ExpectedLength {
  /// The signature of the last token.
  ///
  /// For an integer it is the `Word.notDigit` mask of its first eight bytes. For a string it is its bytes and
  /// the closing quote, padded with zeros. The initial value, 1, matches neither.
  @usableFromInline var word: UInt64 = 1
  /// The length of the token, at most 7.
  @usableFromInline var count = 0
  /// The mask of the string and its closing quote within a word.
  @usableFromInline var mask: UInt64 = 0

  /// Creates a value that predicts no length yet.
  @inlinable
  public init() {}

  @inlinable
  mutating func remember(_ word: UInt64, _ count: Int, mask: UInt64 = .max) {
    guard count < 8 else { return }
    self.word = word & mask
    self.count = count
    self.mask = mask
  }
}

extension JSONMatcher {
  /// Reads an unsigned integer of at most fifteen digits without converting it.
  ///
  /// It is fastest if the integer has as many digits as the last one read with the same `length`.
  ///
  /// - Returns: the digits, or nil if `plainInteger()` would return nil; the cursor then does not move.
  @inlinable
  @inline(__always)
  public mutating func plainDigits(_ length: inout ExpectedLength) -> JSONSlice? {
    let start = cursor
    let word = bytes.word(at: start, within: bounds)
    let nonDigits = Word.notDigit(word)
    // Equal masks have the same lowest bit, so the digit count is equal. A leading zero must still be
    // rejected.
    if nonDigits == length.word,
      UInt8(truncatingIfNeeded: word) != ASCII.zero || length.count == 1
    {
      cursor = start &+ length.count
    } else {
      guard let count = bytes.plainDigitCount(at: start, within: bounds) else { return nil }
      length.remember(nonDigits, count)
      cursor = start &+ count
    }
    return JSONSlice(start: start, end: cursor)
  }

  /// Reads the contents of a plain string (ASCII without escapes) and then `literal`; nil on a mismatch.
  ///
  /// The cursor must be just after the opening quote. It is fastest if the string equals the last one read
  /// with the same `length`.
  ///
  /// - Precondition: the literal begins with a quote.
  @inlinable
  @inline(__always)
  public mutating func plainString(
    _ length: inout ExpectedLength, before literal: StaticString
  ) -> JSONSlice? {
    let start = cursor
    let word = bytes.word(at: start, within: bounds)
    var count = length.count
    if word & length.mask != length.word {
      guard let found = bytes.plainStringEnd(from: start, within: bounds) else { return nil }
      count = found &- start
      length.remember(
        word, count, mask: .max &>> UInt64(truncatingIfNeeded: 56 &- 8 &* Swift.min(count, 7)))
    }
    guard bytes.matches(quoteAnd: literal, at: start &+ count) else { return nil }
    cursor = start &+ count &+ literal.utf8CodeUnitCount
    return JSONSlice(start: start, end: start &+ count)
  }
}

extension RawSpan {
  /// How many digits the plain integer at `position` has; nil if there is none.
  @usableFromInline
  @inline(never)
  func plainDigitCount(at position: Int, within bounds: WordBounds) -> Int? {
    var matcher = JSONMatcher(self, from: position)
    return matcher.plainInteger() == nil ? nil : matcher.position &- position
  }
}
