import FastJSON

/// A cache of senders' names, which saves making a string for each message.
struct SourceNames {
  /// Names of up to eight bytes, indexed by their hash.
  private var names: [(word: UInt64, name: String)] = Array(repeating: (0, ""), count: 64)

  /// The name that stands in a text.
  mutating func name(_ string: JSONString, in text: RawSpan) -> String {
    guard string.slice.count <= 8, !string.hasEscapes, string.slice.start + 8 <= text.byteCount
    else { return JSONScanner(text).text(of: string) }
    // No byte of a name is zero, so the word also gives its length.
    // SAFETY: eight bytes follow the start of the slice, which a parser has found in this text.
    let word: UInt64 =
      unsafe text.word(unchecked: string.slice.start) & ~(.max << (8 * string.slice.count))
    let slot: Int = Int(truncatingIfNeeded: (word &* 0x9E37_79B9_7F4A_7C15) >> 58)
    if names[slot].word != word { names[slot] = (word, JSONScanner(text).text(of: string)) }
    return names[slot].name
  }
}
