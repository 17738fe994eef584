// Strings, RFC 8259 §7: a quote, a backslash and the control characters are escaped, nothing else.
//
// A short string usually needs no escape, and is written as one or two words between quotes. A longer one is
// classified 64 or 16 bytes at a time, giving a mask of the *special* bytes, which cannot simply be copied:
//
//     bytes     h e l l o \n t h e r e …
//     special   0 0 0 0 0 1  0 0 0 0 0 …
//
// Counting trailing zeros finds each special byte, and the bytes before it are copied at once. The positions
// come from a register, whereas a loop that searched the input would have to wait for each one before its
// next load.
//
// In valid UTF-8, only the bytes that need an escape are special. A long string of unknown validity is
// validated first. In a short or invalid one, all bytes from 0x80 up are special too, and each sequence is
// checked.

extension JSONEmitter {
  /// Emits a string.
  ///
  /// - Complexity: O(n) in its UTF-8 bytes.
  public mutating func string(_ text: String) {
    // SAFETY: `bytes` is unsafe only for types with padding; UInt8 has none.
    quoted(unsafe text.utf8Span.span.bytes, isUTF8: true, afterComma: needsComma)
    needsComma = true
  }

  /// Emits a string given as UTF-8.
  ///
  /// The three-byte encoding of a surrogate is emitted as the escape `\ud800` … `\udfff` (see
  /// `JSONScanner.decode`). Every other byte that is not part of well-formed UTF-8 is replaced with U+FFFD.
  ///
  /// - Complexity: O(n) in its bytes.
  public mutating func string(utf8 bytes: RawSpan) {
    quoted(bytes, isUTF8: false, afterComma: needsComma)
    needsComma = true
  }

  /// Emits a quoted and escaped string without a comma, for use with the raw `literal` methods.
  public mutating func quoted(_ text: String) {
    // SAFETY: as in `string`.
    quoted(unsafe text.utf8Span.span.bytes, isUTF8: true, afterComma: false)
  }

  /// Emits a quoted string and an optional comma before it; `isUTF8` means that it is known to be valid.
  mutating func quoted(_ bytes: RawSpan, isUTF8: Bool, afterComma: Bool) {
    let quote = UInt64(ASCII.quote)
    let opening = afterComma ? UInt64(ASCII.comma) | quote &<< 8 : quote
    let openingCount = afterComma ? 2 : 1
    let count = bytes.byteCount
    let bounds = WordBounds(byteCount: count)
    if count < 8 {
      let word = bytes.shortWord
      // The zero padding after the end counts as special.
      if Word.firstSetLane(Word.specialInString(word)) == count {
        run(atMost: 2 &+ 7 &+ 1) { run in
          run.word(opening, count: openingCount)
          run.word(word, count: count)
          run.literal(ASCII.quote)
        }
        return
      }
    } else if count < 16 {
      let first = bytes.word(at: 0, within: bounds)
      let last = bytes.word(at: count &- 8, within: bounds)
      if Word.specialInString(first) | Word.specialInString(last) == 0 {
        run(atMost: 2 &+ 15 &+ 1) { run in
          run.word(opening, count: openingCount)
          run.word(first, count: 8)
          // Shift out the bytes that overlap the first word.
          run.word(last &>> UInt64(truncatingIfNeeded: (16 &- count) &* 8), count: count &- 8)
          run.literal(ASCII.quote)
        }
        return
      }
    }
    buffer.append(opening, length: openingCount)
    if count < 16 {
      appendWords(of: bytes, within: bounds, isUTF8: isUTF8)
    } else {
      appendBlocks(of: bytes, within: bounds, isUTF8: isUTF8)
    }
    buffer.append(ASCII.quote)
  }

  /// Emits the contents of a string of sixteen bytes or more.
  @inline(never)
  private mutating func appendBlocks(
    of bytes: RawSpan, within bounds: WordBounds, isUTF8: Bool
  ) {
    let end = bytes.byteCount
    // From two blocks on, most bytes are validated in blocks.
    let isLong = end >= 2 &* ByteBlock.byteCount
    let isUTF8 = isUTF8 || isLong && UTF8Block.isUTF8(bytes, within: bounds)
    var index = 0
    while bytes.hasBlock(at: index, within: bounds) {
      // SAFETY: 64 bytes follow.
      let block = unsafe ByteBlock(bytes, unchecked: index)
      let escaped = block.escapedInString
      let special = (isUTF8 ? escaped : escaped | block.notASCII).bits
      index = append(bytes, from: index, count: ByteBlock.byteCount, special: special)
    }
    let special = bytes.specialAtEnd(from: index, within: bounds, isUTF8: isUTF8)
    _ = append(bytes, from: index, count: end &- index, special: special)
  }

  /// Emits `count` bytes, or a few more to complete a UTF-8 sequence.
  ///
  /// Bit i of `special` is set if byte `start + i` cannot simply be copied.
  ///
  /// - Returns: the position after the last byte consumed.
  private mutating func append(
    _ bytes: RawSpan, from start: Int, count: Int, special: UInt64
  ) -> Int {
    let end = start &+ count
    var index = start
    run(atMost: SpecialBytes.byteCountMax &* count) { run in
      var special = special
      while special != 0 {
        let position = start &+ special.trailingZeroBitCount
        special &= special &- 1
        // A lower position belongs to a UTF-8 sequence that has already been emitted.
        if position >= index {
          run.copy(JSONSlice(start: index, end: position), of: bytes)
          let emitted = SpecialBytes(bytes, at: position)
          run.word(emitted.word, count: emitted.count)
          index = position &+ emitted.readCount
        }
      }
      if index < end {
        run.copy(JSONSlice(start: index, end: end), of: bytes)
        index = end
      }
    }
    return index
  }

