import Foundation
import MKChecking
import MKExplaining
import TestSupport
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// Messages that nodes send with a client's name as `src`.
@Suite struct ForwardedMessagesTests {
  // MARK: A real run

  /// Reads the run `forwarded`; if `isTruncated`, only the first 100 lines of its history.
  private func realRun(hasResults: Bool, isTruncated: Bool = false) throws -> StoredRun {
    let folder = try TemporaryFolder()
    let fixture = URL(fileURLWithPath: #filePath + "/../../../Fixtures/Stores/forwarded")
    try folder.copy(fixture.standardized, to: "run")
    let path = folder.path + "/run"
    if !hasResults { try FileManager.default.removeItem(atPath: path + "/results.edn") }
    if isTruncated {
      let lines = try String(contentsOfFile: path + "/history.edn", encoding: .utf8)
        .split(separator: "\n").prefix(100)
      try Data((lines.joined(separator: "\n") + "\n").utf8)
        .write(to: URL(fileURLWithPath: path + "/history.edn"))
    }
    return try withExtendedLifetime(folder) { try StoredRun(RunLocation(path)) }
  }

  @Test(arguments: [true, false]) func aNodeThatOnlyForwardsHasNoProblem(hasResults: Bool) throws {
    let run = try realRun(hasResults: hasResults)
    let comparison = VerdictComparison(run.judge(), run)
    #expect(run.operationCount == 118 && run.damage.sentences == [])
    #expect(run.diagnostics.isEmpty && comparison.anomalies.isEmpty)
    #expect(comparison.verdict == (hasResults ? .valid : .unknown))
  }

  @Test(arguments: [true, false]) func aTruncatedHistoryIsStillReported(hasResults: Bool) throws {
    let run = try realRun(hasResults: hasResults, isTruncated: true)
    let sentence = try #require(run.damage.sentences.first)
    #expect(sentence.contains("is truncated"))
    #expect(sentence.contains(hasResults ? "results.edn has 118" : "net-journal has"))
  }

  @Test(arguments: [(":stats {:count 1}, ", false), (":stats {:count 2}, ", true), ("", true)])
  func theJournalNeverOverrulesMaelstromsCount(stats: String, isTruncated: Bool) throws {
    var writer = try StoreWriter(.echo(1), .echo(2))
    writer.history.removeLast(2)
    let run = try writer.read(results: "{\(stats):valid? true}")
    #expect(run.damage.sentences.contains { $0.contains("is truncated") } == isTruncated)
  }

  // MARK: Generated journals

  /// A message, and the threads that record its sending and its receipt.
  private struct Message {
    let source: String
    let destination: String
    let body: TestValue.Members
    var threads: [String]
  }

  private static let read: TestValue.Members = [("type", .string("read")), ("msg_id", .integer(1))]

  private func request(to node: String, on thread: String = "worker") -> Message {
    Message(source: "c9", destination: node, body: Self.read, threads: [thread, "input"])
  }

  private func reply(of node: String, on thread: String = "worker") -> Message {
    Message(
      source: node, destination: "c9", body: [("in_reply_to", .integer(1))],
      threads: [node, thread]
    )
  }

  private func initOK(of node: String) -> Message {
    Message(source: node, destination: "c0", body: [("type", .string("init_ok"))], threads: [node])
  }

  private func forward(from node: String, to other: String, _ body: TestValue.Members = read)
    -> Message
  {
    Message(source: "c9", destination: other, body: body, threads: [node, "input"])
  }

  /// Writes one file for each thread, numbered in either order, and reads the journal.
  private func journal(_ messages: [Message], isReversed: Bool) throws -> NetJournal {
    var files: [String: FressianWriter] = [:]
    var id = 0
    for (number, message) in messages.enumerated() {
      for (thread, isSend) in zip(message.threads, [true, false]) {
        files[thread, default: FressianWriter()].event(
          id, at: Int64(id), isSend: isSend, message: number, from: message.source,
          to: message.destination, message.body)
        id += 1
      }
    }
    let folder = try TemporaryFolder()
    for (number, file) in files.sorted(by: { $0.key < $1.key }).enumerated() {
      let name = "\(isReversed ? files.count - number : number).fressian"
      try Data(file.value.bytes).write(to: URL(fileURLWithPath: folder.path + "/" + name))
    }
    return withExtendedLifetime(folder) { NetJournal(folder: folder.path) }
  }

  /// Expects one answered request to n1, and the given messages between nodes.
  private func expect(
    _ routes: [String], in messages: [Message], sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    for isReversed in [false, true] {
      let journal = try journal(messages, isReversed: isReversed)
      let name = journal.names.text
      let found = journal.messages.map {
        "\(name($0.source)) to \(name($0.destination))\($0.receivedAt == nil ? ", lost" : "")"
      }
      #expect(found == routes, sourceLocation: sourceLocation)
      let calls = journal.calls.map { $0.map { name($0.node) } }
      #expect(calls == [["n1"]] && journal.unansweredCalls.isEmpty, sourceLocation: sourceLocation)
      for message in journal.messages {
        let last = journal.lastSent[message.source]?.time ?? .min
        #expect(last >= message.sentAt, sourceLocation: sourceLocation)
      }
    }
  }

  @Test(arguments: ["n0", "n1", "lin-kv"])
  func aForwardedMessageBelongsToItsNodeWhateverItContains(destination: String) throws {
    let bodies: [TestValue.Members] = [
      Self.read, [("type", .string("read")), ("msg_id", .integer(7))],
      [("type", .string("proxy"))], [("type", .string("topology"))], [],
    ]
    for body in bodies {
      try expect(
        ["n1 to \(destination)"],
        in: [
          initOK(of: "n1"), request(to: "n1"), forward(from: "n1", to: destination, body),
          reply(of: destination),
        ])
    }
  }

  @Test func eachHopHasItsOwnSenderAndReceipt() throws {
    var lost = forward(from: "n1", to: "n0")
    lost.threads.removeLast()
    try expect(
      ["n1 to n0, lost", "n1 to n2", "n2 to n0"],
      in: [
        initOK(of: "n1"), initOK(of: "n2"), request(to: "n1"), lost,
        forward(from: "n1", to: "n2"), forward(from: "n2", to: "n0"), reply(of: "n0"),
      ])
  }

  @Test(arguments: [true, false]) func aNodeMayForwardBeforeItsInitOK(answersInit: Bool) throws {
    try expect(
      ["n1 to n0"],
      in: [request(to: "n1"), forward(from: "n1", to: "n0"), reply(of: "n0")]
        + (answersInit ? [initOK(of: "n1")] : []))
  }

  @Test func aClientKeepsItsRequestsOnAThreadThatHasReadANode() throws {
    try expect(
      [], in: [initOK(of: "n0"), request(to: "n1", on: "n0"), reply(of: "n1", on: "n0")])
  }
}
