// Arrays, RFC 8259 §5.

extension JSONScanner {
  /// Enters the next value, which must be an array; call `nextElement()` to iterate over its elements.
  ///
  /// - Throws: `expectedArray`, `tooDeep`.
  @inlinable
  @inline(__always)
  public mutating func beginArray() throws(JSONError) {
    try begin(ASCII.openBracket, isObject: false, else: .expectedArray)
  }

  /// Moves to the next element, or reads the end of the array.
  ///
  /// - Returns: whether an element follows; if none does, the closing bracket has been read.
  /// - Throws: any syntax error; `misplacedCall` if the scanner is not in an array, or the previous element
  ///   has not been read.
  @inlinable
  @inline(__always)
  public mutating func nextElement() throws(JSONError) -> Bool {
    let byte = bytes.byteOrZero(at: cursor)
    if state == .nextElement {
      if byte == ASCII.comma {
        if beginElement(bytes.byteOrZero(at: cursor &+ 1), at: cursor &+ 1) { return true }
      } else if byte == ASCII.closeBracket, fastEndContainer(at: cursor) {
        return false
      }
    } else if state == .firstElement {
      if beginElement(byte, at: cursor) { return true }
      if byte == ASCII.closeBracket, fastEndContainer(at: cursor) { return false }
    }
    return try nextIndentedElement()
  }

  /// Moves to `position` and returns true, unless `byte` is whitespace, a control character or `]`.
  @inlinable
  @inline(__always)
  mutating func beginElement(_ byte: UInt8, at position: Int) -> Bool {
    guard byte > ASCII.space, byte != ASCII.closeBracket else { return false }
    cursor = position
    state = State(byte: byte)
    return true
  }

  /// The path of `nextElement` for an element or bracket that follows whitespace.
  @usableFromInline
  @inline(never)
  mutating func nextIndentedElement() throws(JSONError) -> Bool {
    var token: Token?
    if state == .firstElement {
      token = fastToken(.inner, from: cursor)
    } else if state == .nextElement {
      if bytes.byteOrZero(at: cursor) == ASCII.comma {
        token = fastToken(.same, from: cursor &+ 1)
      } else if let end = fastToken(.outer, from: cursor), end.byte == ASCII.closeBracket,
        fastEndContainer(at: end.position)
      {
        return false
      }
    }
    if let token, beginElement(token.byte, at: token.position) { return true }
    return try slowNextElement()
  }

  /// The slow path of `nextElement`: handles every state and input.
  @inline(never)
  private mutating func slowNextElement() throws(JSONError) -> Bool {
    guard state == .nextElement || state == .firstElement else { throw misplacedCall() }
    let first = try slowNextItem(
      isFirst: state == .firstElement, before: ASCII.closeBracket, else: .expectedCommaOrBracket)
    guard let first else { return false }
    // Reject `[1,]` here. Otherwise the caller's next read would report the bracket as a type mismatch.
    guard first != ASCII.closeBracket else { throw failure(.expectedValue) }
    state = .value(first)
    return true
  }
}