  /// Emits the contents of a string of fewer than sixteen bytes.
  @inline(never)
  private mutating func appendWords(
    of bytes: RawSpan, within bounds: WordBounds, isUTF8: Bool
  ) {
    let highBits: UInt64 = isUTF8 ? 0 : Word.repeating(0x80)
    let end = bytes.byteCount
    var index = 0
    while index < end {
      let word = bytes.word(at: index, within: bounds)
      let mask = Word.escapedInString(word) | word & highBits
      let plain = min(Word.firstSetLane(mask), end &- index)
      buffer.append(word, length: plain)
      index &+= plain
      guard mask != 0, index < end else { continue }
      let emitted = SpecialBytes(bytes, at: index)
      buffer.append(emitted.word, length: emitted.count)
      index &+= emitted.readCount
    }
  }
}

extension SIMD16<UInt8> {
  /// Bit 7 of each lane is set if that byte must be escaped.
  @inline(__always)
  fileprivate var escapedInString: SIMD16<UInt8> {
    equal(to: ASCII.quote) | equal(to: ASCII.backslash) | below(ASCII.space)
  }
}

extension ByteBlock {
  /// The mask of the bytes that must be escaped.
  @inline(__always)
  fileprivate var escapedInString: BlockMask {
    BlockMask(
      v0.escapedInString, v1.escapedInString, v2.escapedInString, v3.escapedInString)
  }
}

/// The output for a special byte or UTF-8 sequence.
private struct SpecialBytes {
  /// The maximum output length: `\u` and four digits.
  static let byteCountMax = 6

  /// The output, with the first byte in the lowest bits.
  let word: UInt64
  /// The number of output bytes.
  let count: Int
  /// The number of input bytes consumed.
  let readCount: Int

  /// Creates the output for the byte at `index`: an escape, a UTF-8 sequence or its replacement.
  @inline(__always)
  init(_ bytes: RawSpan, at index: Int) {
    let byte = bytes.byteOrZero(at: index)
    let letter = EscapeLetter.letter(for: byte)
    if letter != 0 {
      self.init(UInt64(ASCII.backslash) | UInt64(letter) &<< 8, 2, for: 1)
    } else if byte < 0x80 {
      self.init(unicodeEscape: UInt16(byte), for: 1)
    } else {
      self.init(sequenceOf: bytes, at: index)
    }
  }

  @inline(__always)
  private init(_ word: UInt64, _ count: Int, for readCount: Int) {
    self.word = word
    self.count = count
    self.readCount = readCount
  }

  /// `\u` and four hexadecimal digits.
  private init(unicodeEscape unit: UInt16, for readCount: Int) {
    var word = UInt64(ASCII.backslash) | UInt64(ASCII.u) &<< 8
    for index in 0..<4 {
      let digit = UInt64(unit &>> UInt16(12 &- index &* 4) & 0xF)
      let letter = digit < 10 ? UInt64(ASCII.zero) &+ digit : 0x61 &+ digit &- 10
      word |= letter &<< UInt64(truncatingIfNeeded: 16 &+ index &* 8)
    }
    self.init(word, 6, for: readCount)
  }

  /// Creates the output for a non-ASCII byte: its UTF-8 sequence, the escape of a surrogate, or U+FFFD.
  @inline(never)
  private init(sequenceOf bytes: RawSpan, at index: Int) {
    let word = bytes.word(at: index, within: WordBounds(byteCount: bytes.byteCount))
    if let count = UTF8Sequence.count(in: word) {
      self.init(word, count, for: count)
    } else if word & 0xC0_E0FF == 0x80_A0ED {
      // ED, A0 to BF, 80 to BF.
      let second = UInt16(truncatingIfNeeded: word &>> 8 & 0x3F)
      let third = UInt16(truncatingIfNeeded: word &>> 16 & 0x3F)
      self.init(unicodeEscape: 0xD000 | second &<< 6 | third, for: 3)
    } else {
      // U+FFFD is EF BF BD.
      self.init(0xBDBFEF, 3, for: 1)
    }
  }
}

extension RawSpan {
  /// Returns the mask of the special bytes from `index` to the end, which must be fewer than 64 bytes away.
  ///
  /// - Precondition: the span has sixteen bytes or more.
  @inline(__always)
  fileprivate func specialAtEnd(
    from index: Int, within bounds: WordBounds, isUTF8: Bool
  ) -> UInt64 {
    // Sixteen bytes at a time from `index` on; the last sixteen may overlap those before.
    var special: UInt64 = 0
    var start = index
    while true {
      start = Swift.min(start, byteCount &- 16)
      guard let vector = vector(at: start, within: bounds) else {
        preconditionFailure("the string must have at least 16 bytes")
      }
      let escaped = vector.escapedInString
      let bits = UInt64((isUTF8 ? escaped : escaped | vector).movemask)
      // What lies before `index` is shifted out.
      special |= bits << (start &- index)
      start &+= 16
      if start >= byteCount { return special }
    }
  }
}
