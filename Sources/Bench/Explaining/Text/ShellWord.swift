import MKPlatform

/// A word as it is written for a shell.
package enum ShellWord {
  /// The words as a command line.
  package static func command(_ words: [String]) -> String {
    words.map(quoted).joined(separator: " ")
  }

  /// The word, quoted if a shell would otherwise interpret it.
  ///
  /// Control characters and invisible characters are written as escapes in `$'…'` (POSIX.1-2024 § Shell,
  /// 2.2.4).
  package static func quoted(_ word: String) -> String {
    if !word.isEmpty, word.unicodeScalars.allSatisfy(needsNoQuotes) { return word }
    guard word.unicodeScalars.contains(where: PrintableText.isEscaped) else {
      return "'" + word.replacing("'", with: #"'\''"#) + "'"
    }
    var quoted = "$'"
    for scalar in word.unicodeScalars {
      switch scalar {
      case "'", "\\": quoted += "\\" + String(scalar)
      case _ where PrintableText.isEscaped(scalar):
        for byte in String(scalar).utf8 {
          let digits = String(byte, radix: 8)
          quoted += "\\" + String(repeating: "0", count: 3 - digits.count) + digits
        }
      default: quoted.unicodeScalars.append(scalar)
      }
    }
    return quoted + "'"
  }

  private static func needsNoQuotes(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar {
    case "a"..."z", "A"..."Z", "0"..."9", "-", "_", ".", "/", ",", ":", "+", "@", "%", "=": true
    default: false
    }
  }
}
