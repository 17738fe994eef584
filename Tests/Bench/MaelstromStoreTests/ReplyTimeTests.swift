import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// A client that outlives a timeout also receives replies before their requests and after their timeouts.
@Suite struct ReplyTimeTests {
  private typealias Operation = StoreWriter.Operation

  private let timeout = Operation.echo(1, type: "fail", error: ":net-timeout")

  private static func reply(to number: Int64) -> TestValue.Members {
    [("type", .string("echo_ok")), ("in_reply_to", .integer(number))]
  }

  private func explain(
    _ writer: StoreWriter, isInterrupted: Bool = false, workload: String = "echo"
  ) throws
    -> StoreExplanation
  {
    var writer = writer
    if isInterrupted {
      writer.endJournal(file: 1)
      writer.appendLostMessage(to: "n0")
      writer.message(0, "c9", "n0", [("type", .string("init"))])
    }
    let run = try writer.read(
      results: isInterrupted ? nil : "{:valid? true}",
      log: LogText.head(" :nodes [\"n0\"]\n :workload :\(workload)") + writer.logRecords,
      hasHistory: !isInterrupted)
    #expect(run.journal.isComplete != isInterrupted)
    return StoreExplanation(run)
  }

  /// Appends a request that times out although n0 at once sends a reply with this `in_reply_to`.
  private func appendTimeout(answering number: Int64, to writer: inout StoreWriter) {
    writer.append(timeout) {
      $0.appendMessage(Self.reply(to: number), to: "c1")
      $0.wait(seconds: 5)
    }
  }

  // MARK: Early replies

  @Test(arguments: [[2, 3, 4], [3, 3, 4]] as [[Int64]], [false, true])
  func aReplyThatPrecedesItsRequestHasAWrongNumber(numbers: [Int64], isInterrupted: Bool) throws {
    var writer = try StoreWriter()
    for number in numbers { appendTimeout(answering: number, to: &writer) }
    let explanation = try explain(writer, isInterrupted: isInterrupted)
    let expected = zip(numbers, 1...).map {
      "n0 did not answer the echo of c1: in_reply_to is \($0) and must be \($1)."
    }
    #expect(explanation.diagnostics.first?.explanations.map(\.summary) == expected)
    #expect(!explanation.run.diagnosticsBuilder.hasLateReplies)
  }

  @Test func theAnswerMayFollowADiscardedReplyWithItsNumber() throws {
    var writer = try StoreWriter()
    appendTimeout(answering: 2, to: &writer)
    writer.append(.echo(2))
    let explanation = try explain(writer)
    let journal = explanation.run.journal
    let call = journal.calls[0][1]
    #expect(try #require(call.answeredAt) > call.sentAt && #require(call.receivedAt) > call.sentAt)
    let answer = try #require(call.reply.flatMap(journal.line))
    #expect(String(decoding: answer, as: UTF8.self).contains("Please echo 2"))
    #expect(explanation.text(columnCount: nil).contains("in_reply_to is 2 and must be 1"))
  }

  /// The client's file has any receipt that precedes the request, so a missing receipt is a later one.
  @Test(arguments: [false, true])
  func aReplyThatIsReceivedAfterItsRequestIsTheAnswer(hasReceipt: Bool) throws {
    var writer = try StoreWriter(timeout)
    let receive = writer.appendMessageInFlight(Self.reply(to: 2), to: "c1")
    var echo = Operation.echo(2)
    echo.exchanges[0].reply = nil
    writer.append(echo) {
      if !hasReceipt { $0.endJournal(file: 0) }
      receive(&$0)
    }
    writer.append(.echo(3))
    let journal = try writer.read().journal
    let call = journal.calls[0][1]
    #expect(try #require(call.answeredAt) < call.sentAt)
    #expect((call.receivedAt != nil) == hasReceipt && journal.unmatchedReplies.isEmpty)
  }

