import MKChecking
import MKExplaining
import Testing

@testable import MKMaelstromStore
@testable import MKStress

/// The options and problems that `jepsen.log` records.
@Suite struct RunLogTests {
  private static let valid = "{:workload {:valid? true}, :valid? true}"

  @Test(arguments: ["\n", "\r\n"]) func optionsAreReadAsMaelstromPrintsThem(newline: String) throws
  {
    let options = """
       :availability :total
       :nodes
       ["n0"
        "n1"]
       :workload :txn-rw-register
       :consistency-models
       (:read-committed :snapshot-isolation)
      """
    let results = LogText.info(
      "jepsen.core: {:perf {}\n :availability {:valid? true}\n :workload {}}")
    let text = (LogText.head(options) + results).replacing("\n", with: newline)
    let run = try StoreWriter(.init(name: "txn", value: "[[:w 9 1]]", exchanges: [])).read(
      log: text)
    let log = try #require(run.log)
    #expect(
      log.nodes == ["n0", "n1"] && log.availability == .total && log.workload == .txnRWRegister)
    #expect(log.models == ["read-committed", "snapshot-isolation"])
    _ = run.judge()
    #expect(run.inferredModel == nil)
  }

  @Test func anUnknownModelNeverMakesARunInvalid() throws {
    // The second read misses a completed write, which only strict serializability forbids.
    let writer = try StoreWriter(
      .init(name: "txn", value: "[[:append 9 1]]", exchanges: []),
      .init(name: "txn", value: "[[:r 9 nil]]", result: "[[:r 9 [1]]]", exchanges: []),
      .init(name: "txn", value: "[[:r 9 nil]]", result: "[[:r 9 []]]", exchanges: []))
    let run = try writer.read(log: LogText.head())
    let comparison = VerdictComparison(run.judge(), run)
    #expect(comparison.verdict == .unknown)
    #expect(comparison.modelRemark?.contains("judged as serializable") == true)
  }

  private static func reply(to client: String, _ type: String, _ number: Int) -> String {
    LogText.invalid(
      "dest", #":src "n0", :dest "\#(client)", :body {:type "\#(type)", :in_reply_to \#(number)}"#)
  }

  private static func notJSON(_ line: String) -> String {
    "Node n0 printed a line to STDOUT which was not well-formed JSON:\n\(line)\nDid you mean to encode"
  }

  private static func malformed(_ message: String, _ mismatches: String) -> String {
    "Malformed network message. Node n0 tried to send the following message via STDOUT:\n\n"
      + "\(message)\n\nThis is malformed because:\n\n\(mismatches)\n\nSee doc/protocol.md"
  }

  private static let rejections: [(warning: String, text: String, cause: String)] = [
    (notJSON("got 4"), #"printed a line that is not JSON: "got 4""#, "belongs on stderr"),
    (notJSON(#"{"src":"n0","de"#), "printed a line that is not JSON", "incomplete"),
    (
      malformed(#"{:dest "n1", :src nil}"#, "{:src (not (instance? java.lang.String nil))}"),
      "(src is null and must be a string)", "src and dest"
    ),
    (malformed("{:body {}}", "{:src missing-required-key}"), "a blank line", "two newlines"),
    ("Exception: nth not supported on this type: Character", "is a JSON string", "encoded twice"),
    ("Exception: nth not supported on this type: Integer", "is a JSON array", "one JSON object"),
    (
      "Exception: Don't know how to create ISeq from: java.lang.Long", "a number", "one JSON object"
    ),
    (
      LogText.invalid("source", #":src "", :dest "c1""#), #"src is "" and must be "n0""#,
      "before it knew"
    ),
    (
      LogText.invalid("source", #":src "x", :dest "c1""#), #"src is "x""#, "src must be the node_id"
    ),
    (
      LogText.invalid("dest", #":src "n0", :dest "n1""#), "n1, which had not been started",
      "concurrently"
    ),
    (
      LogText.invalid("dest", #":src "n0", :dest "lin-kv""#), "had not been started", "concurrently"
    ),
    (
      LogText.invalid("dest", #":src "n0", :dest "n2""#), #""n2", which does not exist"#, "node_ids"
    ),
    (
      LogText.invalid("dest", #":src "n0", :dest "c1", :body {}"#), "no integer in_reply_to",
      "only replies"
    ),
    (reply(to: "c0", "init_ok", 1), "answered init twice", "must be answered once"),
    (reply(to: "c1", "echo_ok", 1), "had already been answered", "answered twice"),
    (reply(to: "c1", "echo_ok", 2), "had timed out", "later than 5 s"),
    (reply(to: "c7", "echo_ok", 1), "had sent no request", "src of its request"),
  ]

  @Test(arguments: rejections)
  func theRejectedLineIsExplained(warning: String, text: String, cause: String) throws {
    let writer = try StoreWriter(.echo(1), .echo(2, type: "info", error: ":net-timeout"))
    let run = try writer.read(results: Self.valid, log: LogText.head() + LogText.rejection(warning))
    let anomaly = try #require(run.diagnostics.first)
    #expect(anomaly.kind.rawValue == "node-not-heard")
    #expect(anomaly.explanations[0].summary.contains(text), "\(anomaly.explanations[0].summary)")
    #expect(anomaly.cause.contains(cause), "\(anomaly.cause)")
  }

  @Test func anInitOKAfterTheTimeoutIsNotASecondOne() throws {
    var writer = try StoreWriter()
    writer.setUp("init")
    let log = LogText.head() + LogText.rejection(Self.reply(to: "c0", "init_ok", 1), second: 21)
    let run = try writer.read(log: log, hasHistory: false)
    #expect(run.diagnostics.map(\.cause) == ["The reply came later than 10 s after its request."])
  }

  /// Without the option, the history shows the workload.
  @Test(arguments: [" :workload :lin-kv", ""])
  func aLateReplyInLinKVHasThatWorkloadsTimeout(option: String) throws {
    let writer = try StoreWriter(
      .init(
        name: "cas", value: "[0 [1 2]]", type: "info", error: ":net-timeout",
        exchanges: [([("type", .string("cas"))], nil)]))
    let log = LogText.head(option) + LogText.rejection(Self.reply(to: "c1", "cas_ok", 1))
    let causes = try writer.read(log: log).diagnostics.map(\.cause)
    #expect(causes == ["The reply came later than 1 s after its request."])
  }

  /// Clients and nodes leave the network at the end, while messages to them are still being sent.
  @Test(
    arguments: ["c1", "n1"],
    ["jepsen.core: Run complete, writing", "maelstrom.db: Tearing down n1"])
  func aMessageAfterTheLoadIsNotAViolation(destination: String, end: String) throws {
    let warning = LogText.rejection(Self.reply(to: destination, "gossip", 1))
    let log = LogText.head() + LogText.info(end) + warning
    #expect(try StoreWriter(.echo(1)).read(results: Self.valid, log: log).diagnostics.isEmpty)
  }

  @Test func aRunThatWasInterruptedBeforeInitIsExplained() throws {
    let log = LogText.head() + LogText.rejection(Self.notJSON("starting up"))
    let run = try StoreWriter().read(log: log, hasHistory: false)
    let summaries = run.diagnostics.flatMap(\.explanations).map(\.summary)
    #expect(summaries == [#"n0 printed a line that is not JSON: "starting up"."#])
  }

  @Test func failedRequestsAreExplainedWithoutAJournal() throws {
    let malformed =
      "indeterminate: Malformed RPC response. Maelstrom sent\n\n... but instead received\n\n"
      + "{:type \"echo_ok\",\n :in_reply_to 1}\n\nThis is malformed because:\n\n"
      + "{:echo missing-required-key}\n\nSee doc/protocol.md for more guidance.\n"
    var log = LogText.head(" :nodes [\"n0\" \"n1\"]\n :concurrency 2")
    for (process, error) in [malformed, ":net-timeout", #"[:abort "no"]"#].enumerated() {
      log += LogText.operation("\(process)", ":invoke", ":echo", #""Hi""#)
      log += LogText.operation("\(process)", ":info", ":echo", #""Hi""#, error)
    }
    let run = try StoreWriter().read(log: log, hasHistory: false)
    #expect(
      run.diagnostics.flatMap(\.explanations).map(\.summary) == [
        #"n0 answered the echo "Hi" of process 0 at 0.000000 s with {:type "echo_ok", :in_reply_to 1}, "#
          + "which is malformed: echo is missing.",
        #"n1 did not answer the echo "Hi" of process 1 at 0.000000 s before the timeout."#,
        #"14 abort "no": once, in answer to echo."#,
      ])
    #expect(!StoredMessages(run).areNone && !StoredMessages(run).haveAllArrived)
  }

  @Test func theLastLineOfAnInterruptedLogIsNotTrusted() throws {
    let log =
      LogText.head() + LogText.operation("0", ":invoke", ":generate", "nil")
      + LogText.operation("0", ":ok", ":generate", "12")
      + LogText.operation("0", ":invoke", ":generate", "nil")
      + LogText.operation("0", ":ok", ":generate", "123").dropLast(2)
    #expect(try StoreWriter().read(log: log, hasHistory: false).judge().verdict == .unknown)
  }
}
