/// Predicts how much whitespace stands before the next member, element or closing bracket.
///
/// To count whitespace takes a load, a comparison and a bit search, and all that follows waits for the count. But texts
/// are indented regularly. So the scanner goes on where it expects the token, while the processor checks on the side that
/// only whitespace lies between. A wrong prediction costs time and changes no result.
@usableFromInline
@frozen
struct Indentation {
  /// How a token is nested, compared with the one before it.
  enum Level {
    /// Behind an opening bracket.
    case inner
    /// Behind a comma.
    case same
    /// A closing bracket.
    case outer
  }

  /// How many bytes of whitespace stood before the last token that had any.
  @usableFromInline var byteCount = 0
  /// How many more there are on each level.
  @usableFromInline var step = 0

  @inlinable
  init() {}

  /// The token that stands at `start`, or behind as many spaces and line feeds as expected; nil for any other.
  ///
  /// It calls nothing, so a method that uses it need not save registers.
  @inline(__always)
  mutating func expectedToken(
    _ level: Level, from start: Int, in bytes: RawSpan, within bounds: WordBounds
  ) -> Token? {
    let first = bytes.byteOrZero(at: start)
    if first > ASCII.space { return (start, first) }
    let expected =
      switch level {
      case .inner: byteCount &+ step
      case .same: byteCount
      case .outer: byteCount &- step
      }
    guard let head = bytes.vector(at: start, within: bounds) else { return nil }
    var blanks = UInt64((head.equal(to: ASCII.space) | head.equal(to: ASCII.lineFeed)).topBits)
    if UInt(bitPattern: expected) >= 16 {
      guard _fastPath(UInt(bitPattern: expected) < 32),
        let tail = bytes.vector(at: start &+ 16, within: bounds)
      else { return nil }
      blanks |= UInt64(tail.equal(to: ASCII.space).topBits) &<< 16
    }
    // Not `==`: the compiler would then go on with the count in the place of what was expected.
    guard _fastPath((~blanks).trailingZeroBitCount >= expected) else { return nil }
    // SAFETY: the byte is one of the sixteen or thirty-two that were loaded.
    let byte = unsafe bytes.byte(unchecked: start &+ expected)
    guard _fastPath(byte > ASCII.space) else { return nil }
    byteCount = expected
    return (start &+ expected, byte)
  }

  /// The token behind any whitespace, from which the next predictions are learned.
  @inline(__always)
  mutating func anyToken(
    _ level: Level, from start: Int, in bytes: RawSpan, within bounds: WordBounds
  ) -> Token {
    let token = bytes.firstToken(from: start, within: bounds)
    let count = token.place &- start
    if level == .inner {
      // `{ }` says nothing about indentation.
      guard count > byteCount else { return token }
      step = count &- byteCount
    }
    if count > 0 { byteCount = count }
    return token
  }

  /// The next token, as quickly as it can be found.
  @inline(__always)
  mutating func token(
    _ level: Level, from start: Int, in bytes: RawSpan, within bounds: WordBounds
  ) -> Token {
    if let token = expectedToken(level, from: start, in: bytes, within: bounds) { return token }
    return anyToken(level, from: start, in: bytes, within: bounds)
  }
}
