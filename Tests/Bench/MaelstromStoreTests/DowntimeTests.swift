import MKChecking
import MKCluster
import MKExplaining
import Testing

@testable import MKStress

/// `stress explain` names the kills and pauses of a run, and does not let them hide a bug.
@Suite struct DowntimeTests {
  private static let valid = "{:workload {:valid? true}, :valid? true}"
  private static let n0 = #"{"n0" :any-result}"#
  private static let faults = [("kill", "start", "killed"), ("pause", "resume", "paused")]

  private func timeOut(_ writer: inout StoreWriter) {
    writer.append(.echo(0, type: "info", error: ":net-timeout"))
    writer.wait(seconds: 6)
  }

  private func explain(_ writer: StoreWriter, log: String = "") throws -> StoreExplanation {
    StoreExplanation(try writer.read(results: Self.valid, log: LogText.head() + log))
  }

  @Test(arguments: faults, [true, false])
  func theTimeoutsOfAFaultThatLastsToTheEndGetNoWarning(
    fault: (String, String, String), hasJournal: Bool
  ) throws {
    var writer = try StoreWriter(.echo(1))
    writer.nemesis(fault.0, Self.n0)
    for _ in 0..<4 { timeOut(&writer) }
    if !hasJournal { writer.removeJournal() }
    let explanation = try explain(writer)
    #expect(explanation.anomalies.map(\.cause) == ["Maelstrom \(fault.2) the node."])
    #expect(explanation.comparison.verdict == .valid && explanation.sentences == [])
  }

  @Test(arguments: faults)
  func aTimeoutOfARunningNodeIsStillReported(begin: String, end: String, verb: String) throws {
    var writer = try StoreWriter(.echo(1))
    writer.nemesis(begin, Self.n0)
    for _ in 0..<4 { timeOut(&writer) }
    writer.nemesis(end, Self.n0)
    writer.nemesis(begin, #"{"n1" :done}"#)
    writer.wait(seconds: 1)
    timeOut(&writer)
    writer.append(.echo(2))
    let explanation = try explain(writer)
    #expect(explanation.diagnostics.map(\.count) == [1, 4])
    #expect(explanation.diagnostics.first?.cause.contains("the handler is blocked") == true)
    #expect(explanation.diagnostics.last?.cause.contains(verb) == true)
    #expect(explanation.comparison.outcome.warnings == ["1 of 3 echo requests timed out."])
  }

  @Test(arguments: ["kill", "pause"], [0, 2] as [Int64])
  func aFaultExplainsAnEarlierRequestOnlyIfItFollowsSoon(fault: String, seconds: Int64) throws {
    var writer = try StoreWriter(.echo(1), .echo(2, type: "info", error: ":net-timeout"))
    writer.wait(seconds: seconds)
    writer.nemesis(fault, Self.n0)
    #expect(
      try explain(writer).diagnostics.map { $0.cause.hasPrefix("Maelstrom") } == [seconds == 0])
  }

  @Test(arguments: faults)
  func onlyAPauseExplainsARequestDirectlyAfterIt(begin: String, end: String, verb: String) throws {
    var writer = try StoreWriter(.echo(1))
    for name in [begin, end] { writer.nemesis(name, Self.n0) }
    timeOut(&writer)
    #expect(try explain(writer).diagnostics.map { $0.cause.contains(verb) } == [begin == "pause"])
  }

  @Test(
    arguments: [
      ("kill resume", .kill), ("pause start", .pause), ("pause kill resume", .kill),
      ("pause kill start", nil), ("kill pause start", nil), ("kill kill start", nil),
      ("pause pause resume", nil), ("start resume", nil),
    ] as [(String, FaultKind?)])
  func overlappingFaultsFollowTheProcess(operations: String, active: FaultKind?) throws {
    var writer = try StoreWriter(.echo(1))
    for name in operations.split(separator: " ") { writer.nemesis(String(name), Self.n0) }
    let later: Int64 = 2_000_000_000
    #expect(try writer.read().downtimes.first(of: "n0", during: later...later)?.kind == active)
  }

