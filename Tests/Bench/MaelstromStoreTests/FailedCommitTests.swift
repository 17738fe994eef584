import Foundation
import MKChecking
import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// Kafka polls whose commits failed: the history lacks their records, and the network journal has them.
@Suite struct FailedCommitTests {
  private typealias Operation = StoreWriter.Operation

  /// A poll of key 9 whose commit is refused; `msgs` replaces the records in its reply.
  private func refused(_ records: [(Int64, Int64)], msgs: TestValue? = nil) -> Operation {
    var poll = Operation.poll("9", records)
    (poll.type, poll.result, poll.error) = ("fail", nil, "[:precondition-failed nil]")
    poll.exchanges[1].reply = [("type", .string("error")), ("code", .integer(22))]
    if let msgs { poll.exchanges[0].reply = [("type", .string("poll_ok")), ("msgs", msgs)] }
    return poll
  }

  /// A run that sends the values 1 to 3 to key 9, and then makes the given polls.
  private func run(_ polls: [Operation]) throws -> StoreWriter {
    var writer = try StoreWriter(concurrency: 2)
    for value: Int64 in 1...3 { writer.append(.send("9", value, at: value - 1)) }
    for poll in polls { writer.append(poll) }
    return writer
  }

  private let first = Operation.poll("9", [(0, 1)])
  private let last = Operation.poll("9", [(2, 3)])
  /// Another client's poll of all records, after which none is lost.
  private let all = Operation.poll("9", [(0, 1), (1, 2), (2, 3)], by: 1)

  private func compare(_ writer: StoreWriter, isValid: Bool = false) throws -> VerdictComparison {
    let run = try writer.read(results: "{:workload {:valid? \(isValid)}, :valid? \(isValid)}")
    return VerdictComparison(run.judge(), run)
  }

  private func anomaly(_ name: String, in polls: [Operation]) throws -> Anomaly {
    try #require(try compare(run(polls)).anomalies.first { $0.kind.rawValue == name })
  }

  @Test func theSkipsOfARealRunNameAndQuoteTheRefusedCommit() throws {
    let folder = URL(fileURLWithPath: #filePath + "/../../../Fixtures/Stores/refused-commit")
    let run = try StoredRun(RunLocation(folder.standardized.path))
    let skip = try #require(VerdictComparison(run.judge(), run).anomalies.first)
    #expect(skip.kind.rawValue == "poll-skip" && skip.count == 5)
    #expect(skip.cause.hasPrefix("The node refused a commit") && !skip.cause.contains("deletes"))
    #expect(skip.explanations.allSatisfy { $0.lines.contains { $0.text.contains(#""code":22"#) } })
  }

  @Test(arguments: ["unseen", "lost-write"], [false, true])
  func aMissingValueNamesAndQuotesTheFailedCommit(name: String, isTimeout: Bool) throws {
    var failed = refused([(1, 2), (2, 3)])
    failed.process = 1
    if isTimeout {
      (failed.type, failed.error) = ("info", ":net-timeout")
      failed.exchanges[1].reply = nil
    }
    let missing = try anomaly(name, in: [first, failed] + (name == "unseen" ? [] : [last]))
    #expect(missing.cause.hasPrefix("A commit_offsets failed."))
    #expect(missing.cause.hasSuffix("check that the node deletes no records."))
    let lines = try #require(missing.explanations.first).lines
    #expect(lines.contains { $0.text.contains("[[1,2],[2,3]]") })
    #expect(lines.contains { $0.text.contains(#""type":"commit_offsets""#) })
  }

  private func assign(_ key: String, by process: Int = 0) -> Operation {
    let request: TestValue.Members = [("type", .string("list_committed_offsets"))]
    let reply: TestValue.Members = [("type", .string("list_committed_offsets_ok"))]
    return Operation(
      process: process, name: "assign", value: "[\"\(key)\"]", exchanges: [(request, reply)])
  }

  @Test func aFailedCommitExplainsASkipOnlyIfItsPollHasMovedTheClient() throws {
    let failed = refused([(1, 2)])
    let cases: [(polls: [Operation], isExplained: Bool)] = [
      ([first, failed, last], true),
      ([failed, first, last], true),
      ([first, failed, assign("9"), assign("8", by: 1), last], true),
      ([failed, assign("8"), assign("9"), first, last], false),
      ([first, last, failed], false),
    ]
    for (polls, isExplained) in cases {
      let cause = try anomaly("poll-skip", in: polls + [all]).cause
      #expect(cause.contains("refused a commit") == isExplained)
      #expect(cause.contains("starts above the requested offset") != isExplained)
    }
  }

  @Test func aSkipKeepsItsCauseIfTheFailedPollAlsoLacksTheRecord() throws {
    let cause = try anomaly("poll-skip", in: [first, refused([(2, 3)]), last, all]).cause
    #expect(try cause == anomaly("poll-skip", in: [first, last, all]).cause)
  }

  @Test func wrongOrDamagedRecordsOfAFailedPollAreNotJudged() throws {
    let record = TestValue.list([.integer(0), .string("text")])
    for poll in [
      refused([(2, 1), (0, 999_999_999), (0, 2)]),
      refused([], msgs: .object([("foreign", .list([record])), ("empty", .list([]))])),
      refused([], msgs: .object([("9", .list([.list([.string("0"), .integer(1)])]))])),
      refused([], msgs: .integer(7)),
    ] {
      let comparison = try compare(run([poll, all]), isValid: true)
      #expect(comparison.verdict == .valid && comparison.anomalies.isEmpty, "\(comparison.reasons)")
    }
  }

  @Test func anIncompleteJournalChangesNoVerdictOrCount() throws {
    let changes: [(inout StoreWriter) -> Void] = [
      { $0.removeJournal() }, { $0.truncateNodeJournal(byteCount: 200) },
      { $0.corruptNodeJournal(at: 0) },
    ]
    for change in changes {
      var writer = try run([first, refused([(1, 2)]), last, all])
      change(&writer)
      let comparison = try compare(writer)
      #expect(comparison.verdict == .invalid)
      #expect(comparison.anomalies.map { "\($0.kind.rawValue) \($0.count)" } == ["poll-skip 1"])
    }
  }
}
