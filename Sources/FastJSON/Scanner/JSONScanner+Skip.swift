// Skipped values are validated as strictly as values that are read. A slice may be forwarded verbatim, and
// one invalid byte in it would make another message invalid.

extension JSONScanner {
  /// Validates the next value without converting it, and returns the slice from its first byte to its last.
  ///
  /// - Throws: any syntax error in the value.
  /// - Complexity: O(n) in its bytes; constant memory; no recursion.
  public mutating func value() throws(JSONError) -> JSONSlice {
    _ = skipWhitespace()
    let start = cursor
    try skipValue()
    return JSONSlice(start: start, end: cursor)
  }

  /// Skips a value that the caller has already validated, typically with a `JSONMatcher`.
  ///
  /// The caller guarantees that the bytes from `position` to `end` are one valid value, optionally surrounded
  /// by whitespace. Only debug builds verify this. The next read detects whether the value really ends there
  /// (that `12` is not the start of `123`).
  ///
  /// - Throws: `misplacedCall` if no value comes next.
  /// - Precondition: `end` is in `position...bytes.byteCount`.
  /// - Note: This method exists for the programs of this package and is not part of the documented
  ///   API.
  @inlinable
  public mutating func skipValue(endingAt end: Int) throws(JSONError) {
    precondition(end >= cursor && end <= bytes.byteCount, "the end is out of range")
    try beginValue()
    assert(isValue(endingAt: end), "the skipped bytes are not one valid value")
    cursor = end
    state = stateAfterValue
  }

  /// Whether the bytes from the position to `end` are one value.
  @usableFromInline
  func isValue(endingAt end: Int) -> Bool {
    var again = JSONScanner(bytes.extracting(0..<end), from: cursor, depth: depth)
    do {
      try again.skipValue()
      return again.skipWhitespace() == 0 && again.cursor == end
    } catch {
      return false
    }
  }

  /// Validates and skips the next value.
  ///
  /// - Throws: any syntax error in the value.
  /// - Complexity: O(n) in its bytes; constant memory; no recursion.
  public mutating func skipValue() throws(JSONError) {
    try beginValue()
    let byte = skipWhitespace()
    switch byte {
    case ASCII.quote:
      cursor &+= 1
      _ = try stringContents()
    case ASCII.zero...ASCII.nine, ASCII.minus:
      if let end = bytes.endOfShortInteger(from: cursor, within: bounds) {
        cursor = end
      } else {
        try skipNumber()
      }
    case ASCII.openBrace, ASCII.openBracket:
      try skipContainer()
    default:
      try skipLiteral(byte)
    }
    state = stateAfterValue
  }

  /// Skips a value as `skipValue()` does, and returns an index of its contents.
  @inline(__always)
  mutating func skipAndIndexValue() throws(JSONError) -> DocumentIndex {
    var values = DocumentIndex(byteCount: bytes.byteCount)
    let byte = skipWhitespace()
    if byte == ASCII.openBrace || byte == ASCII.openBracket {
      try skipValue(reportingTo: &values)
    } else {
      try skipValue()
    }
    return values
  }

  /// Skips a value as `skipValue()` does, and reports its parts to an index.
  @inline(__always)
  mutating func skipValue(
    reportingTo index: inout some ContainerStack & ~Copyable
  ) throws(JSONError) {
    _ = skipWhitespace()
    try beginValue()
    let isDone: Bool = try skipContainer(&index)
    precondition(isDone, "an index must accept any depth")
    state = stateAfterValue
  }

  /// Skips `true`, `false` or `null`.
  private mutating func skipLiteral(_ first: UInt8) throws(JSONError) {
    switch first {
    case ASCII.t: try literal("true", else: .expectedValue)
    case ASCII.f: try literal("false", else: .expectedValue)
    case ASCII.n: try literal("null", else: .expectedValue)
    default: throw failure(.expectedValue)
    }
  }

  /// Skips an object or an array with all its contents.
  ///
  /// Each open container takes one bit, so nesting needs neither recursion nor allocation. The first 64
  /// levels fit in a register. A deeper value is scanned again from its start, with an inline array of words.
  @usableFromInline
  mutating func skipContainer() throws(JSONError) {
    let start = cursor
    var open = OpenContainers()
    guard try !skipContainer(&open) else { return }
    cursor = start
    try skipDeepContainer()
  }

  /// Skips a container that is nested more than 64 levels deep.
  @inline(never)
  private mutating func skipDeepContainer() throws(JSONError) {
    var open = ManyOpenContainers()
    let isDone = try skipContainer(&open)
    assert(isDone, "the stack must hold the maximum depth")
  }

