// Whitespace, RFC 8259 §2: space, tab, line feed and carriage return, and nothing else.

/// The first byte behind whitespace, and where it stands.
typealias Token = (place: Int, byte: UInt8)

extension JSONScanner {
  /// Steps over whitespace.
  ///
  /// Every other byte up to U+0020 is returned too; no token begins with one. Most texts have no
  /// whitespace where the scanner looks for it, so that case is one comparison in line.
  ///
  /// - Returns: the byte that follows, which is not read; 0 at the end of the text.
  /// - Complexity: O(n) in the bytes stepped over.
  @inlinable
  @inline(__always)
  mutating func skipWhitespace() -> UInt8 {
    let byte = bytes.byteOrZero(at: cursor)
    return byte > ASCII.space ? byte : skipWhitespaceRun()
  }

  @usableFromInline
  @inline(never)
  mutating func skipWhitespaceRun() -> UInt8 {
    cursor = bytes.endOfWhitespace(from: cursor, within: bounds)
    return bytes.byteOrZero(at: cursor)
  }
}

// Functions of the text and not of the scanner, which would be copied for each call that does not move it.

extension RawSpan {
  /// Where the first byte stands from `start` on that is no whitespace, and that byte; the end of the text and 0
  /// if there is none.
  @inline(__always)
  func firstToken(from start: Int, within bounds: WordBounds) -> Token {
    let byte = byteOrZero(at: start)
    if byte > ASCII.space { return (start, byte) }
    let place = endOfWhitespace(from: start, within: bounds)
    return (place, byteOrZero(at: place))
  }

  /// The same behind a colon, where one space is more usual than a run.
  @inline(__always)
  func nextToken(from start: Int, within bounds: WordBounds) -> Token {
    let byte = byteOrZero(at: start)
    if byte > ASCII.space { return (start, byte) }
    let next = byteOrZero(at: start &+ 1)
    if byte == ASCII.space, next > ASCII.space { return (start &+ 1, next) }
    let place = endOfWhitespace(from: start, within: bounds)
    return (place, byteOrZero(at: place))
  }

  /// Where whitespace ends that is expected at `start`, sixteen bytes at a time: indented texts are full of runs, each of
  /// another length, and a loop over shorter pieces ends at another place each time.
  @inline(__always)
  func endOfWhitespace(from start: Int, within bounds: WordBounds) -> Int {
    var place = start
    while let vector = vector(at: place, within: bounds) {
      let count =
        (vector.equal(to: ASCII.space) | vector.equal(to: ASCII.lineFeed))
        .leadingMarkCount
      guard count == 16 else {
        place &+= count
        if byteOrZero(at: place) > ASCII.space { return place }
        break
      }
      // A step that the processor can guess: the next load does not wait for this one.
      place &+= 16
    }
    return endOfRareWhitespace(from: place, within: bounds)
  }

  /// The same with tabs and carriage returns, and near the end of the text.
  @inline(never)
  private func endOfRareWhitespace(from start: Int, within bounds: WordBounds) -> Int {
    var place = start
    while let vector = vector(at: place, within: bounds) {
      let whitespace =
        vector.equal(to: ASCII.space) | vector.equal(to: ASCII.lineFeed)
        | (vector.equal(to: ASCII.carriageReturn) | vector.equal(to: ASCII.tab))
      let count = whitespace.leadingMarkCount
      guard count == 16 else { return place &+ count }
      place &+= 16
    }
    while true {
      switch byteOrZero(at: place) {
      case ASCII.space, ASCII.lineFeed, ASCII.carriageReturn, ASCII.tab: place &+= 1
      default: return place
      }
    }
  }
}
