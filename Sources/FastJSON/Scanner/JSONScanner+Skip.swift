// Values that are stepped over. They are checked as strictly as values that are read: what is kept
// as a slice is sent on as it stands, and one invalid byte in it would make another message
// invalid.

extension JSONScanner {
  /// Reads any value, unread but checked, as a slice from its first byte to its last.
  ///
  /// - Throws: whatever is wrong with it.
  /// - Complexity: O(n) in its bytes; constant memory; no recursion.
  public mutating func value() throws(JSONError) -> JSONSlice {
    _ = skipWhitespace()
    let start = cursor
    try skipValue()
    return JSONSlice(start: start, end: cursor)
  }

  /// Steps over a value that the caller has read in some other way: by a guess, mostly.
  ///
  /// The caller guarantees that the bytes from `position` to `end` are one valid value, with
  /// whitespace around it at most; whether it ends there (and `12` is not the first half of `123`) is
  /// seen by what is read next. A debug build checks it.
  ///
  /// - Throws: `misplacedCall` if no value is due.
  /// - Precondition: `end` is in `position...bytes.byteCount`.
  @inlinable
  public mutating func skipValue(endingAt end: Int) throws(JSONError) {
    precondition(end >= cursor && end <= bytes.byteCount, "the end is not ahead in the text")
    try takeUpValue()
    assert(isValue(endingAt: end), "what the caller has read is not one valid value")
    cursor = end
    due = dueAfterValue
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

  /// Steps over any value, checking it.
  ///
  /// - Throws: whatever is wrong with it.
  /// - Complexity: O(n) in its bytes; constant memory; no recursion.
  public mutating func skipValue() throws(JSONError) {
    try takeUpValue()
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
    due = dueAfterValue
  }

  /// Steps over a value as `skipValue()` does, and lists what it consists of.
  @inline(__always)
  mutating func skipListingValues() throws(JSONError) -> FoundValues {
    var values = FoundValues(byteCount: bytes.byteCount)
    let byte = skipWhitespace()
    if byte == ASCII.openBrace || byte == ASCII.openBracket {
      try skipValue(reportingTo: &values)
    } else {
      try skipValue()
    }
    return values
  }

  /// Steps over a value as `skipValue()` does, and reports its parts to an index.
  @inline(__always)
  mutating func skipValue(
    reportingTo index: inout some ContainerStack & ~Copyable
  ) throws(JSONError) {
    _ = skipWhitespace()
    try takeUpValue()
    let isDone: Bool = try skipContainer(&index)
    precondition(isDone, "an index takes any depth")
    due = dueAfterValue
  }

  /// Steps over `true`, `false` or `null`.
  private mutating func skipLiteral(_ first: UInt8) throws(JSONError) {
    switch first {
    case ASCII.t: try literal("true", else: .expectedValue)
    case ASCII.f: try literal("false", else: .expectedValue)
    case ASCII.n: try literal("null", else: .expectedValue)
    default: throw failure(.expectedValue)
    }
  }

  /// Steps over an object or an array and all that is in it.
  ///
  /// The containers that are open are kept as one bit each, so that depth costs no recursion and no
  /// allocation: in one register for the first 64, and in an array of words for the few texts that
  /// go deeper, which are begun again.
  @usableFromInline
  mutating func skipContainer() throws(JSONError) {
    let start = cursor
    var open = OpenContainers()
    guard try !skipContainer(&open) else { return }
    cursor = start
    try skipDeepContainer()
  }

  /// The same for a container in which more than 64 are open at once.
  @inline(never)
  private mutating func skipDeepContainer() throws(JSONError) {
    var open = ManyOpenContainers()
    let isDone = try skipContainer(&open)
    assert(isDone, "the depth is limited to what this takes")
  }

  /// The same with a given stack.
  ///
  /// Each turn of the loop steps over one member or element, from its first byte to the first byte of the
  /// next one. What most texts consist of is stepped over here, without calls; `rare…` methods do the rest.
  ///
  /// - Returns: whether the stack was deep enough; if not, the scanner stands somewhere within.
  @inline(__always)
  private mutating func skipContainer(
    _ open: inout some ContainerStack & ~Copyable
  ) throws(JSONError) -> Bool {
    // Variables of our own stay in registers; `cursor` is for the methods that are called.
    let bytes: RawSpan = bytes
    let bounds: WordBounds = bounds
    var (place, byte) = (cursor, bytes.byteOrZero(at: cursor))
    var indentation = indentation
    while true {
      if open.isObject {
        let member = bytes.usualMember(at: (place, byte), within: bounds)
        if _fastPath(member != nil), let member {
          (place, byte) = member.value
          open.addMember(name: member.name, at: place)
        } else {
          let rare: (name: JSONString, value: Token) = try skipRareName(at: place)
          (place, byte) = rare.value
          open.addMember(rareName: rare.name, at: place)
        }
      }
      let start: Int = place
      if byte == ASCII.quote {
        let end = bytes.endOfPlainText(from: place &+ 1, within: bounds)
        if _fastPath(bytes.byteOrZero(at: end) == ASCII.quote) {
          place = end &+ 1
          let contents: JSONSlice = JSONSlice(start: start &+ 1, end: end)
          open.addString(JSONString(slice: contents, hasEscapes: false), isPlainASCII: true)
        } else {
          let string: JSONString = try stringRest(from: place &+ 1, special: end)
          place = cursor
          open.addString(string, isPlainASCII: false)
        }
      } else if Self.beginsNumber(byte) {
        if let end = bytes.endOfUsualNumber(from: place, within: bounds) {
          place = end
        } else {
          cursor = place
          try skipNumber()
          place = cursor
        }
        open.addLeaf(.number, from: start, to: place)
      } else if byte == ASCII.openBrace || byte == ASCII.openBracket {
        let isObject = byte == ASCII.openBrace
        guard depth &+ open.count < open.depthMax else {
          throw failure(.tooDeep, movingTo: place)
        }
        (place, byte) = indentation.token(.inner, from: place &+ 1, in: bytes, within: bounds)
        if byte != (isObject ? ASCII.closeBrace : ASCII.closeBracket) {
          guard open.push(isObject: isObject, at: start) else { return false }
          continue
        }
        place &+= 1
        open.addLeaf(isObject ? .object : .array, from: start, to: place)
      } else if let literal = bytes.quad(at: place), literal == ASCII.null || literal == ASCII.true
      {
        place &+= 4
        open.addLeaf(literal == ASCII.null ? .null : .boolean, from: start, to: place)
      } else if bytes.matches("false", at: place) {
        place &+= 5
        open.addLeaf(.boolean, from: start, to: place)
      } else {
        cursor = place
        try skipLiteral(byte)
        place = cursor
        open.addLeaf(byte == ASCII.n ? .null : .boolean, from: start, to: place)
      }
      // The value has ended; containers may end with it.
      while true {
        if open.count == 0 {
          cursor = place
          return true
        }
        if bytes.byteOrZero(at: place) == ASCII.comma { break }
        (place, byte) = indentation.token(.outer, from: place, in: bytes, within: bounds)
        if byte == ASCII.comma { break }
        guard byte == (open.isObject ? ASCII.closeBrace : ASCII.closeBracket) else {
          throw failure(
            open.isObject ? .expectedCommaOrBrace : .expectedCommaOrBracket, movingTo: place)
        }
        place &+= 1
        open.pop(at: place)
      }
      (place, byte) = indentation.token(.same, from: place &+ 1, in: bytes, within: bounds)
    }
  }

  /// Steps over any name, its colon and whitespace, to the member's value.
  @inline(never)
  private mutating func skipRareName(
    at start: Int
  ) throws(JSONError) -> (name: JSONString, value: Token) {
    cursor = start
    return try anyMember()
  }
}

extension JSONScanner {
  /// Whether a byte is a digit or a minus sign.
  ///
  /// No branch tells the two apart, since a processor cannot predict signs.
  @inlinable
  @inline(__always)
  static func beginsNumber(_ byte: UInt8) -> Bool {
    let distance = byte &- ASCII.minus
    // A bit for each of `-./0123456789`.
    return distance < 13 && 0b1_1111_1111_1001 &>> UInt16(distance) & 1 == 1
  }