  /// Skips a value, using the given stack for its open containers.
  ///
  /// Each iteration advances from the first byte of one member or element to the first byte of the next.
  /// Common tokens are handled inline; the rest go to out-of-line methods.
  ///
  /// - Returns: false if the stack overflowed, which leaves the cursor at an unspecified position.
  @inline(__always)
  private mutating func skipContainer(
    _ open: inout some ContainerStack & ~Copyable
  ) throws(JSONError) -> Bool {
    // Local variables stay in registers; `cursor` is updated only for calls and on return.
    let bytes: RawSpan = bytes
    let bounds: WordBounds = bounds
    var (position, byte) = (cursor, bytes.byteOrZero(at: cursor))
    var indentation = indentation
    while true {
      if open.isObject {
        let member = bytes.fastMember(at: (position, byte), within: bounds)
        if _fastPath(member != nil), let member {
          (position, byte) = member.value
          open.addMember(name: member.name, at: position)
        } else {
          let irregular: (name: JSONString, value: Token) = try skipIrregularName(at: position)
          (position, byte) = irregular.value
          open.addMember(irregularName: irregular.name, at: position)
        }
      }
      let start: Int = position
      if byte == ASCII.quote {
        let end = bytes.endOfPlainText(from: position &+ 1, within: bounds)
        if _fastPath(bytes.byteOrZero(at: end) == ASCII.quote) {
          position = end &+ 1
          let contents: JSONSlice = JSONSlice(start: start &+ 1, end: end)
          open.addString(JSONString(slice: contents, hasEscapes: false), isPlainASCII: true)
        } else {
          let string: JSONString = try stringRest(from: position &+ 1, special: end)
          position = cursor
          open.addString(string, isPlainASCII: false)
        }
      } else if Self.beginsNumber(byte) {
        if let end = bytes.endOfShortNumber(from: position, within: bounds) {
          position = end
        } else {
          cursor = position
          try skipNumber()
          position = cursor
        }
        open.addLeaf(.number, from: start, to: position)
      } else if byte == ASCII.openBrace || byte == ASCII.openBracket {
        let isObject = byte == ASCII.openBrace
        guard depth &+ open.count < open.depthMax else {
          throw failure(.tooDeep, movingTo: position)
        }
        (position, byte) = indentation.token(.inner, from: position &+ 1, in: bytes, within: bounds)
        if byte != (isObject ? ASCII.closeBrace : ASCII.closeBracket) {
          guard open.push(isObject: isObject, at: start) else { return false }
          continue
        }
        position &+= 1
        open.addLeaf(isObject ? .object : .array, from: start, to: position)
      } else if let literal = bytes.quad(at: position),
        literal == ASCII.null || literal == ASCII.true
      {
        position &+= 4
        open.addLeaf(literal == ASCII.null ? .null : .boolean, from: start, to: position)
      } else if bytes.matches("false", at: position) {
        position &+= 5
        open.addLeaf(.boolean, from: start, to: position)
      } else {
        cursor = position
        try skipLiteral(byte)
        position = cursor
        open.addLeaf(byte == ASCII.n ? .null : .boolean, from: start, to: position)
      }
      // The value has ended; containers may end with it.
      while true {
        if open.count == 0 {
          cursor = position
          return true
        }
        if bytes.byteOrZero(at: position) == ASCII.comma { break }
        (position, byte) = indentation.token(.outer, from: position, in: bytes, within: bounds)
        if byte == ASCII.comma { break }
        guard byte == (open.isObject ? ASCII.closeBrace : ASCII.closeBracket) else {
          throw failure(
            open.isObject ? .expectedCommaOrBrace : .expectedCommaOrBracket, movingTo: position)
        }
        position &+= 1
        open.pop(at: position)
      }
      (position, byte) = indentation.token(.same, from: position &+ 1, in: bytes, within: bounds)
    }
  }

  /// The slow path for a name: skips it, its colon and whitespace, up to the member's value.
  @inline(never)
  private mutating func skipIrregularName(
    at start: Int
  ) throws(JSONError) -> (name: JSONString, value: Token) {
    cursor = start
    return try slowMember()
  }
}

extension JSONScanner {
  /// Whether a byte is a digit or a minus sign.
  ///
  /// It does not branch between the two, since signs are unpredictable.
  @inlinable
  @inline(__always)
  static func beginsNumber(_ byte: UInt8) -> Bool {
    let distance = byte &- ASCII.minus
    // A bit for each of `-./0123456789`.
    return distance < 13 && 0b1_1111_1111_1001 &>> UInt16(distance) & 1 == 1
  }

  /// 1 for a minus sign, 0 for any other byte.
  ///
  /// It uses arithmetic, since the compiler turns a comparison into a branch.
  @inline(__always)
  static func signCount(_ byte: UInt8) -> Int {
    let difference = byte ^ ASCII.minus
    return Int(((difference &- 1) & ~difference) &>> 7)
  }

  /// Whether a byte is a minus sign, a point or the letter of an exponent.
  @inline(__always)
  fileprivate static func continuesNumber(_ byte: UInt8) -> Bool {
    byte == ASCII.minus || byte == ASCII.point || byte == ASCII.upperE || byte == ASCII.e
  }
}

extension RawSpan {
  /// Returns the end of an unsigned integer of up to seven digits; `start` must hold a digit or a minus sign.
  ///
  /// - Returns: nil for any other number.
  @inline(__always)
  func endOfShortInteger(from start: Int, within bounds: WordBounds) -> Int? {
    guard let word = wordOrEnd(at: start, within: bounds) else { return nil }
    let bitCount = Word.notDigit(word).trailingZeroBitCount
    // The byte after the digits, or the minus sign itself. One test rejects signs, fractions and exponents,
    // so no branch depends on the sign alone.
    let next = UInt8(
      truncatingIfNeeded: word &>> UInt64(truncatingIfNeeded: bitCount & 0b11_1000))
    guard
      bitCount < 64, !JSONScanner.continuesNumber(next),
      UInt8(truncatingIfNeeded: word) != ASCII.zero || bitCount < 16
    else { return nil }
    return start &+ (bitCount &>> 3)
  }
}
