/// A decoded `\u` escape or surrogate pair (RFC 8259 §7).
struct UnicodeEscape {
  /// The UTF-8 bytes as a little-endian word.
  let word: UInt64
  /// The number of UTF-8 bytes.
  let count: Int
  /// The number of input bytes consumed: 6, or 12 for a surrogate pair.
  let readCount: Int

  @inline(__always)
  init(_ scalar: UInt32, readCount: Int) {
    (word, count) = UTF8Sequence.bytes(of: scalar)
    self.readCount = readCount
  }

  /// Decodes the escape or surrogate pair at `position`; returns nil if its digits are not hexadecimal.
  ///
  /// - Parameter word: the input's word at `position`, which begins with a backslash and `u`.
  @inline(__always)
  init?(checking word: UInt64, at position: Int, of text: RawSpan, within bounds: WordBounds) {
    guard Word.areHexadecimal(word &>> 16) else { return nil }
    let unit = Word.hexadecimal(word &>> 16)
    if unit & 0xFC00 == 0xD800 {
      let second = text.word(at: position &+ 6, within: bounds)
      let low = Word.hexadecimal(second &>> 16)
      if Word.beginsUnicodeEscape(second), Word.areHexadecimal(second &>> 16),
        low & 0xFC00 == 0xDC00
      {
        self.init(0x1_0000 &+ ((unit & 0x3FF) &<< 10 | low & 0x3FF), readCount: 12)
        return
      }
    }
    self.init(unit, readCount: 6)
  }
}

extension JSONScanner {
  /// Decodes a run of `\u` escapes, which is how ASCII-only writers spell words of other scripts.
  ///
  /// - Parameter word: the input's word at `index`.
  /// - Returns: the offset after the last one.
  @inline(__always)
  func decodeUnicodeEscapes(
    _ word: UInt64, at index: Int, before end: Int, into run: inout DecodeRun,
    replacingLoneSurrogates: Bool
  ) -> Int {
    var word = word
    var index = index
    repeat {
      let escape = unicodeEscape(
        word, at: index, before: end, replacingLoneSurrogates: replacingLoneSurrogates)
      run.word(escape.word, count: escape.count)
      index &+= escape.readCount
      word = bytes.word(at: index, within: bounds)
    } while Word.beginsUnicodeEscape(word) && index < end
    return index
  }

  /// Decodes the `\u` escape or surrogate pair at `index`.
  ///
  /// - Parameter word: the input's word at `index`.
  @inline(__always)
  func unicodeEscape(
    _ word: UInt64, at index: Int, before end: Int, replacingLoneSurrogates: Bool
  ) -> UnicodeEscape {
    let unit = Word.hexadecimal(word &>> 16)
    guard unit & 0xF800 != 0xD800 else {
      return surrogateEscape(
        unit, at: index, before: end, replacingLoneSurrogates: replacingLoneSurrogates)
    }
    return UnicodeEscape(unit, readCount: 6)
  }

  /// Decodes a surrogate escape, combining a high surrogate with a low one that follows it.
  @inline(never)
  private func surrogateEscape(
    _ unit: UInt32, at index: Int, before end: Int, replacingLoneSurrogates: Bool
  ) -> UnicodeEscape {
    if unit & 0xFC00 == 0xD800, index &+ 12 <= end {
      let word = bytes.word(at: index &+ 6, within: bounds)
      let low = Word.hexadecimal(word &>> 16)
      if Word.beginsUnicodeEscape(word), low & 0xFC00 == 0xDC00 {
        return UnicodeEscape(
          0x1_0000 &+ ((unit & 0x3FF) &<< 10 | low & 0x3FF), readCount: 12)
      }
    }
    return UnicodeEscape(replacingLoneSurrogates ? 0xFFFD : unit, readCount: 6)
  }
}

extension Word {
  /// Whether the lowest two bytes are a backslash and `u`.
  @inline(__always)
  static func beginsUnicodeEscape(_ word: UInt64) -> Bool {
    UInt16(truncatingIfNeeded: word) == UInt16(ASCII.backslash) | UInt16(ASCII.u) &<< 8
  }

  /// Returns the value of the lowest four bytes, which must be hexadecimal digits of either case.
  ///
  /// A letter's low nibble is 9 less than its value, and bit 6 distinguishes letters from digits.
  ///
  ///     digits           4  b  7  f
  ///     values          04 0b 07 0f
  ///     joined to pairs 4b    7f
  @inline(__always)
  static func hexadecimal(_ word: UInt64) -> UInt32 {
    let digits = UInt32(truncatingIfNeeded: word)
    let values = (digits & 0x0F0F_0F0F) &+ ((digits &>> 6) & 0x0101_0101) &* 9
    // The first digit is in the lowest byte.
    let pairs = values &<< 4 | values &>> 8
    return (pairs & 0xFF) &<< 8 | (pairs &>> 16) & 0xFF
  }
}
