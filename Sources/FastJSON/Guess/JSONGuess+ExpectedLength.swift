// Guessing how long things are.
//
// Each step of a cursor waits for the length of the piece before: a load, a search and an addition, some
// twenty cycles. But a field such as a message's number or a node's name is usually as long as in the
// last line. So its length is remembered, and one comparison checks it. The processor predicts that
// branch and goes on without waiting.
//
// A remembered length is used only if the digits of an integer end at the same place, and if a string
// is the same one. So it decides how fast a piece is read, and never what is read.

/// The length that a plain string or a plain integer is expected to have: that of the last one at the
/// same place of a line.
@frozen
public struct ExpectedLength {
  /// What the last piece began with.
  ///
  /// Of an integer the marks of its first eight bytes, `Word.notDigit`; of a string its bytes and the closing
  /// quote, with zeros after them. If nothing is known it is 1, which neither gives.
  @usableFromInline var word: UInt64 = 1
  /// How many bytes the piece has, up to 7.
  @usableFromInline var count = 0
  /// Which bytes of a word are the string and its closing quote.
  @usableFromInline var mask: UInt64 = 0

  /// A length of which nothing is known.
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

extension JSONGuess {
  /// Reads an integer of at most fifteen digits without a sign, as the digits it is written in;
  /// fastest if it has as many as the last one with the same `length`.
  ///
  /// - Returns: the digits, or nil if `plainInteger` is nil; the cursor then does not move.
  @inlinable
  @inline(__always)
  public mutating func plainDigits(_ length: inout ExpectedLength) -> JSONSlice? {
    let start = cursor
    let word = bytes.word(at: start, within: bounds)
    let marks = Word.notDigit(word)
    // The same marks, so the same lowest one: as many digits. Of these the first may not be a zero
    // that others follow.
    if marks == length.word,
      UInt8(truncatingIfNeeded: word) != ASCII.zero || length.count == 1
    {
      cursor = start &+ length.count
    } else {
      guard let count = bytes.plainDigitCount(at: start, within: bounds) else { return nil }
      length.remember(marks, count)
      cursor = start &+ count
    }
    return JSONSlice(start: start, end: cursor)
  }

  /// Reads the contents of a plain string and steps over a literal that begins with the closing
  /// quote, as `plainString(before:)`; fastest if it is the last one with the same `length` once more.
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
    var guess = JSONGuess(self, from: position)
    return guess.plainInteger() == nil ? nil : guess.position &- position
  }
}
