// Names in snake case and in camel case, by Foundation's rules, which differ in the two directions:
// `myURLProperty` is written `my_url_property`, and that is read as `myUrlProperty`.

import FastJSON

/// The conversion of names between `snake_case` and `camelCase`.
enum SnakeCase {
  /// The fast path of `camel`, for lower-case ASCII letters and digits with underscores between them.
  ///
  /// - Returns: false for any other name; a part of it may have been appended then.
  @inline(__always)
  static func appendCamel(_ name: RawSpan, to output: inout UniqueBuffer<UInt8>) -> Bool {
    // What is subtracted from the next letter, and from a letter after a digit, to capitalize it.
    var shift: UInt8 = 0
    var shiftAfterDigit: UInt8 = 0
    for position in 0..<name.byteCount {
      let byte: UInt8 = name.byte(at: position)
      if byte.isLowerCaseLetter {
        output.append(byte &- shift)
        shift = 0
      } else if byte == UInt8(ascii: "_"), position > 0, position < name.byteCount &- 1 {
        (shift, shiftAfterDigit) = (0x20, 0x20)
      } else if byte.isDigit {
        output.append(byte)
        shift = shiftAfterDigit
      } else {
        return false
      }
    }
    return true
  }

  /// The fast path of `snake`, for ASCII names that begin in lower case and in which a lower-case letter
  /// follows each capital.
  ///
  /// - Returns: nil for any other name.
  static func asciiSnake(_ name: String) -> String? {
    name.withBytes { bytes in
      var capitalCount: Int = 0
      for position in 0..<bytes.byteCount {
        let byte: UInt8 = bytes.byte(at: position)
        if byte.isLowerCaseLetter || byte.isDigit || byte == UInt8(ascii: "_") { continue }
        guard byte.isUpperCaseLetter, position > 0, position < bytes.byteCount &- 1,
          bytes.byte(at: position &+ 1).isLowerCaseLetter
        else { return nil }
        capitalCount &+= 1
      }
      guard capitalCount > 0 else { return name }
      // SAFETY: each capital adds one byte, so exactly the reserved bytes are written.
      return unsafe String(unsafeUninitializedCapacity: bytes.byteCount + capitalCount) { output in
        var count: Int = 0
        for position in 0..<bytes.byteCount {
          var byte: UInt8 = bytes.byte(at: position)
          if byte.isUpperCaseLetter {
            unsafe output[count] = UInt8(ascii: "_")
            count &+= 1
            byte |= 0x20
          }
          unsafe output[count] = byte
          count &+= 1
        }
        return count
      }
    }
  }

  /// Converts `oneTwoThree` to `one_two_three`.
  ///
  /// A word begins at an uppercase letter. In a run of them, another begins at the last one if a lowercase
  /// letter follows: `myURLProperty` becomes `my_url_property`. The result is lowercased.
  static func snake(_ name: String) -> String {
    guard !name.isEmpty else { return name }
    var words: [Range<String.Index>] = []
    var wordStart = name.startIndex
    var rest = name.index(after: wordStart)..<name.endIndex
    while let upper = name.unicodeScalars[rest].firstIndex(where: \.isUpperCaseLetter) {
      words.append(wordStart..<upper)
      rest = upper..<rest.upperBound
      guard let lower = name.unicodeScalars[rest].firstIndex(where: \.isLowerCaseLetter) else {
        wordStart = upper
        break
      }
      if lower == name.index(after: upper) {
        wordStart = upper
      } else {
        // The last of several uppercase letters begins the next word.
        let last = name.index(before: lower)
        words.append(upper..<last)
        wordStart = last
      }
      rest = name.unicodeScalars.index(after: lower)..<rest.upperBound
    }
    words.append(wordStart..<rest.upperBound)
    return words.map { name[$0].lowercased() }.joined(separator: "_")
  }

  /// Converts `one_two_three` to `oneTwoThree`.
  ///
  /// Leading and trailing underscores are preserved. The first word is lowercased and the others are
  /// capitalized; a name of one word is unchanged.
  static func camel(_ name: String) -> String {
    guard let first = name.firstIndex(where: { $0 != "_" }),
      let last = name.lastIndex(where: { $0 != "_" })
    else { return name }
    let words = name[first...last].split(separator: "_")
    guard words.count > 1 else { return name }
    var camel = String(name[..<first])
    camel += words[0].lowercased()
    for word in words[1...] { camel += capitalized(word) }
    camel += name[name.index(after: last)...]
    return camel
  }

  /// A word with its first letter in title case and those after it in lower case.
  ///
  /// After a character that is neither a cased letter nor case-ignorable, such as a digit, the next letter is
  /// capitalized again.
  private static func capitalized(_ word: Substring) -> String {
    var result = ""
    result.reserveCapacity(word.utf8.count)
    var isAfterLetter = false
    for scalar in word.unicodeScalars {
      if scalar.isUpperCaseLetter {
        result += isAfterLetter ? scalar.properties.lowercaseMapping : String(scalar)
        isAfterLetter = true
      } else if scalar.isLowerCaseLetter {
        result += isAfterLetter ? String(scalar) : scalar.properties.titlecaseMapping
        isAfterLetter = true
      } else {
        result.unicodeScalars.append(scalar)
        if !scalar.isCaseIgnorable { isAfterLetter = false }
      }
    }
    return result
  }
}

extension UInt8 {
  fileprivate var isLowerCaseLetter: Bool { self &- UInt8(ascii: "a") < 26 }
  fileprivate var isUpperCaseLetter: Bool { self &- UInt8(ascii: "A") < 26 }
  fileprivate var isDigit: Bool { self &- UInt8(ascii: "0") < 10 }
}

extension Unicode.Scalar {
  /// Whether this is a letter in upper or title case.
  fileprivate var isUpperCaseLetter: Bool {
    if isASCII { return ("A"..."Z").contains(self) }
    let category = properties.generalCategory
    return category == .uppercaseLetter || category == .titlecaseLetter
  }

  /// Whether this is a letter in lower case.
  fileprivate var isLowerCaseLetter: Bool {
    if isASCII { return ("a"..."z").contains(self) }
    return properties.generalCategory == .lowercaseLetter
  }

  /// Whether this scalar is case-ignorable: a mark, a modifier, a format character or an apostrophe.
  ///
  /// This is Unicode's *Case_Ignorable* without the punctuation (`.`, `:`, `·` …) that Foundation omits.
  fileprivate var isCaseIgnorable: Bool {
    if isASCII { return ["'", "^", "`"].contains(self) }
    return switch properties.generalCategory {
    case .nonspacingMark, .enclosingMark, .format, .modifierLetter, .modifierSymbol: true
    default: self == "\u{2019}"
    }
  }
}
