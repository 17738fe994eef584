import Testing

@testable import MKLinePipeline
@testable import MKNode

/// A batch can be reused, and an invalid line leaves nothing in it.
@Suite struct RequestBatchTests {
  @Test func removeAllResetsTheBatch() {
    let line = Array(
      #"{"src":"c","dest":"n","body":{"type":"poll","offsets":{"\u0041":0,"b":1}}}"#.utf8)
    var batch = RequestBatch()
    for _ in 0..<3 {
      try? GeneralRequestParser.parse(line.span.bytes, from: 0, into: &batch)
      #expect(batch.requests.count == 1)
      #expect(batch.entries.count == 2)
      #expect(batch.decodedKeys == [0x41])
      batch.removeAll()
      #expect(batch.requests.count == 0)
      #expect(batch.entries.count == 0)
      #expect(batch.decodedKeys.isEmpty)
    }
  }

  /// The entries of an invalid line are removed, and earlier entries remain.
  @Test func anInvalidLineLeavesTheBatchUnchanged() throws {
    let good = #"{"src":"c","dest":"n","body":{"type":"poll","offsets":{"\u0041":0}}}"#
    let bad = #"{"src":"c","dest":"n","body":{"type":"poll","offsets":{"\u0042":0,"c":01}}}"#
    let text = Array("\(good)\n\(bad)".utf8)
    let feed = good.utf8.count
    var batch = RequestBatch()
    try GeneralRequestParser.parse(text.span.bytes.extracting(0..<feed), from: 0, into: &batch)
    #expect(throws: LineProblem.self) {
      try GeneralRequestParser.parse(text.span.bytes, from: feed + 1, into: &batch)
    }
    #expect(batch.requests.count == 1)
    #expect(batch.entries.count == 1)
    #expect(batch.decodedKeys == [0x41])
  }
}