  @Test func theFirstOfTwoRepliesIsTheAnswer() throws {
    var writer = try StoreWriter(.echo(1))
    writer.appendMessage([("type", .string("error")), ("in_reply_to", .integer(1))], to: "c1")
    let journal = try writer.read().journal
    let call = journal.calls[0][0]
    #expect(!call.isError && journal.unmatchedReplies.isEmpty)
    let last = try #require(journal.lastMessage(of: call.node, before: .max))
    #expect(try last.time > #require(call.answeredAt))
  }

  // MARK: Repeated replies

  /// The notes of the lines that are quoted for each timeout.
  private func notes(of explanation: StoreExplanation) -> [[String]] {
    explanation.diagnostics.flatMap(\.explanations).map { $0.lines.map(\.note) }
  }

  @Test(arguments: [false, true])
  func aReplyWithTheNumberOfAnAnsweredRequestIsQuoted(isInterrupted: Bool) throws {
    var writer = try StoreWriter(.echo(1))
    for _ in 1...2 { appendTimeout(answering: 1, to: &writer) }
    let explanation = try explain(writer, isInterrupted: isInterrupted)
    let expected = ["no answer", "request 1 already had a reply"]
    try #require(notes(of: explanation) == [expected, expected])
    let anomaly = try #require(explanation.diagnostics.first)
    for lines in anomaly.explanations.map(\.lines) {
      #expect((0..<1_000_000).contains(lines[1].time - lines[0].time))
    }
    #expect(anomaly.cause.contains("wrong") && anomaly.cause.contains("; or "))
    #expect(anomaly.cause.contains(isInterrupted ? "is incomplete" : "Possibly"))
    #expect(explanation.html.contains(expected[1]))
  }

  @Test func aRepeatedReplyBeforeTheRequestOrAfterItsTimeoutIsNotQuoted() throws {
    var writer = try StoreWriter(.echo(1))
    writer.appendMessage(Self.reply(to: 1), to: "c1")
    writer.append(timeout) { $0.wait(seconds: 5) }
    writer.appendMessage(Self.reply(to: 1), to: "c1")
    #expect(try notes(of: explain(writer)) == [["no answer"]])
  }

  @Test(arguments: ["echo", "lin-kv"])
  func aClientOfLinKVWaitsForOneSecond(workload: String) throws {
    var writer = try StoreWriter(.echo(1))
    writer.append(timeout) {
      $0.wait(seconds: 2)
      $0.appendMessage(Self.reply(to: 1), to: "c1")
    }
    #expect(
      try notes(of: explain(writer, workload: workload)).first?.count
        == (workload == "echo" ? 2 : 1))
  }

  @Test func aRepeatedReplyToALaterRequestIsNotQuoted() throws {
    var writer = try StoreWriter(timeout, .echo(2))
    writer.appendMessage(Self.reply(to: 2), to: "c1")
    #expect(try notes(of: explain(writer)) == [["no answer"]])
  }

  @Test func aRepeatedReplyToAnotherClientIsNotQuoted() throws {
    var other = Operation.echo(1)
    other.process = 1
    var writer = try StoreWriter(other, .echo(1), concurrency: 2)
    writer.append(timeout) {
      $0.appendMessage(Self.reply(to: 1), to: "c2")
      $0.wait(seconds: 5)
    }
    #expect(try notes(of: explain(writer)) == [["no answer"]])
  }

  // MARK: Late replies

  /// `isReceived` is `nil` if there is no reply.
  @Test(arguments: [nil, false, true], [false, true])
  func onlyALateReplyExcusesUnservedRequests(isReceived: Bool?, isInterrupted: Bool) throws {
    var writer = try StoreWriter()
    for number: Int64 in 1...6 {
      writer.append(timeout) { $0.wait(seconds: 5) }
      guard let isReceived else { continue }
      let receive = writer.appendMessageInFlight(Self.reply(to: number), to: "c1")
      if isReceived { receive(&writer) }
    }
    let unserved = try explain(writer, isInterrupted: isInterrupted).comparison.outcome.unserved
    #expect(unserved.map(\.isCertain) == [isReceived == nil])
  }
}
