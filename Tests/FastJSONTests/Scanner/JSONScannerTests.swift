import FastJSON
import Testing

/// The walk: what each method reads, what it refuses, and where it stands afterwards.
@Suite struct JSONScannerTests {
  @Test func eachMethodRefusesOtherKindsAtTheirFirstByte() {
    let values = [
      ("{}", JSONError.Kind.expectedObject), ("[]", .expectedArray), (#""s""#, .expectedString),
      ("17", .expectedNumber), ("true", .expectedBoolean), ("null", .expectedNull),
    ]
    for method in ReadMethod.allCases {
      for (text, own) in values where own != method.expected {
        let result = reading("  " + text, method.read)
        #expect(result.summary == "\(method.expected)@2", "\(method) of \(text)")
      }
      for text in ["", "   "] {
        #expect(reading(text, method.read).summary == "unexpectedEnd@\(text.utf8.count)")
      }
    }
  }

  @Test(arguments: [
    ("tru", "unexpectedEnd@3"), ("trux", "expectedBoolean@3"), ("fals", "unexpectedEnd@4"),
    ("fa1se", "expectedBoolean@2"), ("true", "true"), ("false", "false"),
    ("t\u{0}ue", "expectedBoolean@1"),
  ])
  func booleansAreReadToTheLastLetter(text: String, outcome: String) {
    let result = reading(text) { scanner throws(JSONError) in "\(try scanner.boolean())" }
    #expect(result.summary == outcome)
  }

  @Test(arguments: [
    ("null", "4"), ("nul", "unexpectedEnd@3"), ("nuIl", "expectedNull@2"), ("n", "unexpectedEnd@1"),
  ])
  func nullIsReadToTheLastLetter(text: String, outcome: String) {
    let result = reading(text) { scanner throws(JSONError) in
      try scanner.null()
      return "\(scanner.position)"
    }
    #expect(result.summary == outcome)
  }

  @Test func aScannerMayBeginInTheMiddle() throws {
    let text = Array(#"{"a":[1,2]}"#.utf8)
    var scanner = JSONScanner(text.span.bytes, from: 5)
    let slice = try scanner.value()
    #expect(slice == JSONSlice(start: 5, end: 10))
    #expect(scanner.position == 10)
    var last = JSONScanner(text.span.bytes, from: text.count)
    var refusal: JSONError?
    do { try last.skipValue() } catch { refusal = error }
    #expect(refusal == JSONError(.unexpectedEnd, at: text.count))
  }

  @Test func aStartOutsideOfTheTextIsAMistakeOfTheCaller() async {
    await #expect(processExitsWith: .failure) {
      let text: [UInt8] = [0x31]
      _ = JSONScanner(text.span.bytes, from: 2)
    }
    await #expect(processExitsWith: .failure) {
      let text: [UInt8] = [0x31]
      _ = JSONScanner(text.span.bytes, from: -1)
    }
  }

  @Test(arguments: [("[", "]"), (#"{"":"#, "}")])
  func depthCountsWhatIsWalkedAndWhatIsSkippedTogether(open: String, close: String) {
    for walked in [0, 1, 63, 64, 65, 500, 1023, 1024] {
      for total in [1024, 1025] {
        let innermost = open == "[" ? "[]" : "{}"
        let text =
          String(repeating: open, count: total - 1) + innermost
          + String(repeating: close, count: total - 1)
        let result = reading(text) { scanner throws(JSONError) in
          for _ in 0..<walked {
            if try scanner.peek() == .array {
              try scanner.beginArray()
              _ = try scanner.nextElement()
            } else {
              try scanner.beginObject()
              _ = try scanner.nextName()
            }
          }
          if walked < total { try scanner.skipValue() }
          return "read"
        }
        let offset = 1024 * open.utf8.count
        #expect(result.summary == (total > 1024 ? "tooDeep@\(offset)" : "read"))
      }
    }
  }

  @Test func depthIsGivenBackWhenAContainerEnds() {
    let pair = String(repeating: "[", count: 1023) + String(repeating: "]", count: 1023)
    let text = "[" + pair + "," + pair + "," + pair + "]"
    let count = reading(text) { scanner throws(JSONError) in
      var count = 0
      try scanner.beginArray()
      while try scanner.nextElement() {
        try scanner.skipValue()
        count += 1
      }
      try scanner.end()
      return count
    }
    #expect(count == .success(3))
  }
}
