// Objects, RFC 8259 §4.

extension JSONScanner {
  /// Enters the next value, which must be an object; call `nextName()` to iterate over its members.
  ///
  /// - Throws: `expectedObject`, `tooDeep`.
  @inlinable
  @inline(__always)
  public mutating func beginObject() throws(JSONError) {
    try begin(ASCII.openBrace, isObject: true, else: .expectedObject)
  }

  /// Reads the name of the next member and moves to its value, or reads the end of the object.
  ///
  /// - Returns: the name, or nil if the object ended; its closing brace has then been read.
  /// - Throws: any syntax error; `misplacedCall` if the scanner is not in an object, or the previous member's
  ///   value has not been read.
  @inlinable
  @inline(__always)
  public mutating func nextName() throws(JSONError) -> JSONString? {
    var name: JSONSlice?
    let byte = bytes.byteOrZero(at: cursor)
    if state == .nextName {
      if byte == ASCII.comma {
        name = fastNameAfterComma()
      } else if byte == ASCII.closeBrace ? fastEndContainer(at: cursor) : endIndentedObject() {
        return nil
      }
    } else if state == .firstName {
      if byte == ASCII.closeBrace, fastEndContainer(at: cursor) { return nil }
      name = fastFirstName()
    }
    guard let name else { return try slowNextName() }
    return JSONString(slice: name, hasEscapes: false)
  }

  @usableFromInline
  mutating func fastFirstName() -> JSONSlice? { fastName(.inner, from: cursor) }

  @usableFromInline
  mutating func fastNameAfterComma() -> JSONSlice? { fastName(.same, from: cursor &+ 1) }

  /// The fast path of `nextName`: reads a plain name and moves to its value, or returns nil without moving.
  @inline(__always)
  private mutating func fastName(_ level: Indentation.Level, from start: Int) -> JSONSlice? {
    guard let token = fastToken(level, from: start),
      let member = bytes.fastMember(at: token, within: bounds)
    else { return nil }
    cursor = member.value.position
    state = State(byte: member.value.byte)
    return member.name
  }

  /// Reads the closing brace if it comes next after regular indentation.
  @usableFromInline
  mutating func endIndentedObject() -> Bool {
    guard let token = fastToken(.outer, from: cursor) else { return false }
    return token.byte == ASCII.closeBrace && fastEndContainer(at: token.position)
  }

  /// The slow path of `nextName`: handles every state and input.
  @usableFromInline
  @inline(never)
  mutating func slowNextName() throws(JSONError) -> JSONString? {
    guard state == .nextName || state == .firstName else { throw misplacedCall() }
    let first = try slowNextItem(
      isFirst: state == .firstName, before: ASCII.closeBrace, else: .expectedCommaOrBrace)
    guard first != nil else { return nil }
    let member = try slowMember()
    cursor = member.value.position
    state = .value(member.value.byte)
    return member.name
  }

  /// Reads the name at the cursor, and finds the value after its colon.
  @inline(__always)
  mutating func slowMember() throws(JSONError) -> (name: JSONString, value: Token) {
    guard bytes.byteOrZero(at: cursor) == ASCII.quote else { throw failure(.expectedName) }
    cursor &+= 1
    let name = try stringContents()
    guard skipWhitespace() == ASCII.colon else { throw failure(.expectedColon) }
    return (name, bytes.firstToken(from: cursor &+ 1, within: bounds))
  }
}

extension RawSpan {
  /// The fast path for a member that begins at `token`: a plain ASCII name, then `:`, `: ` or ` : `.
  ///
  /// It makes no calls, so a method that inlines it need not save registers.
  @inline(__always)
  func fastMember(at token: Token, within bounds: WordBounds) -> (name: JSONSlice, value: Token)? {
    guard _fastPath(token.byte == ASCII.quote) else { return nil }
    let start = token.position &+ 1
    let end = endOfPlainText(from: start, within: bounds)
    let name = JSONSlice(start: start, end: end)
    guard let next = quad(at: end) else { return nil }
    var value: Token = (end &+ 2, UInt8(truncatingIfNeeded: next &>> 16))
    if _fastPath(UInt16(truncatingIfNeeded: next) == ASCII.quoteAndColon) {
      if value.byte > ASCII.space { return (name, value) }
      guard _fastPath(value.byte == ASCII.space) else { return nil }
      value = (end &+ 3, UInt8(truncatingIfNeeded: next &>> 24))
    } else {
      guard _fastPath(next == ASCII.quoteAndSpacedColon) else { return nil }
      value = (end &+ 4, byteOrZero(at: end &+ 4))
    }
    return _fastPath(value.byte > ASCII.space) ? (name, value) : nil
  }
}