  @Test(arguments: [
    "{}", "nil", ":all", #""n0""#, #"["n0"]"#, #"#{"n0" "n1"}"#, "{:n0 1}", #"{"n0"}"#,
    #"[:isolated {"n0" #{"n1"}}]"#,
  ])
  func aValueWithoutAMapOfNodesChangesNothing(value: String) throws {
    let texts = try ["kill", "pause", "start", "resume", "unknown-fault"].map { name in
      var writer = try StoreWriter(.echo(1))
      writer.nemesis(name, value, target: ":one")
      timeOut(&writer)
      return try explain(writer).text(columnCount: nil)
    }
    #expect(Set(texts).count == 1)
  }

  @Test(arguments: [("kill", n0, true), ("kill", "{}", false), ("pause", n0, false)])
  func lostDataListsTheRestart(fault: String, result: String, isListed: Bool) throws {
    var writer = try StoreWriter(.send("1", 1, at: 0))
    writer.nemesis(fault, result)
    for end in ["start", "resume"] { writer.nemesis(end, Self.n0) }
    writer.append(.send("1", 2, at: 0))
    writer.append(.poll("1", [(0, 2)]))
    let cause = try #require(explain(writer).anomalies.first).cause
    #expect(cause.contains("killed and restarted") == isListed, "\(cause)")
  }

  @Test func aMessageIsLostToTheFaultThatItMet() throws {
    var writer = try StoreWriter(.echo(1))
    let grudge = #"[:isolated {"n1" #{"n0"}}]"#
    writer.nemesis("start-partition", grudge, target: ":one")
    writer.appendLostMessage(to: "n1")
    writer.wait(seconds: 2)
    writer.nemesis("kill", #"{"n1" :killed}"#, target: ":one")
    writer.appendLostMessage(to: "n1")
    writer.nemesis("stop-partition", ":network-healed")
    writer.nemesis("start", #"{"n1" :started}"#)
    writer.wait(seconds: 2)
    // This one is still in flight at the next kill.
    writer.appendLostMessage(to: "n1")
    writer.wait(seconds: 1)
    writer.nemesis("kill", #"{"n1" :killed}"#)
    let messages = StoredMessages(try writer.read())
    #expect(messages.log.entries.map(\.fate) == [.lostToPartition, .lostToKill, .lostToKill])
    #expect(messages.faults.map { $0.end != nil } == [true, true, false])
    #expect(!messages.areSlow)
  }

  @Test(arguments: ["n0", "n1"], [true, false])
  func aLateReplyMentionsThePauseOfItsNode(node: String, hasJournal: Bool) throws {
    var writer = try StoreWriter(.echo(1))
    writer.nemesis("pause", #"{"\#(node)" :paused}"#)
    timeOut(&writer)
    writer.nemesis("resume", #"{"\#(node)" :resumed}"#)
    if !hasJournal { writer.removeJournal() }
    let reply = #":src "n0", :dest "c1", :body {:type "echo_ok", :in_reply_to 2}"#
    let explanation = try explain(writer, log: LogText.rejection(LogText.invalid("dest", reply)))
    let anomaly = try #require(explanation.diagnostics.first)
    #expect(anomaly.kind.rawValue == "node-not-heard" && anomaly.consequence == .invalid)
    #expect(anomaly.cause.contains("was paused") == (node == "n0"))
  }

  /// Maelstrom's default names begin with n1, so a node's number is not its index in the log.
  @Test func aRequestThatTheJournalLacksIsAttributedToItsOwnNode() throws {
    var first = StoreWriter.Operation.echo(1)
    first.node = "n1"
    var writer = try StoreWriter(first)
    writer.nemesis("kill", #"{"n1" :killed}"#)
    writer.append(
      .init(name: "echo", value: "1", type: "info", error: ":net-timeout", exchanges: []))
    writer.truncateNodeJournal(byteCount: 3)
    let run = try writer.read(log: LogText.head(#" :nodes ["n1" "n2"]"#))
    #expect(run.diagnostics.map(\.cause) == ["Maelstrom killed the node."])
  }
}
