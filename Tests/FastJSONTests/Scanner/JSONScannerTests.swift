import FastJSON
import Testing

/// Covers what each method of the scanner reads, what it rejects, and where it leaves the position.
@Suite struct JSONScannerTests {
  /// The calls that read one kind of value, a value of that kind, and the error for any other.
  static let kinds: [(call: ScannerCall, text: String, error: JSONError.Kind)] = [
    (.beginObject, "{}", .expectedObject), (.beginArray, "[]", .expectedArray),
    (.integer, "17", .expectedNumber), (.double, "17", .expectedNumber),
    (.boolean, "true", .expectedBoolean), (.null, "null", .expectedNull),
    (.string, #""s""#, .expectedString),
  ]

  @Test func eachMethodRefusesOtherKindsAtTheirFirstByte() {
    for (call, own, error) in Self.kinds {
      for text in Self.kinds.map(\.text) + ["?"] where text != own {
        #expect(outcome(of: [call], on: "  " + text) == "\(error)@2", "\(call) of \(text)")
      }
      for text in ["", "   "] {
        #expect(outcome(of: [call], on: text) == "unexpectedEnd@\(text.utf8.count)")
      }
    }
  }

  @Test(arguments: [
    ("tru", "unexpectedEnd@3"), ("trux", "expectedBoolean@3"), ("fals", "unexpectedEnd@4"),
    ("fa1se", "expectedBoolean@2"), ("true", "true"), ("false", "false"),
    ("t\u{0}ue", "expectedBoolean@1"),
  ])
  func everyLetterOfABooleanIsChecked(text: String, expected: String) {
    #expect(outcome(of: [.boolean], on: text) == expected)
  }

  @Test(arguments: [
    ("null", ""), ("nul", "unexpectedEnd@3"), ("nuIl", "expectedNull@2"), ("n", "unexpectedEnd@1"),
  ])
  func everyLetterOfNullIsChecked(text: String, expected: String) {
    #expect(outcome(of: [.null, .end], on: text) == expected)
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

  @Test(arguments: [2, -1])
  func aStartOutOfBoundsTraps(start: Int) async {
    await #expect(processExitsWith: .failure) { [start] in
      let text: [UInt8] = [0x31]
      _ = JSONScanner(text.span.bytes, from: start)
    }
  }

  @Test(arguments: [("[", "]"), (#"{"":"#, "}")])
  func theDepthLimitCountsEnteredAndSkippedContainers(open: String, close: String) {
    for walked in [0, 1, 63, 64, 65, 500, 1023, 1024] {
      for total in [1024, 1025] {
        let innermost = open == "[" ? "[]" : "{}"
        let text =
          String(repeating: open, count: total - 1) + innermost
          + String(repeating: close, count: total - 1)
        let step: [ScannerCall] =
          open == "[" ? [.beginArray, .nextElement] : [.beginObject, .nextName]
        var calls = Array(repeatElement(step, count: walked).joined())
        if walked < total { calls.append(.skipValue) }
        let result = outcome(of: calls, on: text)
        let refusal = "tooDeep@\(1024 * open.utf8.count)"
        #expect(total > 1024 ? result == refusal : !result.contains("@"), "\(result)")
      }
    }
  }

  @Test func depthDecreasesWhenAContainerEnds() {
    let pair = String(repeating: "[", count: 1023) + String(repeating: "]", count: 1023)
    let calls: [ScannerCall] = [
      .beginArray, .nextElement, .skipValue, .nextElement, .skipValue, .nextElement, .end,
    ]
    #expect(outcome(of: calls, on: "[\(pair),\(pair)]") == "")
  }
}
