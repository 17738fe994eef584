// Validating and decoding a string in one pass, 64 bytes at a time.
//
// `string()` followed by `decode` takes two passes. Here each block yields a mask of its backslashes, quotes
// and control characters, and is validated as UTF-8 (`UTF8Block`). After each escape, 64 bytes are copied and
// only those up to the next escape are committed, so no branch depends on their count.
//
// This path handles valid strings that are far enough from the end of the input. All others fall back to two
// passes.

extension JSONScanner {
  /// Reads a string and returns its UTF-8 bytes with the escapes decoded.
  ///
  ///     let city = try scanner.string(decodedIn: &memory)
  ///
  /// - Parameter memory: a scratch buffer that may be overwritten from its start. It grows as needed; reuse
  ///   it for the next string.
  /// - Returns: the bytes, borrowed from the document or from `memory`. An unpaired surrogate is encoded as
  ///   `decode(_:into:)` encodes it.
  /// - Throws: the errors of `string()`.
  /// - Complexity: O(n) in the bytes of the string.
  @inlinable
  @inline(__always)
  @_lifetime(copy self, &memory)
  public mutating func string(decodedIn memory: inout [UInt8]) throws(JSONError) -> RawSpan {
    if let slice = fastString() { return bytes.extracting(slice) }
    return try slowString(decodedIn: &memory)
  }

  /// Reads a string of ASCII without escapes; nil if something else is next.
  @inlinable
  @inline(__always)
  mutating func fastString() -> JSONSlice? {
    guard _fastPath(state.byte == ASCII.quote) else { return nil }
    let start = cursor &+ 1
    let end = bytes.endOfPlainText(from: start, within: bounds)
    guard _fastPath(bytes.byteOrZero(at: end) == ASCII.quote) else { return nil }
    cursor = end &+ 1
    state = stateAfterValue
    return JSONSlice(start: start, end: end)
  }

  /// Reads and decodes any string: in one pass if possible, else in two.
  @usableFromInline
  @inline(never)
  @_lifetime(copy self, &memory)
  mutating func slowString(
    decodedIn memory: inout [UInt8]
  ) throws(JSONError) -> RawSpan {
    if state.byte == ASCII.quote,
      let decoded = bytes.decodeString(from: cursor &+ 1, into: &memory, within: bounds)
    {
      cursor = decoded.end
      state = stateAfterValue
      return unsafe memory.span.bytes.extracting(0..<decoded.count)
    }
    let string = try string()
    guard string.hasEscapes else { return bytes.extracting(string.slice) }
    DecodeRun.makeRoom(for: string.slice.count, in: &memory)
    let count = DecodeRun.write(over: &memory) { run in
      decode(string.slice, into: &run, replacingLoneSurrogates: false)
    }
    return unsafe memory.span.bytes.extracting(0..<count)
  }
}

extension RawSpan {
  /// Validates and decodes the string whose contents begin at `start`.
  ///
  /// - Returns: the position after its closing quote, and the number of bytes written; nil if the string is
  ///   invalid, is near the end of the input, or does not fit in `memory`.
  @inline(__always)
  fileprivate func decodeString(
    from start: Int, into memory: inout [UInt8], within bounds: WordBounds
  ) -> (end: Int, count: Int)? {
    // UTF-8 validation looks back three bytes, so the two before the opening quote must be ASCII.
    guard start >= 3, (byteOrZero(at: start &- 2) | byteOrZero(at: start &- 3)) < 0x80 else {
      return nil
    }
    DecodeRun.makeRoom(for: 1024, in: &memory)
    var end: Int?
    let count = DecodeRun.write(over: &memory) { destination in
      var run = destination
      end = decodeString(from: start, into: &run, within: bounds)
      destination = run
    }
    guard let end else { return nil }
    return (end, count)
  }

  @inline(__always)
  private func decodeString(
    from start: Int, into run: inout DecodeRun, within bounds: WordBounds
  ) -> Int? {
    var position = start
    // SAFETY: throughout the loop, 3 ≤ start ≤ position, and the input has 128 bytes from `position` on.
    // Every read begins in the first 64 of them and is at most 64 bytes long. Decoding never lengthens a
    // string, so the same holds for writes, and the run has room for 128.
    while hasBlock(at: position &+ ByteBlock.byteCount, within: bounds), run.hasRoomForTwoBlocks {
      let block = unsafe ByteBlock(self, unchecked: position)
      let before = unsafe vector(unchecked: position &- 3)
      let special = block.specialInString
      unsafe run.storeSpeculatively(block)
      var index = position
      if special.isAnySet(or: before) {
        // Quotes, backslashes and control characters.
        var stops = special.bits(without: block.notASCII)
        var errors: UInt64 = 0
        if block.notASCII.isAnySet(or: before) {
          let mask = unsafe UTF8Block.errors(in: block, of: self, unchecked: position)
          if mask.isAnySet { errors = mask.bits }
        }
        while stops != 0 {
          let stop = position &+ stops.trailingZeroBitCount
          let word = unsafe self.word(unchecked: stop)
          unsafe run.commit(stop &- index)
          guard Word.byte(0, of: word) == ASCII.backslash else {
            // If the quote truncates a UTF-8 sequence, the error is flagged at the quote.
            let isValid = errors & (stops ^ (stops &- 1)) == 0
            return Word.byte(0, of: word) == ASCII.quote && isValid ? stop &+ 1 : nil
          }
          let byte = EscapeLetter.byte(of: Word.byte(1, of: word))
          if byte != 0 {
            unsafe run.word(unchecked: UInt64(byte), count: 1)
            index = stop &+ 2
          } else {
            guard Word.beginsUnicodeEscape(word),
              let escape = UnicodeEscape(checking: word, at: stop, of: self, within: bounds)
            else { return nil }
            unsafe run.word(unchecked: escape.word, count: escape.count)
            index = stop &+ escape.readCount
          }
          guard index &- position < ByteBlock.byteCount else { break }
          stops &= UInt64.max &<< UInt64(truncatingIfNeeded: index &- position)
          unsafe run.storeSpeculatively(ByteBlock(self, unchecked: index))
        }
        guard errors == 0 else { return nil }
      }
      position &+= ByteBlock.byteCount
      if _slowPath(index > position) { position = index }
      unsafe run.commit(position &- index)
    }
    return nil
  }
}
