// Whitespace, RFC 8259 §2: space, tab, line feed and carriage return, and nothing else.

/// The first byte after whitespace, and where it stands.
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
  /// Where the first byte stands from `start` on that is not whitespace, and that byte; the end of the text and 0
  /// if there is none.
  @inline(__always)
  func firstToken(from start: Int, within bounds: WordBounds) -> Token {
    let byte = byteOrZero(at: start)
    if byte > ASCII.space { return (start, byte) }
    let place = endOfWhitespace(from: start, within: bounds)
    return (place, byteOrZero(at: place))
  }

  /// Where the whitespace ends that stands at `start`.
  @inline(never)
  func endOfWhitespace(from start: Int, within bounds: WordBounds) -> Int {
    var place = start
    while let vector = vector(at: place, within: bounds) {
      let count = vector.whitespace.leadingMarkCount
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
