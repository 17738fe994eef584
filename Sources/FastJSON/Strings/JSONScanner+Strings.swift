// Strings, RFC 8259 §7, in UTF-8, §8.1.
//
// Most strings are plain ASCII. The fast path searches 16-byte vectors for the first special byte, which is
// usually the closing quote. Any other special byte hands over to `stringRest`, which validates strings with
// several of them 64 bytes at a time (`StringBlock`), and the remainder byte by byte. Only the byte-by-byte
// path reports errors.

extension JSONScanner {
  /// Reads a string.
  ///
  /// - Returns: its validated contents, with escapes not yet decoded.
  /// - Throws: `expectedString`, `controlCharacter`, `invalidEscape`, `invalidUnicodeEscape`, `invalidUTF8`,
  ///   `unexpectedEnd`.
  /// - Complexity: O(n) in its bytes; nothing is copied.
  public mutating func string() throws(JSONError) -> JSONString {
    if state.byte == ASCII.quote {
      let start = cursor &+ 1
      let end = bytes.endOfPlainText(from: start, within: bounds)
      if bytes.byteOrZero(at: end) == ASCII.quote {
        cursor = end &+ 1
        state = stateAfterValue
        return JSONString(slice: JSONSlice(start: start, end: end), hasEscapes: false)
      }
      state = .invalid
      let string = try stringRest(from: start, special: end)
      state = stateAfterValue
      return string
    }
    return try slowString()
  }

  /// The slow path of `string`: handles leading whitespace and errors.
  @inline(never)
  private mutating func slowString() throws(JSONError) -> JSONString {
    try beginValue()
    guard skipWhitespace() == ASCII.quote else { throw failure(.expectedString) }
    cursor &+= 1
    let string = try stringContents()
    state = stateAfterValue
    return string
  }

  /// Reads the contents of a string whose opening quote has been read, and its closing quote.
  @inline(__always)
  mutating func stringContents() throws(JSONError) -> JSONString {
    let start = cursor
    let end = bytes.endOfPlainText(from: start, within: bounds)
    guard bytes.byteOrZero(at: end) == ASCII.quote else {
      return try stringRest(from: start, special: end)
    }
    cursor = end &+ 1
    return JSONString(slice: JSONSlice(start: start, end: end), hasEscapes: false)
  }

  /// Reads the rest of a string whose contents are plain up to `special`.
  @inline(never)
  mutating func stringRest(
    from start: Int, special: Int
  ) throws(JSONError) -> JSONString {
    var index = special
    var hasEscapes = false
    var isFirst = true
    var hasScanned = false
    while true {
      let byte = bytes.byteOrZero(at: index)
      if byte == ASCII.backslash || byte >= 0x80 {
        // A single special character is common, but after two, more are likely. A block looks back three
        // bytes, which have already been validated.
        if !isFirst, !hasScanned, index &- start >= StringBlock.lookBehindByteCount {
          let scan = StringBlock.scan(bytes, from: index, within: bounds)
          index = scan.position
          hasEscapes = hasEscapes || scan.hasEscapes
          hasScanned = true
          continue
        }
        isFirst = false
      }
      switch byte {
      case ASCII.quote:
        cursor = index &+ 1
        return JSONString(slice: JSONSlice(start: start, end: index), hasEscapes: hasEscapes)
      case ASCII.backslash:
        hasEscapes = true
        index = try endOfEscape(at: index)
      case 0..<ASCII.space:
        cursor = Swift.min(index, bytes.byteCount)
        throw failure(.controlCharacter)
      case 0x80...:
        index = try endOfSequence(at: index)
      default:
        let mask = Word.specialInString(bytes.word(at: index, within: bounds))
        index &+= Word.firstSetLane(mask)
      }
    }
  }

  /// Validates the escape whose backslash is at `index`, and returns the position after it.
  func endOfEscape(at index: Int) throws(JSONError) -> Int {
    switch bytes.byteOrZero(at: index &+ 1) {
    case ASCII.quote, ASCII.backslash, ASCII.slash, ASCII.b, ASCII.f, ASCII.n, ASCII.r, ASCII.t:
      return index &+ 2
    case ASCII.u:
      for position in index &+ 2..<index &+ 6
      where Hexadecimal.value(bytes.byteOrZero(at: position)) == nil {
        throw failure(.invalidUnicodeEscape, at: position)
      }
      return index &+ 6
    default:
      throw failure(.invalidEscape, at: index &+ 1)
    }
  }

