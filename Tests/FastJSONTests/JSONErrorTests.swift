import FastJSON
import Foundation
import Testing

@Suite struct JSONErrorTests {
  static let kinds = (0...UInt8.max).compactMap(JSONError.Kind.init(rawValue:))

  @Test func aDescriptionNamesTheCauseAndTheOffset() {
    #expect("\(JSONError(.expectedColon, at: 17))" == "expected ':' after the name at byte 17")
  }

  @Test(arguments: [#"{"a":1}"#, "[]", #""日本""#, "7", "-1", "true", " null"])
  func anotherEncodingIsNamed(text: String) throws {
    let encodings: [(String.Encoding, String)] = [
      (.utf16BigEndian, "UTF-16"), (.utf16LittleEndian, "UTF-16"),
      (.utf32BigEndian, "UTF-32"), (.utf32LittleEndian, "UTF-32"),
    ]
    var cases = [([0xEF, 0xBB, 0xBF] + Array(text.utf8), "a byte-order mark")]
    for (encoding, name) in encodings {
      for mark in ["", "\u{FEFF}"] {
        cases.append((Array(try #require((mark + text).data(using: encoding))), name))
      }
    }
    for (bytes, name) in cases {
      let error = #expect(throws: JSONError.self) { _ = try JSONDocument(bytes.span.bytes) }
      #expect(error?.description.contains("found \(name) at byte") == true, "\(bytes)")
    }
  }

  @Test(arguments: [
    ("null", "expected true or false, found null at byte 0"),
    (" [", "expected true or false, found an array at byte 1"),
    ("nope", "expected true or false at byte 0"), ("tru1", "expected true or false at byte 3"),
    ("t\0rue", "expected true or false at byte 1"),
  ])
  func aValueOfAnotherKindIsNamed(text: String, description: String) {
    let error = reading(text) { scanner throws(JSONError) in try scanner.boolean() }.failure
    #expect(error?.description == description)
  }

  @Test func theLocationCountsLinesAndScalars() {
    let text = "[\r\n\n \"é日\", x]".utf8
    let locations = [0, 1, 3, 14, 99].map { JSONError(.expectedValue, at: $0).location(in: text) }
    #expect(
      locations.map(\.description) == [
        "line 1, column 1", "line 1, column 2", "line 2, column 1", "line 3, column 8",
        "line 3, column 10",
      ])
  }

  @Test func everyKindHasADistinctExplanation() {
    #expect(Set(Self.kinds.map(\.explanation)).count == Self.kinds.count)
  }

  /// Every error kind must be reachable.
  @Test func everyKindIsReachedBySomeDocumentOrCall() {
    var reached = Set(ConformanceTests.cases.compactMap { $0.error?.kind })
    reached.formUnion(JSONScannerTests.kinds.map(\.error))
    for text in ["1.5", "1000"] {
      let result = reading(text) { scanner throws(JSONError) in try scanner.integer(as: Int8.self) }
      if let error = result.failure { reached.insert(error.kind) }
    }
    if let error = reading("1", { scanner throws(JSONError) in try scanner.end() }).failure {
      reached.insert(error.kind)
    }
    #expect(Set(Self.kinds).subtracting(reached).isEmpty)
  }
}
