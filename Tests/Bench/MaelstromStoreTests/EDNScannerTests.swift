import FastJSON
import MKPlatform
import TestSupport
import Testing

@testable import MKMaelstromStore

@Suite struct EDNScannerTests {
  private func json(_ edn: some Sequence<UInt8>) throws -> String {
    let bytes = Array(edn)
    var json = JSONEmitter()
    var scanner = EDNScanner(bytes.span.bytes)
    try scanner.convertValue(to: &json)
    return String(decoding: json.bytes.array, as: UTF8.self)
  }

  @Test func valuesAreConvertedToJSON() throws {
    for (edn, expected) in [
      ("nil", "null"), ("true", "true"), ("-5", "-5"), ("1.0E300", "1.0E300"),
      ("7541056799143657472N", "7541056799143657472"), (":start-partition", "\"start-partition\""),
      ("clojure.lang.ExceptionInfo", "\"clojure.lang.ExceptionInfo\""),
      ("[[:send \"9\" [0 1]]]", #"[["send","9",[0,1]]]"#), ("#{1 2}", "[1,2]"), ("(1 2)", "[1,2]"),
      ("{:a 1, 4 {}}", #"{"a":1,"4":{}}"#), ("#jepsen.history.Op{:index 4}", #"{"index":4}"#),
      (#""a\"\\\n""#, #""a\"\\\n""#), ("{:a #{}}", #"{"a":[]}"#),
      ("[##Inf ##-Inf ##NaN]", ###"[1e999,-1e999,"##NaN"]"###),
      ("#outer #inner{:a 1}", #"{"a":1}"#), ("#a# {:a 1}", #"{"a":1}"#),
    ] {
      #expect(try json(edn.utf8) == expected)
    }
  }

  @Test func malformedValuesAreRefused() {
    for edn in [
      "", "[1", "{:a}", "[1}", "]", "01", "1/2", "1.5M", "{:a 1 :b}", "\"a", "{[1] 2}",
      "{#{1} 2}", "{#\"a\" 2}",
      String(repeating: "[", count: 2000),
    ] {
      #expect(throws: DataError.self, "\(edn.prefix(20))") { try json(edn.utf8) }
    }
  }

  @Test func randomValuesAreReadBack() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(2000) {
      let value = TestValue.random(depth: 4, using: &random)
      #expect(try json(value.edn.utf8) == value.json)
    }
  }

  /// Skipping a value must also end at the same position as converting it.
  @Test func corruptTextIsRefusedOrGivesValidJSON() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(3000) {
      var edn = Array(TestValue.random(depth: 3, using: &random).edn.utf8)
      if random.oneIn(2) { edn.removeLast(Int.random(in: 0..<edn.count, using: &random)) }
      if !edn.isEmpty {
        edn[Int.random(in: 0..<edn.count, using: &random)] = UInt8.random(
          in: 0...255, using: &random)
      }
      let disagreement = StoreAgreement.disagreement(onEDN: edn.span.bytes)
      #expect(disagreement == nil)
    }
  }

  /// Random strings of EDN's special characters.
  @Test func randomPunctuationIsRefusedOrGivesValidJSON() {
    var random = SeededGenerator()
    let characters = Array("##{{}}[]()\"\\:;, a1-N".utf8)
    for _ in 0..<Effort.rounds(30000) {
      let count = Int.random(in: 1...12, using: &random)
      let edn = (0..<count).map { _ in characters.randomElement(using: &random)! }
      let disagreement = StoreAgreement.disagreement(onEDN: edn.span.bytes)
      #expect(disagreement == nil, "\(String(decoding: edn, as: UTF8.self))")
    }
  }
}