  /// Validates the multi-byte UTF-8 sequence at `index`, and returns the position after it.
  func endOfSequence(at index: Int) throws(JSONError) -> Int {
    let lead = bytes.byteOrZero(at: index)
    guard let (count, second) = UTF8Sequence.form(lead: lead) else {
      throw failure(.invalidUTF8, at: index)
    }
    guard second.contains(bytes.byteOrZero(at: index &+ 1)) else {
      throw failure(.invalidUTF8, at: index &+ 1)
    }
    for position in index &+ 2..<max(index &+ 2, index &+ count)
    where bytes.byteOrZero(at: position) & 0xC0 != 0x80 {
      throw failure(.invalidUTF8, at: position)
    }
    return index &+ count
  }

  /// An error at `offset`, or `unexpectedEnd` if the input ends before it.
  func failure(_ kind: JSONError.Kind, at offset: Int) -> JSONError {
    offset < bytes.byteCount
      ? JSONError(kind, at: offset) : JSONError(.unexpectedEnd, at: bytes.byteCount)
  }
}

extension RawSpan {
  /// Returns the position of the first special byte at or after `start`, which is usually the closing quote.
  ///
  /// - Returns: possibly an earlier position, if the input has fewer than sixteen bytes or ends first.
  @inlinable
  @inline(__always)
  func endOfPlainText(from start: Int, within bounds: WordBounds) -> Int {
    var position = start
    // Most strings end here; the loop would first load its constants.
    if let vector = vector(at: position, within: bounds) {
      let index = vector.specialInString.firstSetLane
      if _fastPath(index != nil), let index { return position &+ index }
      position &+= 16
    }
    // Fixed steps: adding the result of a search would make each load wait for the one before.
    while let vector = vector(at: position, within: bounds) {
      if let index = vector.specialInString.firstSetLane { return position &+ index }
      position &+= 16
    }
    // Fewer than sixteen bytes remain: load the last sixteen, and ignore those before `position`.
    let last = Int(bitPattern: bounds.vectorPositions) &- 1
    guard let vector = vector(at: last, within: bounds), position &- last <= 16,
      let index = vector.specialInString.firstSetLane(after: position &- last)
    else { return position }
    return position &+ index
  }
}

/// The well-formed UTF-8 sequences (The Unicode Standard, table 3-7; RFC 3629 §4).
enum UTF8Sequence {
  /// Returns the length of a sequence with this lead byte and the range of its second byte; nil if invalid.
  ///
  /// Bytes beyond the second are 0x80...0xBF.
  ///
  /// The narrower ranges exclude overlong forms (E0, F0), surrogates (ED) and values above U+10FFFF (F4).
  static func form(lead: UInt8) -> (count: Int, second: ClosedRange<UInt8>)? {
    switch lead {
    case 0xC2...0xDF: (2, 0x80...0xBF)
    case 0xE0: (3, 0xA0...0xBF)
    case 0xED: (3, 0x80...0x9F)
    case 0xE1...0xEF: (3, 0x80...0xBF)
    case 0xF0: (4, 0x90...0xBF)
    case 0xF4: (4, 0x80...0x8F)
    case 0xF1...0xF3: (4, 0x80...0xBF)
    default: nil
    }
  }

  /// Returns the UTF-8 encoding (RFC 3629 §3) of a code point or surrogate as a little-endian word, and its
  /// length.
  static func bytes(of scalar: UInt32) -> (word: UInt64, count: Int) {
    /// Returns a continuation byte with six bits of the scalar, shifted to byte `index`.
    func continuation(_ shift: UInt32, at index: UInt64) -> UInt64 {
      UInt64(0x80 | scalar &>> shift & 0x3F) &<< (index &* 8)
    }
    switch scalar {
    case 0..<0x80:
      return (UInt64(scalar), 1)
    case 0x80..<0x1_0000:
      // The two-byte form is the end of the three-byte form with bit 6 of its first byte set. That avoids
      // a branch, which mixed scripts would mispredict.
      let three = UInt64(0xE0 | scalar &>> 12) | continuation(6, at: 1) | continuation(0, at: 2)
      let isShort = (scalar &- 0x800) &>> 31
      return (three &>> UInt64(isShort &* 8) | 0x40, 3 &- Int(isShort))
    default:
      return (
        UInt64(0xF0 | scalar &>> 18) | continuation(12, at: 1) | continuation(6, at: 2)
          | continuation(0, at: 3), 4
      )
    }
  }
}

/// Hexadecimal digits of `\u` escapes, RFC 8259 §7: either case.
enum Hexadecimal {
  /// Returns the value of a hexadecimal digit, or nil for any other byte.
  static func value(_ byte: UInt8) -> UInt16? {
    switch byte {
    case ASCII.zero...ASCII.nine: UInt16(byte &- ASCII.zero)
    case 0x41...0x46, 0x61...0x66: UInt16((byte | 0x20) &- 0x61 &+ 10)
    default: nil
    }
  }
}