  /// 1 for a minus sign, 0 for any other byte.
  ///
  /// By arithmetic, since the compiler makes a branch of a comparison.
  @inline(__always)
  static func signCount(_ byte: UInt8) -> Int {
    let difference = byte ^ ASCII.minus
    return Int(((difference &- 1) & ~difference) &>> 7)
  }

  /// Whether a byte is a minus sign, a point or the letter of an exponent.
  @inline(__always)
  fileprivate static func goesOn(_ byte: UInt8) -> Bool {
    byte == ASCII.minus || byte == ASCII.point || byte == ASCII.upperE || byte == ASCII.e
  }
}

extension RawSpan {
  /// Where an integer of up to seven digits without a sign ends; a digit or a minus sign stands at `start`.
  ///
  /// - Returns: nil if another number begins there.
  @inline(__always)
  func endOfShortInteger(from start: Int, within bounds: WordBounds) -> Int? {
    guard let word = wordOrEnd(at: start, within: bounds) else { return nil }
    let bitCount = Word.notDigit(word).trailingZeroBitCount
    // What follows the digits, or the minus sign itself: one test sorts out signs, fractions and
    // exponents, so that here too no branch is about signs alone.
    let next = UInt8(
      truncatingIfNeeded: word &>> UInt64(truncatingIfNeeded: bitCount & 0b11_1000))
    guard
      bitCount < 64, !JSONScanner.goesOn(next),
      UInt8(truncatingIfNeeded: word) != ASCII.zero || bitCount < 16
    else { return nil }
    return start &+ bitCount &>> 3
  }
}
