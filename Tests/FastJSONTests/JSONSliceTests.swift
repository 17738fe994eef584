import FastJSON
import Testing

@Suite struct JSONSliceTests {
  let memory = GuardedMemory()

  @Test func aSliceExtractsItsBytes() {
    let text = Array("[12,345]".utf8)
    let slice = JSONSlice(start: 4, end: 7)
    #expect(slice.count == 3)
    let bytes = text.span.bytes.extracting(slice).withUnsafeBytes { Array($0) }
    #expect(bytes == Array("345".utf8))
    #expect(JSONSlice(start: 8, end: 8).count == 0)
  }

  @Test func aSliceOutOfBoundsTraps() async {
    await #expect(processExitsWith: .failure) {
      let text: [UInt8] = [0x31]
      _ = text.span.bytes.extracting(JSONSlice(start: 0, end: 2)).byteCount
    }
  }

  /// Ranges that no scanner of this document would return, such as those of another document.
  static let foreign: [(Int, Int)] = [
    (5, 9), (8, 9), (9, 9), (0, 9), (-1, 3), (-8, 0), (3, 1), (.min, 3), (3, .max), (.max, .max),
    (.min, .max), (.max, .min),
  ]

  /// A string of another document matches nothing, and no read is out of bounds.
  @Test(arguments: foreign)
  func aSliceOfAnotherDocumentMatchesNothing(start: Int, end: Int) {
    memory.withTextAtEnd(Array("01234567".utf8)) { bytes in
      let scanner = JSONScanner(bytes)
      let string = JSONString(slice: JSONSlice(start: start, end: end), hasEscapes: false)
      let matches = scanner.matches(string, "abcd") || scanner.matches(string, "4567 ")
      #expect(!matches)
      _ = scanner.leadingWord(of: string.slice)
    }
  }

  @Test(arguments: [
    (5, 9, true), (3, 1, true), (Int.min, Int.max, true),
    (5, 9, false), (-1, 3, false), (Int.max, Int.min, false),
  ])
  func decodingASliceOfAnotherDocumentTraps(start: Int, end: Int, hasEscapes: Bool) async {
    await #expect(processExitsWith: .failure) { [start, end, hasEscapes] in
      let text = Array("01234567".utf8)
      let string = JSONString(slice: JSONSlice(start: start, end: end), hasEscapes: hasEscapes)
      var output: [UInt8] = []
      JSONScanner(text.span.bytes).decode(string, into: &output)
    }
  }

  /// Decoding a string that is truncated within an escape must not read or write out of bounds.
  ///
  /// Its result is unspecified, and it may trap.
  @Test func aStringTruncatedInAnEscapeStaysWithinItsBounds() {
    let text = Array(String(repeating: #"ab\u00e9\n\ud83d\ude00"#, count: 6).utf8)
    for count in 0...text.count {
      // Some truncations trap. Those that end with a backslash do not.
      let cut = Array(text.prefix(count))
      guard cut.last == 0x5C else { continue }
      memory.withTextAtEnd(cut) { bytes in
        let scanner = JSONScanner(bytes)
        var output: [UInt8] = []
        let slice = JSONSlice(start: 0, end: count)
        scanner.decode(JSONString(slice: slice, hasEscapes: true), into: &output)
        #expect(output.count <= count)
      }
    }
  }

  /// Reads every prefix of each value, alone and in an array, next to a guard page.
  @Test func shortDocumentsAreReadWithinTheirBounds() {
    let pieces = [
      "-0", "1e400", "1E-400", "9223372036854775807", "-9223372036854775808", "12345678",
      "1234567.12345678", #""\ud800""#, #""\udc00\ud800""#, "\"\u{0}\"", "\"aé\"", "true", "nul",
      "[[]]",
      "[", "{", #"{"":0}"#, #"{"a":1,"a":2}"#, "", " ", "\"", #""\"#, "-", "1.", "1e", "1e+",
    ]
    for piece in pieces {
      let bytes = Array(piece.utf8)
      for count in 0...bytes.count {
        memory.expectAgreement(on: Array(bytes.prefix(count)))
        memory.expectAgreement(on: [0x5B] + bytes.prefix(count) + [0x5D])
      }
    }
    for overlong: [UInt8] in [
      [0xC0, 0x80], [0xE0, 0x80, 0x80], [0xF0, 0x80, 0x80, 0x80], [0xC1, 0xBF],
    ] {
      for count in 0...overlong.count {
        memory.expectAgreement(on: [0x22] + overlong.prefix(count) + [0x22])
      }
    }
  }
}
