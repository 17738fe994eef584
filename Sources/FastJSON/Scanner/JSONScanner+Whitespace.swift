// Whitespace, RFC 8259 §2: space, tab, line feed and carriage return, and nothing else.

/// The first byte after whitespace, and its position.
typealias Token = (position: Int, byte: UInt8)

extension JSONScanner {
  /// Skips whitespace.
  ///
  /// Any other control character is returned like a token, although no token begins with one. Most documents
  /// have no whitespace here, so that case is one inline comparison.
  ///
  /// - Returns: the byte that follows, which is not read; 0 at the end of the document.
  /// - Complexity: O(n) in the bytes skipped.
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

// These are methods of the span, since a non-mutating method of the scanner would copy it for each call.

extension RawSpan {
  /// Returns the first non-whitespace byte at or after `start` and its position, or the end of the input and
  /// 0.
  @inline(__always)
  func firstToken(from start: Int, within bounds: WordBounds) -> Token {
    let byte = byteOrZero(at: start)
    if byte > ASCII.space { return (start, byte) }
    let position = endOfWhitespace(from: start, within: bounds)
    return (position, byteOrZero(at: position))
  }

  /// Returns the end of the whitespace that begins at `start`.
  @inline(never)
  func endOfWhitespace(from start: Int, within bounds: WordBounds) -> Int {
    var position = start
    while let vector = vector(at: position, within: bounds) {
      let count = vector.whitespace.leadingSetLaneCount
      guard count == 16 else { return position &+ count }
      position &+= 16
    }
    while true {
      switch byteOrZero(at: position) {
      case ASCII.space, ASCII.lineFeed, ASCII.carriageReturn, ASCII.tab: position &+= 1
      default: return position
      }
    }
  }
}
