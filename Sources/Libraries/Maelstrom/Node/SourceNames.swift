import FastJSON

/// A cache of senders' names, which saves making a string for each message.
struct SourceNames {
  /// Names of up to eight bytes, indexed by their hash.
  private var names: [(word: UInt64, name: String)] = Array(repeating: (0, ""), count: 64)

  /// The name that stands in a text.
  mutating func name(_ string: JSONString, in text: RawSpan) -> String {
    let scanner = JSONScanner(text)
    guard string.slice.count <= 8, !string.hasEscapes else { return scanner.text(of: string) }
    // No byte of a name is zero, so the word says where it ends, too.
    let word = scanner.leadingWord(of: string.slice)
    let place = Int(truncatingIfNeeded: (word &* 0x9E37_79B9_7F4A_7C15) >> 58)
    if names[place].word != word { names[place] = (word, scanner.text(of: string)) }
    return names[place].name
  }
}
