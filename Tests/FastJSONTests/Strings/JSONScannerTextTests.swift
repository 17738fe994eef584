import FastJSON
import Testing

/// Decoding and comparing strings, and converting them to `String`.
@Suite struct JSONScannerTextTests {
  /// A string's text between quotes, and the bytes that it stands for.
  static let decodings: [(escaped: String, bytes: [UInt8])] = [
    ("", []),
    ("abc", [0x61, 0x62, 0x63]),
    (#"\"\\\/\b\f\n\r\t"#, [0x22, 0x5C, 0x2F, 0x08, 0x0C, 0x0A, 0x0D, 0x09]),
    (#"\u0000"#, [0x00]),
    (#"\u007f\u0080"#, [0x7F, 0xC2, 0x80]),
    (#"\u07ff\u0800"#, [0xDF, 0xBF, 0xE0, 0xA0, 0x80]),
    (#"\u20AC\u20ac"#, [0xE2, 0x82, 0xAC, 0xE2, 0x82, 0xAC]),
    (#"\ud7ff\ue000\uffff"#, [0xED, 0x9F, 0xBF, 0xEE, 0x80, 0x80, 0xEF, 0xBF, 0xBF]),
    (#"\ud83d\ude00"#, [0xF0, 0x9F, 0x98, 0x80]),
    (#"\uD800\uDC00"#, [0xF0, 0x90, 0x80, 0x80]),
    (#"\uDBFF\uDFFF"#, [0xF4, 0x8F, 0xBF, 0xBF]),
    ("é€😀", Array("é€😀".utf8)),
    // An unpaired surrogate is encoded in three bytes.
    (#"\ud800"#, [0xED, 0xA0, 0x80]),
    (#"\udbff"#, [0xED, 0xAF, 0xBF]),
    (#"\udc00"#, [0xED, 0xB0, 0x80]),
    (#"\udfff"#, [0xED, 0xBF, 0xBF]),
    (#"\ude00\ud83d"#, [0xED, 0xB8, 0x80, 0xED, 0xA0, 0xBD]),
    (#"\ud83d\ud83d\ude00"#, [0xED, 0xA0, 0xBD, 0xF0, 0x9F, 0x98, 0x80]),
    (#"\ud83dx\ude00"#, [0xED, 0xA0, 0xBD, 0x78, 0xED, 0xB8, 0x80]),
    (#"\ud83d\\ude00"#, [0xED, 0xA0, 0xBD, 0x5C] + Array("ude00".utf8)),
    (#"\ud83d\ue000"#, [0xED, 0xA0, 0xBD, 0xEE, 0x80, 0x80]),
    (#"\ud83d\n"#, [0xED, 0xA0, 0xBD, 0x0A]),
  ]

  @Test(arguments: decodings)
  func decodingGivesTheBytes(escaped: String, bytes: [UInt8]) {
    let result = reading("\"\(escaped)\"") { scanner throws(JSONError) in
      // Decoding appends to the existing output.
      var output: [UInt8] = [0x2A]
      let string = try scanner.string()
      scanner.decode(string, into: &output)
      #expect(scanner.text(of: string) == DocumentAgreement.text(bytes))
      return output
    }
    #expect(result == .success([0x2A] + bytes))
  }

  private func decoded(_ contents: String, _ literal: StaticString) -> Bool {
    reading("\"\(contents)\"") { scanner throws(JSONError) in
      scanner.matches(try scanner.string(), literal)
    } == .success(true)
  }

  @Test func matchesComparesTheDecodedString() {
    let equal = [
      "committed", #"\u0063ommitted"#, #"committe\u0064"#,
      #"\u0063\u006F\u006d\u006D\u0069\u0074\u0074\u0065\u0064"#,
    ]
    let others = [
      "", "c", "committe", "committee", "committed1", "Committed", "committeD", #"committed\u0000"#,
      #"\u0063ommittee"#, #"\u0063ommitte"#, #"\u0063"#, #"\u0063ommitted1"#, #"committ\n"#,
    ]
    #expect((equal + others).filter { decoded($0, "committed") } == equal)
  }

  @Test func matchesAcceptsLiteralsOfLengthsAroundTheWordSize() {
    let literals: [StaticString] = [
      "", "a", "abcdefg", "abcdefgh", "abcdefghi", "abcdefghijklmno", "abcdefghijklmnop",
      "abcdefghijklmnopq", "é", "abcdef😀", "a\"b\\c\n",
    ]
    for literal in literals {
      let contents = literal.description
      let escaped = emittedText { $0.string(contents) }.dropFirst().dropLast()
      let hexadecimal = contents.utf16.map {
        "\\u" + String(repeating: "0", count: 4 - String($0, radix: 16).count)
          + String($0, radix: 16)
      }.joined()
      #expect(decoded(String(escaped), literal))
      #expect(decoded(hexadecimal, literal))
      #expect(!decoded(String(escaped) + "x", literal))
      #expect(!decoded("x" + String(escaped), literal))
      #expect(!decoded(contents.isEmpty ? "z" : String(escaped.dropLast()) + "~", literal))
    }
  }
}
