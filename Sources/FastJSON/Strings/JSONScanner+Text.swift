// Decoding and comparing strings, RFC 8259 §7.

extension JSONScanner {
  /// Returns the first eight bytes of a slice as a little-endian word, padded with zeros.
  ///
  /// Short names and keys can be compared and hashed by this word in one operation.
  ///
  /// - Note: This method exists for `maelstrom-kafka` and is not part of the documented API.
  @inlinable
  @inline(__always)
  public func leadingWord(of slice: JSONSlice) -> UInt64 {
    bytes.word(at: slice.start, within: bounds) & Word.mask(slice.count)
  }

  /// Returns whether a string of this document equals `text` once its escapes are decoded.
  ///
  /// The comparison is by UTF-8 code units. A string without escapes is compared in place, eight bytes at a
  /// time; one with escapes is first decoded into a temporary array.
  @inlinable
  @inline(__always)
  public func matches(_ string: JSONString, _ text: StaticString) -> Bool {
    guard !string.hasEscapes else { return Self.matchesDecoded(bytes, string, text) }
    return string.slice.count == text.utf8CodeUnitCount && string.slice.start >= 0
      && bytes.matches(text, at: string.slice.start)
  }

  /// Decodes a string with escapes and compares it with a literal.
  ///
  /// It is static because passing the scanner would copy it for each comparison.
  @usableFromInline
  @inline(never)
  static func matchesDecoded(
    _ bytes: RawSpan, _ string: JSONString, _ text: StaticString
  ) -> Bool {
    matchesDecoded(bytes, string, utf8: text.utf8Span)
  }

  /// Decodes a string and compares it with UTF-8 bytes.
  @inline(never)
  static func matchesDecoded(
    _ bytes: RawSpan, _ string: JSONString, utf8 text: RawSpan
  ) -> Bool {
    var decoded: [UInt8] = []
    decode(string, of: bytes, into: &decoded)
    // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
    return unsafe decoded.span.bytes.isEqual(to: text)
  }

  /// Decodes a string of this document and appends its UTF-8 bytes to `output`.
  ///
  /// An unpaired surrogate escape is appended in its three-byte WTF-8 form (ED A0 80 … ED BF BF), so that
  /// different strings stay different. `JSONEmitter` writes these bytes as the escape again.
  ///
  /// - Complexity: O(n) in the bytes of the string.
  @inlinable
  public func decode(_ string: JSONString, into output: inout [UInt8]) {
    Self.decode(string, of: bytes, into: &output)
  }

  /// Decodes a string of `bytes` into `output`; it is static because passing the scanner would copy it.
  @usableFromInline
  static func decode(_ string: JSONString, of bytes: RawSpan, into output: inout [UInt8]) {
    JSONScanner(bytes).decode(string, into: &output, replacingLoneSurrogates: false)
  }

  /// Returns a string of this document as a `String`, with its escapes decoded.
  ///
  /// An unpaired surrogate escape becomes U+FFFD.
  ///
  /// - Complexity: O(n) in the bytes of the string; allocates if it has more than 15 bytes or any escapes.
  @inlinable
  public func text(of string: JSONString) -> String { Self.text(of: string, of: bytes) }

  @usableFromInline
  static func text(of string: JSONString, of bytes: RawSpan) -> String {
    guard string.hasEscapes else { return String(copying: bytes.extracting(string.slice)) }
    var decoded: [UInt8] = []
    JSONScanner(bytes).decode(string, into: &decoded, replacingLoneSurrogates: true)
    return String(decoding: decoded, as: UTF8.self)
  }

