// The scanner's deprecated matching methods. Each forwards to a `JSONGuess`.

/// The former name of `ExpectedLength`.
@available(*, deprecated, renamed: "ExpectedLength")
public typealias PlainShape = ExpectedLength

@available(*, deprecated, message: "guess with a JSONGuess, and read with a JSONScanner")
extension JSONScanner {
  /// Skips the bytes of `literal` if exactly these bytes come next.
  @inlinable
  public mutating func advance(over literal: StaticString) -> Bool {
    guess { $0.advance(over: literal) ? () : nil } != nil
  }

  /// Whether the bytes of `literal` come next.
  @inlinable
  public func isNext(_ literal: StaticString) -> Bool { bytes.matches(literal, at: cursor) }

  /// Moves the cursor, to backtrack after a mismatch or to skip bytes that were read in another way.
  ///
  /// - Precondition: `position` is in `0...bytes.byteCount`.
  @inlinable
  public mutating func move(to position: Int) {
    precondition(position >= 0 && position <= bytes.byteCount, "the position is not in the text")
    goOn(at: position)
  }

  /// Reads a plain string as `JSONGuess.plainString()` does.
  @inlinable
  public mutating func plainString() -> JSONSlice? { guess { $0.plainString() } }

  /// Reads a plain string as `JSONGuess.plainString(before:)` does.
  @inlinable
  public mutating func plainString(before literal: StaticString) -> JSONSlice? {
    guess { $0.plainString(before: literal) }
  }

  /// Reads a plain string as `JSONGuess.plainString(_:before:)` does.
  @inlinable
  public mutating func plainString(
    _ shape: inout PlainShape, before literal: StaticString
  ) -> JSONSlice? {
    guess { $0.plainString(&shape, before: literal) }
  }

  /// Reads a plain string as `JSONGuess.plainStringAndWord()` does.
  @inlinable
  public mutating func plainStringAndWord() -> (slice: JSONSlice, word: UInt64)? {
    guess { $0.plainStringAndWord() }
  }

  /// Reads a plain string as `JSONGuess.plainStringAndWord(before:)` does.
  @inlinable
  public mutating func plainStringAndWord(
    before literal: StaticString
  ) -> (slice: JSONSlice, word: UInt64)? {
    guess { $0.plainStringAndWord(before: literal) }
  }

  /// Reads an integer as `JSONGuess.plainInteger()` does.
  @inlinable
  public mutating func plainInteger() -> Int64? { guess { $0.plainInteger() } }

  /// Reads an integer as `JSONGuess.plainDigits(_:)` does.
  @inlinable
  public mutating func plainDigits(_ shape: inout PlainShape) -> JSONSlice? {
    guess { $0.plainDigits(&shape) }
  }

  /// Reads a member as `JSONGuess.plainMember()` does.
  @inlinable
  public mutating func plainMember() -> PlainMember? { guess { $0.plainMember() } }

  /// Runs `read` on a `JSONGuess` at the cursor, and advances the scanner if it matches.
  @inlinable
  mutating func guess<Found>(_ read: (inout JSONGuess) -> Found?) -> Found? {
    var guess = JSONGuess(bytes, from: cursor, depth: depth)
    guard let found = read(&guess) else { return nil }
    goOn(at: guess.position)
    return found
  }

  /// Resumes scanning at `position`, inferring the state from the last non-whitespace byte before it.
  @usableFromInline
  mutating func goOn(at position: Int) {
    cursor = position
    var last = position &- 1
    while last >= start, bytes.byteOrZero(at: last) <= ASCII.space { last &-= 1 }
    guard last >= start else {
      open = EnclosingContainers(depth: surroundingDepth)
      due = .value
      return
    }
    switch bytes.byteOrZero(at: last) {
    case ASCII.colon, ASCII.comma, ASCII.openBracket: due = .value
    default: due = dueAfterValue
    }
  }
}
