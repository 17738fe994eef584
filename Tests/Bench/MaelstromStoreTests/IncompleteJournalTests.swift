import MKChecking
import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// In an interrupted run, a missing message proves nothing, and the recorded ones still count.
@Suite struct IncompleteJournalTests {
  private typealias Operation = StoreWriter.Operation

  private func explain(_ writer: StoreWriter, _ workload: String) throws -> StoreExplanation {
    let head = LogText.head(" :nodes [\"n0\"]\n :workload :\(workload)")
    let run = try writer.read(log: head + writer.logRecords, hasHistory: false)
    #expect(run.isUnfinished && !run.journal.isComplete)
    return StoreExplanation(run)
  }

  private func firstProblem(in writer: StoreWriter, _ workload: String) throws -> String {
    try #require(try explain(writer, workload).diagnostics.first).explanations[0].summary
  }

  // MARK: Misdirected replies

  private let timeout = Operation.echo(2, type: "fail", error: ":net-timeout")

  /// The later replies go to the client that timed out, or have the number of its request.
  @Test(arguments: [0, 1]) func aReplyToAMissingRequestIsNotBlamed(process: Int) throws {
    var writer = try StoreWriter(.echo(1), timeout, concurrency: 2)
    writer.endJournal(file: process)
    var echo = Operation.echo(3)
    echo.process = process
    for _ in 1...2 { writer.append(echo) }
    #expect(
      try firstProblem(in: writer, "echo") == "n0 did not answer the echo of c1 before the timeout."
    )
  }

  @Test(
    arguments: [
      (5002, "c1", true, "in_reply_to is 5002 and must be 2"),
      (nil, "c1", true, "in_reply_to is missing"), (nil, "c1", false, "in_reply_to is missing"),
      (2, "c2", true, "dest is c2 and must be c1"), (2, "n0", false, "dest is n0 and must be c1"),
    ] as [(Int64?, String, Bool, String)])
  func aReplyThatIsProvenWrongIsNamed(
    number: Int64?, receiver: String, hasReceipt: Bool, reason: String
  ) throws {
    var writer = try StoreWriter(.echo(1), timeout)
    writer.endJournal(file: 0, afterEventCount: hasReceipt ? 1 : 0)
    let members: TestValue.Members = number.map { [("in_reply_to", .integer($0))] } ?? []
    writer.appendMessage([("type", .string("echo_ok"))] + members, to: receiver)
    writer.append(.echo(3))
    #expect(try firstProblem(in: writer, "echo").contains(reason))
  }

  // MARK: Late replies

  @Test(arguments: [false, true])
  func aReplyWithoutAReceiptIsLateOnlyAfterATimeout(isTimeout: Bool) throws {
    var writer = try StoreWriter(.echo(1))
    writer.endJournal(file: 0, afterEventCount: 1)
    writer.append(isTimeout ? timeout : .echo(2))
    if isTimeout {
      writer.appendMessage([("type", .string("echo_ok")), ("in_reply_to", .integer(2))], to: "c1")
    }
    writer.append(.echo(3))
    let run = try explain(writer, "echo").run
    #expect(run.disturbances(StoredMessages(run)).hasLateReplies == isTimeout)
  }

  // MARK: Failed commits

  /// A poll that times out; the client's file ends after `eventCount` of its events.
  private func failedPoll(eventCount: Int, isPollAnswered: Bool = true) throws -> StoreWriter {
    var writer = try StoreWriter(.send("9", 1, at: 0))
    writer.endJournal(file: 0, afterEventCount: eventCount)
    var poll = Operation.poll("9", [(0, 1)])
    (poll.type, poll.result, poll.error) = ("fail", nil, ":net-timeout")
    if !isPollAnswered { poll.exchanges.removeLast() }
    poll.exchanges[isPollAnswered ? 1 : 0].reply = nil
    writer.append(poll)
    return writer
  }

  @Test(arguments: [1, 2, 3]) func aPollIsNotLateBecauseItsCommitIsMissing(eventCount: Int) throws {
    var writer = try failedPoll(eventCount: eventCount)
    writer.append(.send("9", 2, at: 1))
    let text = try explain(writer, "kafka").text(columnCount: nil)
    #expect(!text.contains("too late") && !text.contains("poll request"), "\(text)")
    #expect(text.contains("the commit_offsets of c1") == (eventCount == 3), "\(text)")
  }

  @Test func aPollThatIsProvenLateIsNamed() throws {
    var writer = try failedPoll(eventCount: 1, isPollAnswered: false)
    writer.wait(seconds: 6)
    writer.appendMessage([("type", .string("poll_ok")), ("in_reply_to", .integer(2))], to: "c1")
    writer.append(.send("9", 2, at: 1))
    #expect(try firstProblem(in: writer, "kafka") == "n0 did not answer the poll of c1 in time.")
  }

  // MARK: Services

  /// The files of n0's input and output; the service has the last one.
  private static let (input, output, service) = (1, 2, 3)

  /// Appends a call of n0 on the key 9 of lin-kv.
  private func call(_ type: String, _ value: Int64, id: Int64, in writer: inout StoreWriter) {
    let value: TestValue.Members = [("value", .integer(value))]
    writer.message(
      Self.output, "n0", "lin-kv",
      [("type", .string(type)), ("key", .string("9")), ("msg_id", .integer(id))]
        + (type == "write" ? value : []), receiver: Self.service)
    writer.message(
      Self.service, "lin-kv", "n0",
      [("type", .string(type + "_ok")), ("in_reply_to", .integer(id))]
        + (type == "read" ? value : []), receiver: Self.input)
  }

  private func blamesLostUpdate(_ writer: StoreWriter) throws -> Bool {
    let anomalies = try explain(writer, "kafka").anomalies
    return try #require(anomalies.first { $0.kind.rawValue == "inconsistent-offsets" }).cause
      .contains("one overwrites the other's update")
  }

  /// The node updates its counter correctly, but answers two sends with the same offset.
  @Test func aMissingReplyOfAServiceProvesNoLostUpdate() throws {
    var writer = try StoreWriter(concurrency: 3)
    writer.endJournal(file: Self.input, afterEventCount: 2)
    for count: Int64 in 0...1 {
      writer.append(.send("9", 70 + count, at: 0)) {
        call("read", count, id: 2 * count, in: &$0)
        call("write", count + 1, id: 2 * count + 1, in: &$0)
        $0.wait(seconds: 1)
      }
    }
    #expect(try !blamesLostUpdate(writer))
  }

  /// Appends two sends with a lost update; `file` ends after the second one if `areRecorded`, or else during it.
  private func appendLostUpdate(to writer: inout StoreWriter, file: Int, areRecorded: Bool) {
    writer.append(.send("9", 70, at: 0)) {
      for id: Int64 in 0...1 { call("read", 0, id: id, in: &$0) }
      call("write", 1, id: 2, in: &$0)
    }
    writer.append(.send("9", 71, at: 0)) {
      call("write", 1, id: 3, in: &$0)
      if !areRecorded { $0.endJournal(file: file) }
      call("read", 1, id: 4, in: &$0)
      $0.wait(seconds: 1)
    }
    writer.wait(seconds: 1)
    call("read", 1, id: 5, in: &writer)
    writer.endJournal(file: file)
    for id: Int64 in 6...7 { call("read", 1, id: id, in: &writer) }
  }

  @Test(arguments: [input, output, service], [false, true])
  func aLostUpdateIsNamedIfAllCallsOfItsExampleAreRecorded(file: Int, areRecorded: Bool) throws {
    var writer = try StoreWriter(concurrency: 3)
    appendLostUpdate(to: &writer, file: file, areRecorded: areRecorded)
    #expect(try blamesLostUpdate(writer) == areRecorded)
  }

  @Test(arguments: ["seq-kv", "lin-tso", "lin-kv", "n1"])
  func anEarlierMessageWithoutAReceiptHidesNoLostUpdate(receiver: String) throws {
    var writer = try StoreWriter(concurrency: 3)
    writer.appendLostMessage(to: receiver)
    appendLostUpdate(to: &writer, file: Self.input, areRecorded: true)
    #expect(try blamesLostUpdate(writer))
  }
}
