/// Predicts the length of the whitespace before the next member, element or closing bracket.
///
/// Counting whitespace takes a load, a comparison and a bit scan, and all later work depends on the count.
/// Documents are indented regularly, so the scanner continues at the predicted position while the processor
/// verifies the prediction in parallel. A wrong prediction costs time but changes no result.
@usableFromInline
@frozen
struct Indentation {
  /// A token's nesting level relative to the previous token.
  enum Level {
    /// After an opening bracket.
    case inner
    /// After a comma.
    case same
    /// A closing bracket.
    case outer
  }

  /// The length of the whitespace before the last token that had any.
  @usableFromInline var byteCount = 0
  /// The additional indentation per level, in bytes.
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

  /// The fast path of `token`: returns nil after irregular whitespace, or whitespace near the end of the
  /// input.
  ///
  /// It makes no calls, so a method that inlines it need not save registers.
  @inline(__always)
  mutating func fastToken(
    _ level: Level, from start: Int, in bytes: RawSpan, within bounds: WordBounds
  ) -> Token? {
    let first = bytes.byteOrZero(at: start)
    if first > ASCII.space { return (start, first) }
    guard let count = bytes.indentationCount(at: start, within: bounds) else { return nil }
    // SAFETY: the input has a byte after the counted whitespace, and neither load below goes past that byte.
    let expected = prediction(for: level)
    // With `==`, the compiler would substitute the count for the prediction and restore the data dependency.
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

  /// Returns the next token after any whitespace.
  @inline(__always)
  mutating func token(
    _ level: Level, from start: Int, in bytes: RawSpan, within bounds: WordBounds
  ) -> Token {
    if let token = fastToken(level, from: start, in: bytes, within: bounds) { return token }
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
  /// Counts the whitespace at `start`; after the first sixteen bytes, only spaces are counted.
  ///
  /// - Returns: nil if the vector in which it ends extends beyond the input.
  @inline(__always)
  fileprivate func indentationCount(at start: Int, within bounds: WordBounds) -> Int? {
    // The first two iterations are unrolled, which is faster on indented documents.
    guard let first = vector(at: start, within: bounds) else { return nil }
    if let count = (~first.whitespace).firstSetLane { return count }
    guard let second = vector(at: start &+ 16, within: bounds) else { return nil }
    let count = (~second.equal(to: ASCII.space)).firstSetLane
    if _fastPath(count != nil), let count { return 16 &+ count }
    var position = start &+ 32
    while let next = vector(at: position, within: bounds) {
      if let count = (~next.equal(to: ASCII.space)).firstSetLane {
        return position &- start &+ count
      }
      position &+= 16
    }
    return nil
  }
}
