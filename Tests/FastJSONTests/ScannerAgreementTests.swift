import FastJSON
import TestSupport
import Testing

/// Compares the scanner with its naive twin on inputs that are difficult for word and vector code.
///
/// Each document is read next to a guard page on either side, so the tests also detect
/// out-of-bounds reads. `EFFORT=10` tries every byte value at every position; the default run takes
/// a sample.
@Suite struct ScannerAgreementTests {
  let memory = GuardedMemory()

  func check(_ text: [UInt8], sourceLocation: SourceLocation = #_sourceLocation) {
    memory.expectAgreement(on: text, sourceLocation: sourceLocation)
  }

  // MARK: Random input

  @Test func agreeOnRandomAndMutatedDocuments() {
    var random = RandomText()
    for _ in 0..<Effort.rounds(100) {
      let document = random.document()
      check(document)
      for _ in 0..<4 { check(random.mutated(document)) }
    }
  }

  @Test func agreeOnRandomBytesInAString() {
    var generator = SeededGenerator()
    let bytes: [UInt8] = [
      0x1F, 0x7F, 0x80, 0x8F, 0x90, 0x9F, 0xA0, 0xBF, 0xC1, 0xC2, 0xE0, 0xE2, 0xED, 0xF0, 0xF1,
      0xF4,
    ]
    let alphabet = bytes + Array(#""\\\u00uDdFfa8 9n/"#.utf8)
    for _ in 0..<Effort.rounds(500) {
      let count = Int.random(in: 0...12, using: &generator)
      let padding = Int.random(in: 0...70, using: &generator)
      check(
        [0x22] + repeatElement(0x61, count: padding)
          + (0..<count).map { _ in generator.pick(alphabet) } + Array(#"bcdefghij""#.utf8))
    }
  }

  // MARK: Lengths around 8, 16, 32 and 64 bytes

  /// Valid and invalid sequences that end a run of plain bytes in a string.
  static let stringPieces: [[UInt8]] = {
    let texts = [
      #"\n"#, #"\\"#, #"\""#, #"\u00e9"#, #"\ud83d\ude00"#, #"\ud83d"#, #"\x"#, #"\u12"#, "é", "€",
      "😀",
    ]
    let bytes: [[UInt8]] = [
      [0x1F], [0x7F], [0x80], [0xC3], [0xE2, 0x82], [0xE0, 0x9F, 0xBF], [0xED, 0xA0, 0x80],
      [0xF0, 0x8F, 0xBF, 0xBF], [0xF0, 0x9F, 0x98], [0xF4, 0x90, 0x80, 0x80], [0xC0, 0x80], [0xFF],
      [0x00],
    ]
    return texts.map { Array($0.utf8) } + bytes
  }()

  @Test func agreeOnStringsOfEveryLength() {
    for count in 0...70 {
      let plain = [UInt8](repeating: 0x61, count: count)
      check([0x22] + plain + [0x22])
      check([0x22] + plain)
      for piece in Self.stringPieces {
        check([0x22] + plain + piece + [0x22])
        check([0x22] + plain + piece)
      }
    }
  }

  /// The scanner switches to 64-byte blocks after a few special characters in a string.
  ///
  /// With four of them, the piece is tested at every position of a block and across its end.
  @Test func agreeOnPiecesAtEveryPositionOfABlock() {
    let plain = [UInt8](repeating: 0x62, count: 130)
    for first in ["", "é", "éééé", "\\n\\n\\n\\n"] {
      for piece in Self.stringPieces {
        for count in stride(from: 0, through: 70, by: Effort.isExhaustive ? 1 : 3) {
          check([0x22] + first.utf8 + plain.prefix(count) + piece + plain + [0x22])
        }
      }
    }
  }

  @Test func agreeOnBackslashesOfEveryNumberAtEveryPosition() {
    for count in 0...12 {
      for position in 50...70 {
        let text =
          Array("\"éééé".utf8) + [UInt8](repeating: 0x61, count: position)
          + [UInt8](repeating: 0x5C, count: count)
        check(text + Array("n\"".utf8))
        check(text + Array("\"".utf8) + [UInt8](repeating: 0x61, count: 70) + [0x22])
      }
    }
  }

  @Test func agreeOnNumbersOfEveryLength() {
    for count in Array(1...70) + [1_000] {
      let digits = String(repeating: "7", count: count)
      for text in [
        digits, "-\(digits)", "0\(digits)", "0.\(digits)", "\(digits).\(digits)", "1e\(digits)",
        "1E-\(digits)", "\(digits).", "\(digits)e", "\(digits)e+", "\(digits)x", "\(digits):",
        "\(digits)/", "-\(digits).5e2", "[\(digits),\(digits)]",
      ] {
        check(Array(text.utf8))
      }
    }
  }

  @Test func agreeOnWhitespaceOfEveryLength() {
    for byte: UInt8 in [0x20, 0x09, 0x0A, 0x0D, 0x0B, 0x0C, 0x00, 0xA0] {
      for count in 0...70 {
        let space = [UInt8](repeating: byte, count: count)
        let spaces = [UInt8](repeating: 0x20, count: count)
        check(space + Array("1".utf8))
        check(Array("[]".utf8) + space)
        check(Array("{\"a\"".utf8) + space + Array(":".utf8) + space + Array("1}".utf8))
        check(Array("[1".utf8) + spaces + [byte] + spaces + Array("]".utf8))
      }
    }
  }

  @Test func agreeAtEveryAlignment() {
    let texts = Self.lines.filter { $0.count < 300 }
    for alignment in 0..<64 {
      for text in texts {
        let padded = [UInt8](repeating: 0x22, count: alignment) + text + [0x22, 0x7D]
        let bytes = padded.span.bytes
        let part = bytes.extracting(alignment..<alignment + text.count)
        #expect(ScannerAgreement.disagreement(on: part) == nil)
      }
    }
  }

  // MARK: Every truncation, every bad byte

  /// Typical messages, and documents that contain every kind of token.
  static let lines: [[UInt8]] = [
    #"{"id":5,"src":"c2","dest":"n0","body":{"key":"5","msg":1,"type":"send","msg_id":2}}"#,
    #"{"id":6,"src":"c10","dest":"n0","body":{"offsets":{"12":0,"6":70},"type":"poll","msg_id":2}}"#,
    #"{"key":"\u006b€","msg":{"tags":["a",{"c":[1,-2.5,-3E+7,null,true]}],"name":"Zo\u00eb"}}"#,
    "  [ true , false ,\n\tnull , -0.5e-3 , \"a\\\"é😀\\ud83d\\ude00\" , [ { } , [ ] ] ]\r\n",
    #"["a","\\\"\/\b\f\n\r\té€😀"]"#,
    kilobyteString,
  ].map { Array($0.utf8) }

  /// A string of about a kilobyte, full of escapes and non-ASCII characters.
  static let kilobyteString =
    "\"" + String(repeating: #"plain text, é€😀 \n\"\\ \u00e9\uD83D\uDE00 "#, count: 20) + "\""

  @Test func agreeOnEveryTruncation() {
    for line in Self.lines {
      for count in stride(
        from: 0, to: line.count, by: Effort.isExhaustive || line.count < 200 ? 1 : 7)
      {
        check(Array(line.prefix(count)))
      }
    }
  }

  @Test func agreeWithABadByteAtEveryPosition() {
    var generator = SeededGenerator()
    // One byte from each class that JSON or UTF-8 distinguishes.
    let bytes: [UInt8] = [0x00, 0x1F, 0x7F, 0x80, 0xBF, 0xC3, 0xE2, 0xF0, 0xFF]
    let kinds = bytes + Array("\" \\/09-+.eEtfnu{}[],:\nAb".utf8)
    for line in Self.lines {
      for index in line.indices {
        let values: [UInt8]
        if Effort.isExhaustive {
          values = Array(0...255)
        } else if line.count < 200 {
          values =
            (0..<3).map { _ in generator.pick(kinds) } + [.random(in: 0...255, using: &generator)]
        } else {
          values = [generator.pick(kinds)]
        }
        for value in values {
          var text = line
          text[index] = value
          check(text)
        }
      }
    }
  }

  @Test func agreeOnEveryByteWhereAValueANameOrACommaIsExpected() {
    let frames = [
      ("", ""), ("[", "]"), ("[1", "]"), ("[1,", "]"), ("{", "}"), (#"{"a""#, "}"),
      (#"{"a":"#, "}"), (#"{"a":1"#, "}"), (#"{"a":1,"#, "}"), ("\"", "\""), (#""\"#, "\""),
      (#""\u"#, "000\""),
      (#""\u000"#, "\""), ("-", ""), ("0", ""), ("1.", ""), ("1e", "1"), ("tru", ""), ("nul", ""),
      ("fals", ""), ("t", "ue"), (" ", " "),
    ]
    for (before, after) in frames {
      for byte in UInt8.min...UInt8.max {
        check(Array(before.utf8) + [byte] + Array(after.utf8))
      }
    }
  }

  @Test func agreeOnEveryPairOfBytesThatBeginsASequence() {
    // The second bytes at the boundaries of the valid ranges, and some in between.
    let edges: [UInt8] = [
      0x00, 0x1F, 0x20, 0x22, 0x41, 0x5C, 0x7F, 0x80, 0x8F, 0x90, 0x9F, 0xA0, 0xBF, 0xC0, 0xE0,
      0xFF,
    ]
    let seconds = Effort.isExhaustive ? Array(UInt8.min...UInt8.max) : edges
    for first in UInt8(0xC0)...0xFF {
      for second in seconds {
        let sequence = [0x22, first, second] + repeatElement(0x80, count: 2)
        check(sequence + [0x22])
        check(sequence.dropLast() + [0x22])
        check(sequence.dropLast(2) + [0x22])
      }
    }
  }

  /// Covers UTF-8 sequences inside a 64-byte block, with second bytes at the boundaries of the
  /// valid ranges.
  @Test func agreeOnEveryFirstByteOfASequenceWithinABlock() {
    let before = Array("\"éééé".utf8)
    let tail = [UInt8](repeating: 0x61, count: 75) + [0x22]
    let seconds: [UInt8] = [0x00, 0x22, 0x7F, 0x80, 0x8F, 0x90, 0x9F, 0xA0, 0xBF, 0xC0, 0xFF]
    for first in UInt8(0x80)...0xFF {
      for second in seconds {
        for rest in 0...2 {
          check(before + [first, second] + repeatElement(0x80, count: rest) + tail)
        }
      }
    }
  }

  // MARK: Depth

  /// The depths lie around the limit, and around those at which the container stack needs another
  /// word.
  @Test(arguments: [1, 62, 63, 64, 65, 66, 127, 128, 129, 1022, 1023, 1024, 1025, 1026])
  func agreeOnDeeplyNestedDocuments(depth: Int) {
    for (open, close, levels) in [
      ("[", "]", depth), (#"{"a":"#, "}", depth), (#"[1,{"b":"#, "},2]", depth / 2),
    ] {
      let opening = String(repeating: open, count: levels)
      let closing = String(repeating: close, count: levels)
      let whole = opening + "1" + closing
      for text in [whole, "[\(whole)]", "\(opening)[]\(closing)", opening, "\(whole.dropLast())"] {
        check(Array(text.utf8))
      }
    }
  }
}