  /// Returns whether `text(of:)` would return the UTF-8 bytes of `other` for a validated string of `bytes`.
  ///
  /// It allocates nothing, and stops at the first difference, as a search among many names requires.
  package static func text(of string: JSONString, of bytes: RawSpan, equals other: RawSpan) -> Bool
  {
    let scanner: JSONScanner = JSONScanner(bytes)
    let otherBounds: WordBounds = WordBounds(byteCount: other.byteCount)
    let end: Int = string.slice.end
    var index: Int = string.slice.start
    var position: Int = 0
    while index < end {
      // Each step compares up to eight plain bytes, or one escape.
      var word: UInt64 = bytes.word(at: index, within: scanner.bounds)
      var count: Int = Swift.min(
        Word.firstSetLane(Word.equal(to: ASCII.backslash, in: word)), end &- index)
      if count > 0 {
        index &+= count
      } else if Word.beginsUnicodeEscape(word) {
        let escape: UnicodeEscape = scanner.unicodeEscape(
          word, at: index, before: end, replacingLoneSurrogates: true)
        (word, count) = (escape.word, escape.count)
        index &+= escape.readCount
      } else {
        (word, count) = (UInt64(EscapeLetter.byte(of: UInt8(truncatingIfNeeded: word &>> 8))), 1)
        index &+= 2
      }
      guard count <= other.byteCount &- position,
        (word ^ other.word(at: position, within: otherBounds)) & Word.mask(count) == 0
      else { return false }
      position &+= count
    }
    return position == other.byteCount
  }

  private func decode(
    _ string: JSONString, into output: inout [UInt8], replacingLoneSurrogates: Bool
  ) {
    let slice = string.slice
    precondition(
      slice.start >= 0 && slice.start <= slice.end && slice.end <= bytes.byteCount,
      "the string is not in this document")
    guard string.hasEscapes else {
      output.append(copying: bytes.extracting(slice))
      return
    }
    DecodeRun.append(to: &output, atMost: slice.count) { run in
      decode(slice, into: &run, replacingLoneSurrogates: replacingLoneSurrogates)
    }
  }

  /// Decodes the contents of a validated string.
  @inline(__always)
  func decode(_ slice: JSONSlice, into destination: inout DecodeRun, replacingLoneSurrogates: Bool)
  {
    // A local copy stays in registers. An `inout` value does not, since the written bytes might alias it.
    var run = destination
    var index = slice.start
    while index < slice.end, bytes.hasBlock(at: index, within: bounds) {
      // SAFETY: 64 bytes follow.
      let block = unsafe ByteBlock(bytes, unchecked: index)
      // In long prose, many blocks have no escape.
      if slice.end &- index >= ByteBlock.byteCount, !block.equal(to: ASCII.backslash).isAnySet {
        run.copy(block)
        index &+= ByteBlock.byteCount
        continue
      }
      index = decode(
        block, at: index, before: slice.end, into: &run,
        replacingLoneSurrogates: replacingLoneSurrogates)
    }
    while index < slice.end {
      let word = bytes.word(at: index, within: bounds)
      let mask = Word.equal(to: ASCII.backslash, in: word)
      let plain = Swift.min(Word.firstSetLane(mask), slice.end &- index)
      run.word(word, count: plain)
      index &+= plain
      guard mask != 0, index < slice.end else { continue }
      let byte = EscapeLetter.byte(of: bytes.byteOrZero(at: index &+ 1))
      if byte != 0 {
        run.word(UInt64(byte), count: 1)
        index &+= 2
      } else {
        index = decodeUnicodeEscapes(
          bytes.word(at: index, within: bounds), at: index, before: slice.end, into: &run,
          replacingLoneSurrogates: replacingLoneSurrogates)
      }
    }
    destination = run
  }
}

extension RawSpan {
  /// The first eight bytes as a little-endian word, padded with zeros.
  var leadingWord: UInt64 {
    byteCount < 8 ? shortWord : word(at: 0, within: WordBounds(byteCount: byteCount))
  }

  /// Whether both hold the same bytes.
  func isEqual(to other: RawSpan) -> Bool {
    guard byteCount == other.byteCount else { return false }
    let bounds = WordBounds(byteCount: byteCount)
    return stride(from: 0, to: byteCount, by: 8).allSatisfy {
      word(at: $0, within: bounds) == other.word(at: $0, within: bounds)
    }
  }
}
