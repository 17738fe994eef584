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
    /// After an opening bracket.
    case inner
    /// After a comma.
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

  /// How many bytes of whitespace are expected before a token.
  @inline(__always)
  func prediction(for level: Level) -> Int {
    switch level {
    case .inner: byteCount &+ step
    case .same: byteCount
    case .outer: byteCount &- step
    }
  }

  /// The next token from `start` on; nil after unusual whitespace, and after any near the end of the text.
  ///
  /// It calls nothing, so a method that uses it need not save registers.
  @inline(__always)
  mutating func usualToken(
    _ level: Level, from start: Int, in bytes: RawSpan, within bounds: WordBounds
  ) -> Token? {
    let first = bytes.byteOrZero(at: start)
    if first > ASCII.space { return (start, first) }
    guard let count = bytes.indentationCount(at: start, within: bounds) else { return nil }
    // SAFETY, of both loads: the text has a byte after what was counted.
    let expected = prediction(for: level)
    // Not `==`: the compiler would then go on with the count instead of what was expected.
    if _fastPath(UInt(bitPattern: expected) <= UInt(bitPattern: count)) {
      let byte = unsafe bytes.byte(unchecked: start &+ expected)
      if _fastPath(byte > ASCII.space) {
        byteCount = expected
        return (start &+ expected, byte)
      }
    }
    learn(level, count: count)
    let byte = unsafe bytes.byte(unchecked: start &+ count)
    return byte > ASCII.space ? (start &+ count, byte) : nil
  }

  /// The next token, whatever whitespace stands before it.
  @inline(__always)
  mutating func token(
    _ level: Level, from start: Int, in bytes: RawSpan, within bounds: WordBounds
  ) -> Token {
    if let token = usualToken(level, from: start, in: bytes, within: bounds) { return token }
    return bytes.firstToken(from: start, within: bounds)
  }

  @inline(__always)
  private mutating func learn(_ level: Level, count: Int) {
    // `{ }` and `[1, 2]` say nothing about the indentation around them.
    if count == 1, byteCount > 1 { return }
    if level == .inner { step = count &- byteCount }
    byteCount = count
  }
}

extension RawSpan {
  /// How much whitespace stands at `start`, of which all but the first sixteen bytes are spaces.
  ///
  /// - Returns: nil if the vector in which it ends does not lie in the text.
  @inline(__always)
  fileprivate func indentationCount(at start: Int, within bounds: WordBounds) -> Int? {
    // The first two steps are written out: as a loop they make indented texts 4 % slower.
    guard let first = vector(at: start, within: bounds) else { return nil }
    if let count = (~first.whitespace).firstMark { return count }
    guard let second = vector(at: start &+ 16, within: bounds) else { return nil }
    let count = (~second.equal(to: ASCII.space)).firstMark
    if _fastPath(count != nil), let count { return 16 &+ count }
    var place = start &+ 32
    while let next = vector(at: place, within: bounds) {
      if let count = (~next.equal(to: ASCII.space)).firstMark { return place &- start &+ count }
      place &+= 16
    }
    return nil
  }
}
