// Literals, RFC 8259 §3: `true`, `false` and `null`, in lowercase.

extension JSONScanner {
  /// Reads `true` or `false`.
  ///
  /// - Throws: `expectedBoolean`.
  @inlinable
  @inline(__always)
  public mutating func boolean() throws(JSONError) -> Bool {
    let isTrue = due.byte == ASCII.t
    if isTrue ? take("true") : due.byte == ASCII.f && take("false") {
      due = dueAfterValue
      return isTrue
    }
    return try anyBoolean()
  }

  /// The slow path: handles leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func anyBoolean() throws(JSONError) -> Bool {
    try takeUpValue()
    let isTrue = skipWhitespace() == ASCII.t
    if isTrue {
      try literal("true", else: .expectedBoolean)
    } else {
      try literal("false", else: .expectedBoolean)
    }
    due = dueAfterValue
    return isTrue
  }

  /// Reads `null`.
  ///
  /// - Throws: `expectedNull`.
  @inlinable
  @inline(__always)
  public mutating func null() throws(JSONError) {
    guard due.byte == ASCII.n, take("null") else { return try anyNull() }
    due = dueAfterValue
  }

  /// The slow path: handles leading whitespace and errors.
  @usableFromInline
  @inline(never)
  mutating func anyNull() throws(JSONError) {
    try takeUpValue()
    _ = skipWhitespace()
    try literal("null", else: .expectedNull)
    due = dueAfterValue
  }

  /// Reads a literal.
  @inline(__always)
  mutating func literal(_ text: StaticString, else kind: JSONError.Kind) throws(JSONError) {
    guard !take(text) else { return }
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
  mutating func take(_ literal: StaticString) -> Bool {
    guard bytes.matches(literal, at: cursor) else { return false }
    cursor &+= literal.utf8CodeUnitCount
    return true
  }
}
