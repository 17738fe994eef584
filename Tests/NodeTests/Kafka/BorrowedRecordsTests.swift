import MKLinePipeline
import TestSupport
import Testing

/// A reply that borrows its records instead of copying them is correct even if it is written much
/// later.
///
/// Method: records of all sizes are sent and polled from random offsets in one batch of input, so
/// the logs grow by megabytes before a reply is assembled. Each reply must equal that of a naive
/// model.
@Suite struct BorrowedRecordsTests {
  @Test func delayedRepliesContainThePolledRecords() {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(8) {
      var logs = [[String]](repeating: [], count: 3)
      var turns: [Turn] = []
      for _ in 0..<250 {
        let key = Int.random(in: 0..<3, using: &random)
        if random.oneIn(3) {
          let start = Int.random(in: max(0, logs[key].count - 40)...logs[key].count, using: &random)
          let records = logs[key][start...].joined(separator: ",")
          turns.append(.poll(key: "\(key)", from: start, records: records))
        } else {
          let size = random.pick([1, 100, 900, 1_100, 5_000, 17_000])
          let payload = #""\#(String(repeating: "\(logs[key].count % 10)", count: size))""#
          turns.append(.send(payload, to: "\(key)", at: logs[key].count))
          logs[key].append("[\(logs[key].count),\(payload)]")
        }
      }
      var node = NodeInProcess.initialized()
      expectSame(node.replies(to: turns.requests), turns.replies)
    }
  }

  /// A batch is answered in pieces, so a writer that must copy the replies holds only a few at a
  /// time.
  @Test func aBatchOfLargePollsIsServedPieceByPiece() {
    var node = NodeInProcess.initialized()
    _ = node.replies(to: (0..<700).map { Turn.send(letters(1_000), at: $0) }.requests)
    let poll = Turn.poll(records: "").requestLine()
    var sizes: [Int] = []
    node.serve(Array(String(repeating: poll, count: 50).utf8)) { sizes.append($0.byteCount) }
    #expect(sizes.reduce(0, +) > 50 * 700_000)
    #expect(sizes.allSatisfy { $0 < Outbox.borrowedByteCountMax + 800_000 }, "\(sizes)")
  }
}
