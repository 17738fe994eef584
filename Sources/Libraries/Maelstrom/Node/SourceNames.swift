import FastJSON

/// A cache of sender names, which avoids creating a string for each message.
struct SourceNames {
  /// Names of up to eight bytes, indexed by their hash.
  private var names: [(word: UInt64, name: String)] = Array(repeating: (0, ""), count: 64)

  /// Returns the name that `string` locates in `text`.
  mutating func name(_ string: JSONString, in text: RawSpan) -> String {
    guard string.slice.count <= 8, !string.hasEscapes, string.slice.start + 8 <= text.byteCount
    else { return JSONScanner(text).text(of: string) }
    // A name contains no zero byte, so the word also determines its length.
    // SAFETY: eight bytes follow the start of the slice, which a parser has found in this text.
    let word: UInt64 =
      unsafe text.word(unchecked: string.slice.start) & ~(.max << (8 * string.slice.count))
    let slot: Int = Int(truncatingIfNeeded: (word &* 0x9E37_79B9_7F4A_7C15) >> 58)
    if names[slot].word != word { names[slot] = (word, JSONScanner(text).text(of: string)) }
    return names[slot].name
  }
}
