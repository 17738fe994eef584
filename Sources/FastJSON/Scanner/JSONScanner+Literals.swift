// Literals, RFC 8259 §3: `true`, `false` and `null`, in lowercase.

extension JSONScanner {
  /// Reads `true` or `false`.
  ///
  /// - Throws: `expectedBoolean`.
  @inlinable
  @inline(__always)
  public mutating func boolean() throws(JSONError) -> Bool {
    let isTrue = state.byte == ASCII.t
    if isTrue ? skipIfNext("true") : state.byte == ASCII.f && skipIfNext("false") {
      state = stateAfterValue
      return isTrue
    }
    return try slowBoolean()
  }

  /// The slow path: handles leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func slowBoolean() throws(JSONError) -> Bool {
    try beginValue()
    let isTrue = skipWhitespace() == ASCII.t
    if isTrue {
      try literal("true", else: .expectedBoolean)
    } else {
      try literal("false", else: .expectedBoolean)
    }
    state = stateAfterValue
    return isTrue
  }

  /// Reads `null`.
  ///
  /// - Throws: `expectedNull`.
  @inlinable
  @inline(__always)
  public mutating func null() throws(JSONError) {
    guard state.byte == ASCII.n, skipIfNext("null") else { return try slowNull() }
    state = stateAfterValue
  }

  /// The slow path: handles leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func slowNull() throws(JSONError) {
    try beginValue()
    _ = skipWhitespace()
    try literal("null", else: .expectedNull)
    state = stateAfterValue
  }

  /// Reads a literal.
  @inline(__always)
  mutating func literal(_ text: StaticString, else kind: JSONError.Kind) throws(JSONError) {
    guard !skipIfNext(text) else { return }
    throw misspelling(of: text, else: kind)
  }

  /// The error for a misspelt literal, at its first wrong byte.
  @inline(never)
  private mutating func misspelling(of text: StaticString, else kind: JSONError.Kind) -> JSONError {
    for index in 0..<text.utf8CodeUnitCount {
      // SAFETY: index is below the number of bytes of the literal, which live forever.
      let expected = unsafe text.utf8Start[index]
      guard bytes.byteOrZero(at: cursor) == expected else { break }
      cursor &+= 1
    }
    return failure(kind)
  }

  /// Skips the bytes of `literal` if exactly these bytes come next.
  @inlinable
  @inline(__always)
  mutating func skipIfNext(_ literal: StaticString) -> Bool {
    guard bytes.matches(literal, at: cursor) else { return false }
    cursor &+= literal.utf8CodeUnitCount
    return true
  }
}
