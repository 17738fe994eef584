import Driving
import Platform

// A run's options as a command line.

extension Options {
  /// The command that repeats a run with these options, quoted for a shell.
  ///
  /// It names every option that differs from its default, and parses back to the same options.
  var command: String {
    (["stress"] + words).map(ShellWord.quoted).joined(separator: " ")
  }

  /// The words of that command, without the program's own name.
  var words: [String] {
    let words = Self.table.words(for: self)
    return programArguments.isEmpty ? words : words + ["--"] + programArguments
  }
}

/// A word as it is written for a shell.
enum ShellWord {
  /// The word, quoted if a shell would otherwise interpret it.
  ///
  /// Control characters and invisible characters are written as escapes in `$'…'` (POSIX.1-2024 § Shell,
  /// 2.2.4).
  static func quoted(_ word: String) -> String {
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
