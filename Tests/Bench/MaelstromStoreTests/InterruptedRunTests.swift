import MKChecking
import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// The messages that are quoted for a run whose operations are only in `jepsen.log`.
@Suite struct InterruptedRunTests {
  private typealias Operation = StoreWriter.Operation

  /// These delays, in microseconds, put the last operation at each tenth of one of the log's milliseconds.
  private static let delays: [Int64] = Array(stride(from: 0, to: 1000, by: 100))

  /// Two sends that get the same offset; the journal has the second reply only if `isReplyRecorded`.
  private func twoSends(
    delay: Int64 = 0, isReplyRecorded: Bool = true, between: (inout StoreWriter) -> Void = { _ in }
  ) throws -> StoreWriter {
    var writer = try StoreWriter(.send("9", 1, at: 0))
    between(&writer)
    writer.wait(microseconds: delay)
    var send = Operation.send("9", 2, at: 0)
    if !isReplyRecorded { send.exchanges[0].reply = nil }
    writer.append(send)
    return writer
  }

  private func lines(of anomaly: String, in writer: StoreWriter, hasHistory: Bool = false) throws
    -> [ExplainedLine]
  {
    let head = LogText.head(" :nodes [\"n0\"]\n :workload :kafka")
    let run = try writer.read(log: head + writer.logRecords, hasHistory: hasHistory)
    let found = VerdictComparison(run.judge(), run).anomalies.first { $0.kind.rawValue == anomaly }
    return try #require(found?.explanations.first).lines
  }

  /// Expects that the log alone gives the same quotes as the history, and that all of them are messages.
  private func expectAllQuotes(in writer: StoreWriter) throws {
    let texts = try lines(of: "inconsistent-offsets", in: writer).map(\.text)
    #expect(
      try texts == lines(of: "inconsistent-offsets", in: writer, hasHistory: true).map(\.text))
    #expect(texts.count { $0.contains("send_ok") } == 2 && texts.allSatisfy { $0.hasPrefix("{") })
  }

  @Test(arguments: delays) func aReplyInTheMillisecondOfItsCompletionIsQuoted(delay: Int64) throws {
    try expectAllQuotes(in: twoSends(delay: delay))
  }

  @Test func onlyTheAssignsOfTheFinalPhaseSendNoRequest() throws {
    let writer = try twoSends { writer in
      var assign = Operation(
        name: "assign", value: #"["9"]"#,
        exchanges: [
          (
            [("type", .string("list_committed_offsets"))],
            [("type", .string("list_committed_offsets_ok"))]
          )
        ])
      writer.append(assign)
      writer.log("jepsen.tests.kafka: Polling up to offsets {9 1}")
      (assign.exchanges, assign.options) = ([], ", :seek-to-beginning? true")
      writer.append(assign)
    }
    try expectAllQuotes(in: writer)
  }

  @Test func aReplyIsQuotedIfOnlyItsSendingWasRecorded() throws {
    var writer = try twoSends()
    writer.truncateWorkerJournal(byteCount: 1)
    let texts = try lines(of: "inconsistent-offsets", in: writer).map(\.text)
    #expect(texts.count { $0.contains("send_ok") } == 2, "\(texts)")
  }

  @Test(arguments: delays) func aReplyThatTheJournalLacksFollowsItsRequest(delay: Int64) throws {
    let writer = try twoSends(delay: delay, isReplyRecorded: false)
    let last = try lines(of: "inconsistent-offsets", in: writer).suffix(2)
    #expect(last.map(\.direction) == [.request, .reply])
    #expect(last.map { $0.text.hasPrefix("(not recorded)") } == [false, true])
  }

  /// The client receives the reply one millisecond after the timeout.
  @Test(arguments: delays) func aReplyJustAfterItsTimeoutDoesNotCount(delay: Int64) throws {
    var writer = try StoreWriter(concurrency: 2)
    for value: Int64 in 1...3 { writer.append(.send("9", value, at: value - 1)) }
    writer.append(.poll("9", [(0, 1)]))
    writer.wait(microseconds: delay)
    var failed = Operation.poll("9", [(1, 2)])
    (failed.type, failed.result, failed.error) = ("fail", nil, ":net-timeout")
    failed.exchanges[1].reply = nil
    writer.append(failed)
    writer.wait(microseconds: 800)
    writer.appendMessage(
      [("type", .string("commit_offsets_ok")), ("in_reply_to", .integer(7))], to: "c1")
    writer.append(.poll("9", [(2, 3)]))
    writer.append(.poll("9", [(0, 1), (1, 2), (2, 3)], by: 1))
    let commit = try lines(of: "poll-skip", in: writer).first { $0.note.contains("commit failed") }
    #expect(commit?.text.hasPrefix("(not recorded)") == true)
  }
}
