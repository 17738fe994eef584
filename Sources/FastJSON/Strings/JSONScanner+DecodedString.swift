// Strings that are checked and decoded in one pass, 64 bytes at a time.
//
// `string()` checks a string, and `decode` goes through it a second time. Here a block is asked at once where its
// backslashes, quotes and control characters are, and whether all of it is UTF-8 (`UTF8Block`). After each escape
// 64 bytes are copied, of which those up to the next escape are kept: no branch depends on their count.
//
// This handles valid strings that are far enough from the end of the text, and leaves all others to the
// two passes.

extension JSONScanner {
  /// Reads a string and gives its bytes without escapes, as UTF-8.
  ///
  ///     let city = try scanner.string(decodedIn: &memory)
  ///
  /// - Parameter memory: what a string with escapes is written into, from the first byte on. It grows as needed; keep
  ///   it for the next string.
  /// - Returns: the bytes, where they stand in the text or in `memory`. Half a surrogate pair is there as `decode`
  ///   writes it.
  /// - Throws: as `string()`.
  /// - Complexity: O(n) in the bytes of the string.
  @inlinable
  @inline(__always)
  @_lifetime(copy self, &memory)
  public mutating func string(decodedIn memory: inout [UInt8]) throws(JSONError) -> RawSpan {
    if let slice = usualString() { return bytes.extracting(slice) }
    return try anyString(decodedIn: &memory)
  }

  /// Reads a string of ASCII without escapes; nil if something else is next.
  @inlinable
  @inline(__always)
  mutating func usualString() -> JSONSlice? {
    guard _fastPath(due.byte == ASCII.quote) else { return nil }
    let start = cursor &+ 1
    let end = bytes.endOfPlainText(from: start, within: bounds)
    guard _fastPath(bytes.byteOrZero(at: end) == ASCII.quote) else { return nil }
    cursor = end &+ 1
    due = dueAfterValue
    return JSONSlice(start: start, end: end)
  }

  /// Reads and decodes any string: in one pass if possible, else in two.
  @usableFromInline
  @inline(never)
  @_lifetime(copy self, &memory)
  mutating func anyString(
    decodedIn memory: inout [UInt8]
  ) throws(JSONError) -> RawSpan {
    if due.byte == ASCII.quote,
      let decoded = bytes.decodeString(from: cursor &+ 1, into: &memory, within: bounds)
    {
      cursor = decoded.end
      due = dueAfterValue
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
  /// Checks and decodes the string whose contents begin at `start`.
  ///
  /// - Returns: the offset after its closing quote, and how many bytes were written; nil if something is wrong, the
  ///   text ends soon, or the memory is too short.
  @inline(__always)
  fileprivate func decodeString(
    from start: Int, into memory: inout [UInt8], within bounds: WordBounds
  ) -> (end: Int, count: Int)? {
    // A block looks back at three bytes. Before the opening quote nothing may stand that a string would go on with.
    guard start >= 3, (byteOrZero(at: start &- 2) | byteOrZero(at: start &- 3)) < 0x80 else {
      return nil
    }
    DecodeRun.makeRoom(for: 1024, in: &memory)
    var end: Int?
    let count = DecodeRun.write(over: &memory) { lent in
      var run = lent
      end = decodeString(from: start, into: &run, within: bounds)
      lent = run
    }
    guard let end else { return nil }
    return (end, count)
  }

  @inline(__always)
  private func decodeString(
    from start: Int, into run: inout DecodeRun, within bounds: WordBounds
  ) -> Int? {
    var position = start
    // SAFETY, of all that follows: 3 ≤ start ≤ position, and the text has 128 bytes from there on. What is read begins
    // in the first 64 of them and has no more than 64. Decoding makes nothing longer, so the same holds for what is
    // written, and the run has room for 128.
    while hasBlock(at: position &+ ByteBlock.byteCount, within: bounds), run.hasRoomForTwoBlocks {
      let block = unsafe ByteBlock(self, unchecked: position)
      let before = unsafe vector(unchecked: position &- 3)
      let special = block.specialInString
      unsafe run.draft(block)
      var index = position
      if special.isAnySet(or: before) {
        // Quotes, backslashes and control characters.
        var stops = special.bits(without: block.notASCII)
        var misplaced: UInt64 = 0
        if block.notASCII.isAnySet(or: before) {
          let marks = unsafe UTF8Block.misplaced(in: block, of: self, unchecked: position)
          if marks.isAnySet { misplaced = marks.bits }
        }
        while stops != 0 {
          let place = position &+ stops.trailingZeroBitCount
          let word = unsafe self.word(unchecked: place)
          unsafe run.keepDrafted(place &- index)
          guard Word.byte(0, of: word) == ASCII.backslash else {
            // Of a sequence that the quote cuts short, the quote is marked.
            let isValid = misplaced & (stops ^ (stops &- 1)) == 0
            return Word.byte(0, of: word) == ASCII.quote && isValid ? place &+ 1 : nil
          }
          let byte = EscapeLetter.byte(of: Word.byte(1, of: word))
          if byte != 0 {
            unsafe run.word(unchecked: UInt64(byte), count: 1)
            index = place &+ 2
          } else {
            guard Word.beginsUnicodeEscape(word),
              let escape = UnicodeEscape(checking: word, at: place, of: self, within: bounds)
            else { return nil }
            unsafe run.word(unchecked: escape.word, count: escape.count)
            index = place &+ escape.readCount
          }
          guard index &- position < ByteBlock.byteCount else { break }
          stops &= UInt64.max &<< UInt64(truncatingIfNeeded: index &- position)
          unsafe run.draft(ByteBlock(self, unchecked: index))
        }
        guard misplaced == 0 else { return nil }
      }
      position &+= ByteBlock.byteCount
      if _slowPath(index > position) { position = index }
      unsafe run.keepDrafted(position &- index)
    }
    return nil
  }
}
