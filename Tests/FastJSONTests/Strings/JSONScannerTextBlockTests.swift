import FastJSON
import TestSupport
import Testing

/// Compares decoding in 64-byte blocks with the naive twin, which reads byte by byte.
///
/// Every kind of escape is placed at every position of a block and across block boundaries.
@Suite struct JSONScannerTextBlockTests {
  let memory = GuardedMemory()

  /// Decodes a string with the given contents at several distances from a guard page, and compares
  /// the result with the naive twin's.
  private func expectDecoding(of contents: [UInt8]) throws {
    let string = [0x22] + contents + [0x22]
    guard case .string(let expected) = try NaiveJSON.read(string).content else {
      Issue.record("\(contents) is no string")
      return
    }
    let repaired = Array(DocumentAgreement.text(expected).utf8)
    for more in [0, 1, 16, 70, 140] {
      let text = string + [UInt8](repeating: 0x5C, count: more)
      let decoded = try memory.withTextAtEnd(text) { bytes in
        var scanner = JSONScanner(bytes)
        var output: [UInt8] = [0x2A]
        let string = try scanner.string()
        scanner.decode(string, into: &output)
        #expect(Array(scanner.text(of: string).utf8) == repaired)
        return output
      }
      #expect(decoded == [0x2A] + expected, "\(String(decoding: contents, as: UTF8.self))")
      // UTF-8 validation looks back three bytes, so two bytes precede the quote.
      let inOnePass = try memory.withTextAtEnd([0x20, 0x20] + text) { bytes in
        var room = [UInt8](repeating: 0x2A, count: 2_000)
        var scanner = JSONScanner(bytes, from: 2)
        let decoded = try scanner.string(decodedIn: &room).array
        #expect(scanner.position == 2 + string.count)
        return decoded
      }
      #expect(inOnePass == expected, "\(String(decoding: contents, as: UTF8.self))")
    }
  }

  @Test(arguments: [
    #"\n"#, #"\\"#, #"\\n"#, #"\/\""#, #"\u0041"#, #"\u00e9"#, #"\u20AC\u20ac"#, #"\ud83d\ude00"#,
    #"\ud83d"#, #"\ud83d\n"#, #"\ud83d\\ude00"#, #"\ude00\u0000"#,
  ])
  func anEscapeIsDecodedAtEveryPositionOfABlock(escape: String) throws {
    for before in 0...80 {
      for after in [0, 1, 7, 17, 64] {
        let contents =
          String(repeating: "x", count: before) + escape + String(repeating: "y", count: after)
        try expectDecoding(of: Array(contents.utf8))
      }
    }
  }

  @Test func runsOfBackslashesAreDecodedAcrossBlockBoundaries() throws {
    for before in [0, 1, 2, 30, 61, 62, 63, 64, 65] {
      for pairs in 1...66 {
        for last in ["", "n", #"\n"#, #"\u005c"#] {
          let contents =
            String(repeating: "x", count: before) + String(repeating: #"\\"#, count: pairs) + last
          try expectDecoding(of: Array(contents.utf8))
        }
      }
    }
  }

  @Test func runsOfUnicodeEscapesAreDecodedAcrossBlockBoundaries() throws {
    for before in [0, 1, 2, 3, 4, 5, 58, 63] {
      for count in [1, 2, 9, 10, 11, 12, 21, 22, 30] {
        for escape in [#"\u3042"#, #"\u0430"#, #"\ud83d\ude00"#, #"\ud83d"#] {
          for last in ["", "u", "z", #"\n"#, #"\\u3042"#] {
            let run = String(repeating: escape, count: count)
            let contents = String(repeating: "x", count: before) + run + last + run
            try expectDecoding(of: Array(contents.utf8))
          }
        }
      }
    }
  }

  @Test func textOfEveryLengthBetweenTwoEscapesIsCopied() throws {
    for gap in 0...140 {
      for before in [0, 1, 15, 50] {
        let text = (0..<gap).map { UInt8(ascii: "a") + UInt8($0 % 26) }
        let escape = Array(#"\t"#.utf8)
        let contents = [UInt8](repeating: 0x2E, count: before) + escape + text + escape + text
        try expectDecoding(of: contents)
      }
    }
  }

  @Test func randomStringsDecodeAsInTheNaiveTwin() throws {
    var random = RandomText()
    for _ in 0..<1_000 {
      var contents: [UInt8] = []
      for _ in 0..<Int.random(in: 1...6, using: &random.generator) {
        contents += random.stringText().dropFirst().dropLast()
      }
      try expectDecoding(of: contents)
    }
  }
}
