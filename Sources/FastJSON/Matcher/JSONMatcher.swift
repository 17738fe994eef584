// Programs write JSON in the same shape again and again. If the next bytes are known in advance, comparing
// them eight at a time is several times faster than parsing names and values. Every byte is compared, so a
// match also validates the input.

/// A cursor that matches a document against an expected byte sequence, as a fast path before a `JSONScanner`.
///
///     var matcher = JSONMatcher(line)
///     guard matcher.advance(over: "{\"id\":"), let id = matcher.plainInteger(), matcher.advance(over: "}")
///     else { return try scan(line) }
///
/// It does not check the grammar: the caller's literals include the commas, quotes and braces, and the caller
/// guarantees that together they form valid JSON. On a mismatch, parse the document from its start with a
/// `JSONScanner`. The strings and numbers that it does read are validated as strictly as by the scanner.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
@frozen
public struct JSONMatcher: ~Copyable, ~Escapable {
  /// The bytes of the document.
  public let bytes: RawSpan

  /// The position of the next unread byte, in `0...bytes.byteCount`.
  @inlinable
  public var position: Int { cursor }

  @usableFromInline var cursor: Int

  /// Which positions a whole word may be loaded from.
  @usableFromInline let bounds: WordBounds

  /// The position at which matching started.
  public let start: Int

  /// The number of enclosing containers, which count towards the depth limit in `value()`.
  public let depth: Int

  /// Creates a cursor at byte `position` of a document, inside `depth` containers.
  ///
  /// - Precondition: `position` is in `0...bytes.byteCount`, and `depth` in `0...JSONScanner.maximumDepth`.
  @inlinable
  @inline(__always)
  @_lifetime(copy bytes)
  public init(_ bytes: RawSpan, from position: Int = 0, depth: Int = 0) {
    precondition(position >= 0 && position <= bytes.byteCount, "the position is out of range")
    precondition(
      depth >= 0 && depth <= JSONScanner.maximumDepth, "the depth is out of range")
    self.bytes = bytes
    cursor = position
    bounds = WordBounds(byteCount: bytes.byteCount)
    start = position
    self.depth = depth
  }

  /// Validates and skips the next value with a `JSONScanner`.
  ///
  /// - Returns: its bytes, or nil if no valid value is next; the cursor then does not move.
  @inlinable
  public mutating func value() -> JSONSlice? {
    var scanner = JSONScanner(bytes, from: cursor, depth: depth)
    guard let slice = try? scanner.value() else { return nil }
    cursor = slice.end
    return slice
  }

  /// Advances past `literal` if exactly these bytes come next; otherwise leaves the cursor unchanged.
  ///
  /// - Returns: whether the bytes matched.
  /// - Complexity: a comparison for each eight bytes; the literal folds into the code.
  @inlinable
  @inline(__always)
  public mutating func advance(over literal: StaticString) -> Bool {
    guard bytes.matches(literal, at: cursor) else { return false }
    cursor &+= literal.utf8CodeUnitCount
    return true
  }

  /// Moves the cursor, to backtrack after a mismatch or to skip bytes that were read in another way.
  ///
  /// - Precondition: `position` is in `0...bytes.byteCount`.
  @inlinable
  public mutating func move(to position: Int) {
    precondition(position >= 0 && position <= bytes.byteCount, "the position is out of range")
    cursor = position
  }

  /// Returns whether the bytes of `literal` come next, without moving the cursor.
  @inlinable
  @inline(__always)
  public func isNext(_ literal: StaticString) -> Bool {
    bytes.matches(literal, at: cursor)
  }

  /// Reads a plain string, which is ASCII without escapes, up to and including its closing quote.
  ///
  /// The cursor must be just after the opening quote.
  ///
  /// - Returns: the contents, or nil if the string is not plain or not terminated; the cursor then does not
  ///   move.
  @inlinable
  @inline(__always)
  public mutating func plainString() -> JSONSlice? {
    plainStringAndWord(before: "\"")?.slice
  }

  /// Reads the contents of a plain string (ASCII without escapes), and then `literal`.
  ///
  /// The cursor must be just after the opening quote.
  ///
  /// - Returns: the contents, or nil on a mismatch; the cursor then does not move.
  /// - Precondition: the literal begins with a quote, which closes the string.
  @inlinable
  @inline(__always)
  public mutating func plainString(before literal: StaticString) -> JSONSlice? {
    plainStringAndWord(before: literal)?.slice
  }

