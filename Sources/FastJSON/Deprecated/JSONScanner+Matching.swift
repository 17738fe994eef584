// Former names, and the scanner's deprecated matching methods, each of which forwards to a `JSONMatcher`.

/// The former name of `JSONMatcher`.
@available(*, deprecated, renamed: "JSONMatcher")
public typealias JSONGuess = JSONMatcher

/// The former name of `ExpectedLength`.
@available(*, deprecated, renamed: "ExpectedLength")
public typealias PlainShape = ExpectedLength

@available(*, deprecated, message: "use JSONMatcher")
extension JSONScanner {
  /// Skips the bytes of `literal` if exactly these bytes come next.
  @inlinable
  public mutating func advance(over literal: StaticString) -> Bool {
    match { $0.advance(over: literal) ? () : nil } != nil
  }

  /// Whether the bytes of `literal` come next.
  @inlinable
  public func isNext(_ literal: StaticString) -> Bool { bytes.matches(literal, at: cursor) }

  /// Moves the cursor, to backtrack after a mismatch or to skip bytes that were read in another way.
  ///
  /// - Precondition: `position` is in `0...bytes.byteCount`.
  @inlinable
  public mutating func move(to position: Int) {
    precondition(position >= 0 && position <= bytes.byteCount, "the position is out of range")
    resume(at: position)
  }

  /// Reads the rest of an ASCII string without escapes, or returns nil without moving.
  @inlinable
  public mutating func plainString() -> JSONSlice? { match { $0.plainString() } }

  /// Reads the contents of an ASCII string without escapes and then `literal`, or returns nil without moving.
  @inlinable
  public mutating func plainString(before literal: StaticString) -> JSONSlice? {
    match { $0.plainString(before: literal) }
  }

  /// Reads an ASCII string of the predicted length and then `literal`, or returns nil without moving.
  @inlinable
  public mutating func plainString(
    _ shape: inout PlainShape, before literal: StaticString
  ) -> JSONSlice? {
    match { $0.plainString(&shape, before: literal) }
  }

  /// Reads the rest of an ASCII string without escapes, and also returns its first eight bytes as a word.
  @inlinable
  public mutating func plainStringAndWord() -> (slice: JSONSlice, word: UInt64)? {
    match { $0.plainStringAndWord() }
  }

  /// Reads an ASCII string without escapes and then `literal`, and also returns its first eight bytes.
  @inlinable
  public mutating func plainStringAndWord(
    before literal: StaticString
  ) -> (slice: JSONSlice, word: UInt64)? {
    match { $0.plainStringAndWord(before: literal) }
  }

  /// Reads an unsigned integer of at most fifteen digits, or returns nil without moving.
  @inlinable
  public mutating func plainInteger() -> Int64? { match { $0.plainInteger() } }

  /// Reads the digits of an unsigned integer of at most fifteen digits, or returns nil without moving.
  @inlinable
  public mutating func plainDigits(_ shape: inout PlainShape) -> JSONSlice? {
    match { $0.plainDigits(&shape) }
  }

  /// Reads the rest of a member with an ASCII name and an unsigned integer value, or returns nil without moving.
  @inlinable
  public mutating func plainMember() -> PlainMember? { match { $0.plainMember() } }

  /// Runs `read` on a `JSONMatcher` at the cursor, and advances the scanner if it matches.
  @inlinable
  mutating func match<Value>(_ read: (inout JSONMatcher) -> Value?) -> Value? {
    var matcher = JSONMatcher(bytes, from: cursor, depth: depth)
    guard let value = read(&matcher) else { return nil }
    resume(at: matcher.position)
    return value
  }

  /// Resumes scanning at `position`, inferring the state from the last non-whitespace byte before it.
  @usableFromInline
  mutating func resume(at position: Int) {
    cursor = position
    var last = position &- 1
    while last >= start, bytes.byteOrZero(at: last) <= ASCII.space { last &-= 1 }
    guard last >= start else {
      open = EnclosingContainers(depth: surroundingDepth)
      state = .value
      return
    }
    switch bytes.byteOrZero(at: last) {
    case ASCII.colon, ASCII.comma, ASCII.openBracket: state = .value
    default: state = stateAfterValue
    }
  }
}
