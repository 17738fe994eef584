import MKLibc

/// Measures the display width of text, so that carets line up with what they mark.
///
/// East Asian characters and emoji take two columns, combining marks none, and all others one. The standard
/// library does not provide character widths (Unicode Standard Annex #11), so the blocks that are entirely
/// wide are listed here; terminals disagree about the rest.
package enum TerminalColumns {
  private static let wide: [ClosedRange<UInt32>] = [
    0x1100...0x115F,  // Hangul Jamo
    0x2E80...0x303E,  // CJK radicals and punctuation
    0x3041...0xA4CF,  // Kana, CJK ideographs, Yi
    0xAC00...0xD7A3,  // Hangul syllables
    0xF900...0xFAFF,  // CJK compatibility ideographs
    0xFE30...0xFE6F,  // CJK compatibility forms
    0xFF00...0xFF60,  // fullwidth forms
    0xFFE0...0xFFE6,
    0x1F300...0x1F64F,  // pictographs, emoticons
    0x1F900...0x1F9FF,
    0x20000...0x3FFFD,  // CJK extensions
  ]

  package static func count(of scalars: some Sequence<Unicode.Scalar>) -> Int {
    scalars.reduce(0) { $0 + count(of: $1) }
  }

  private static func count(of scalar: Unicode.Scalar) -> Int {
    if scalar.isASCII { return 1 }
    switch scalar.properties.generalCategory {
    case .nonspacingMark, .enclosingMark, .format: return 0
    default: break
    }
    let isWide = scalar.properties.isEmojiPresentation || wide.contains { $0 ~= scalar.value }
    return isWide ? 2 : 1
  }
}

extension TerminalColumns {
  /// The default line width: one less than the usual 80, because some terminals wrap as soon as the last
  /// column is filled.
  package static let defaultWidth = 79
  /// The narrowest and the widest layout.
  private static let range = 40...100

  /// The width for sentences that are written to `descriptor`.
  package static func available(on descriptor: Int32) -> Int {
    sentence(within: ofTerminal(descriptor))
  }

  /// The width for sentences on a terminal of this width; `nil` means no terminal.
  package static func sentence(within columnCount: Int?) -> Int {
    columnCount.map { min(max($0, range.lowerBound), range.upperBound) } ?? defaultWidth
  }

  /// The maximum line width of the terminal that is open as `descriptor`; `nil` if it is not a terminal.
  package static func ofTerminal(_ descriptor: Int32) -> Int? {
    var size = winsize()
    // SAFETY: the request writes one `winsize`, which stays alive during the call.
    guard isatty(descriptor) == 1, unsafe ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0,
      size.ws_col > 0
    else { return nil }
    return max(Int(size.ws_col) - 1, range.lowerBound)
  }

  /// Truncates `text` to `columnCount` columns, ending with `…` if anything is omitted.
  package static func truncated(_ text: String, to columnCount: Int) -> String {
    guard count(of: text.unicodeScalars) > columnCount else { return text }
    var prefix = ""
    for character in text {
      guard count(of: (prefix + String(character)).unicodeScalars) < columnCount else { break }
      prefix.append(character)
    }
    return prefix + "…"
  }

  /// Wraps a sentence at spaces, after `head`; continuation lines are indented.
  ///
  /// A word that is longer than a line is not broken.
  package static func wrapped(
    _ sentence: String, head: String, indent: Int, columnCount: Int = defaultWidth
  ) -> String {
    var text = head + String(repeating: " ", count: max(0, indent - count(of: head.unicodeScalars)))
    var column = indent
    for word in sentence.split(separator: " ") {
      let width = count(of: word.unicodeScalars)
      let isFirst = column == indent
      if !isFirst, column + 1 + width > columnCount {
        text += "\n" + String(repeating: " ", count: indent) + word
        column = indent + width
      } else {
        text += (isFirst ? "" : " ") + word
        column += width + (isFirst ? 0 : 1)
      }
    }
    return text
  }
}