  /// Reads a plain string (ASCII without escapes), and also returns its first eight bytes as a word.
  ///
  /// The cursor must be just after the opening quote. The word is little-endian and padded with zeros, so
  /// short names and keys can be compared and hashed in one operation.
  ///
  /// - Returns: the contents and the word, or nil on a mismatch; the cursor then does not move.
  @inlinable
  @inline(__always)
  public mutating func plainStringAndWord() -> (slice: JSONSlice, word: UInt64)? {
    plainStringAndWord(before: "\"")
  }

  /// Reads the contents of a plain string and then `literal`, and also returns the first eight bytes as a
  /// word.
  ///
  /// The cursor must be just after the opening quote. The word is little-endian and padded with zeros.
  ///
  /// - Returns: the contents and the word, or nil on a mismatch; the cursor then does not move.
  /// - Precondition: the literal begins with a quote, which closes the string.
  @inlinable
  @inline(__always)
  public mutating func plainStringAndWord(
    before literal: StaticString
  ) -> (slice: JSONSlice, word: UInt64)? {
    let start = cursor
    let word = bytes.word(at: start, within: bounds)
    let mask = Word.specialInString(word)
    // Most names and keys fit in a word. For exactly eight bytes the mask is zero, and the literal's first
    // byte checks the closing quote.
    var end = start &+ Word.firstSetLane(mask)
    if !bytes.matches(quoteAnd: literal, at: end) {
      guard mask == 0, let farEnd = bytes.plainStringEnd(from: end, within: bounds),
        bytes.matches(quoteAnd: literal, at: farEnd)
      else { return nil }
      end = farEnd
    }
    cursor = end &+ literal.utf8CodeUnitCount
    return (JSONSlice(start: start, end: end), word & Word.maskBelowFirst(mask))
  }

  /// Reads an unsigned integer of at most fifteen digits.
  ///
  /// It does not check for a fraction or an exponent: the caller must match what follows.
  ///
  /// - Returns: the number, or nil if there is none; the cursor then does not move.
  @inlinable
  @inline(__always)
  public mutating func plainInteger() -> Int64? {
    let word = bytes.word(at: cursor, within: bounds)
    let bitCount = Word.notDigit(word).trailingZeroBitCount
    guard let count = Word.plainDigitCount(word, bitCount: bitCount) else {
      guard bitCount == 64, let long = bytes.longPlainInteger(at: cursor, within: bounds) else {
        return nil
      }
      cursor &+= long.count
      return long.value
    }
    cursor &+= count
    return Int64(truncatingIfNeeded: Word.decimal(word, count: count))
  }
}

// Tokens longer than a word. These are methods of the span, so that the cursor can stay in registers.

extension RawSpan {
  /// Returns the position of the first special byte at or after `position`, or nil if it is not a quote.
  @usableFromInline
  @inline(never)
  func plainStringEnd(from position: Int, within bounds: WordBounds) -> Int? {
    var end = position
    while true {
      let mask = Word.specialInString(word(at: end, within: bounds))
      end &+= Word.firstSetLane(mask)
      if mask != 0 { break }
    }
    return byteOrZero(at: end) == ASCII.quote ? end : nil
  }

  /// Reads an integer of eight to fifteen digits without a leading zero; the first eight bytes must be
  /// digits.
  @usableFromInline
  @inline(never)
  func longPlainInteger(at position: Int, within bounds: WordBounds) -> (value: Int64, count: Int)?
  {
    let upper = word(at: position, within: bounds)
    guard UInt8(truncatingIfNeeded: upper) != ASCII.zero else { return nil }
    let lower = word(at: position &+ 8, within: bounds)
    let count = Word.firstSetLane(Word.notDigit(lower))
    guard count < 8 else { return nil }
    var value = Word.decimal(upper, count: 8)
    guard count > 0 else { return (Int64(value), 8) }
    for _ in 0..<count { value *= 10 }
    return (Int64(value + Word.decimal(lower, count: count)), 8 &+ count)
  }
}
