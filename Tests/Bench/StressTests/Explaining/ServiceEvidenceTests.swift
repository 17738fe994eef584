import TestSupport
import Testing

/// The causes that the messages of the services prove or contradict, on real nodes.
@Suite(.waiting, .needsPython) struct ServiceEvidenceTests {
  struct Case: CustomTestStringConvertible, Sendable {
    let mistake: String
    var options: [String] = []
    let requests: [String]
    let anomaly: String
    /// A phrase of the cause, and phrases of the quoted messages.
    let cause: String
    var shown: [String] = []
    var causeCount = 1

    var testDescription: String { mistake }
  }

  private static func request(_ client: Int, _ node: Int, _ body: String, _ isRacing: Bool)
    -> String
  {
    #"{"src":"c\#(client)","dest":"n\#(node)","body":{\#(body)}\#(isRacing ? #","meanwhile":1"# : "")}"#
  }

  private static func sends(to nodes: [Int], isRacing: Bool = false) -> [String] {
    nodes.enumerated().map { index, node in
      request(
        index + 1, node, #""type":"send","key":"0","msg":\#(index + 1)"#, isRacing && index == 0)
    }
  }

  private static func adds(_ member: String, to nodes: [Int], isRacing: Bool = false) -> [String] {
    nodes.enumerated().map { index, node in
      request(index + 1, node, #""type":"add","\#(member)":\#(index + 1)"#, isRacing && index == 0)
    }
  }

  private static let counter = ["--workload", "g-counter", "--node-count", "2", "--seq-kv"]
  /// With this latency, two requests that start together both read before either writes.
  private static let slow = ["--latency", "300", "--delivery", "ideal"]

  private static let cases: [Case] = [
    Case(
      mistake: "UncheckedAppend", options: slow, requests: sends(to: [0, 0], isRacing: true),
      anomaly: "inconsistent-offsets", cause: "computed from an old copy",
      shown: ["lin-kv stores the value", "and erases the value"]),
    Case(
      mistake: "IgnoredFailure", options: slow, requests: sends(to: [0, 0], isRacing: true),
      anomaly: "inconsistent-offsets", cause: "refused the write", shown: ["^^ but it fails"]),
    Case(
      mistake: "DroppingSet", options: ["--workload", "g-set"],
      requests: adds("element", to: [0, 0]), anomaly: "lost",
      cause: "not built from its `from`"),
    Case(
      mistake: "ShortPoll", requests: sends(to: [0, 0]), anomaly: "unseen",
      cause: "Possibly polls stop before the end"),
    Case(
      mistake: "UnwrittenOffset", options: ["--node-count", "2", "--seq-kv", "fresh"],
      requests: sends(to: [0, 1]), anomaly: "inconsistent-offsets", cause: "does not update",
      shown: ["n0 -> seq-kv", "seq-kv -> n1"]),
    Case(
      mistake: "StaleOffset", options: ["--node-count", "2", "--seq-kv", "worst"],
      requests: sends(to: [0, 1]), anomaly: "inconsistent-offsets",
      cause: "old value from seq-kv", shown: ["answers from an old state"], causeCount: 2),
    Case(
      mistake: "StaleCounter", options: counter + ["worst"], requests: adds("delta", to: [1, 0]),
      anomaly: "wrong-final-read", cause: "until the node changes something",
      shown: ["the newest value of the key", "answers from an old state"]),
    Case(
      mistake: "IdleCAS", options: counter + ["worst"], requests: adds("delta", to: [1, 0]),
      anomaly: "wrong-final-read", cause: "changes nothing does not refresh",
      shown: ["answers from an old state", #""from": 1, "to": 1"#]),
    Case(
      mistake: "IdleWrite", options: counter + ["worst"], requests: adds("delta", to: [1, 0]),
      anomaly: "wrong-final-read", cause: "changes nothing does not refresh"),
    Case(
      mistake: "UncheckedCounter", options: counter + ["fresh"] + slow,
      requests: adds("delta", to: [1, 0], isRacing: true), anomaly: "wrong-final-read",
      cause: "not a compare-and-set", shown: ["overwrites the update"]),
    Case(
      mistake: "ForgetfulSet", options: ["--workload", "g-set"],
      requests: adds("element", to: [0, 0]), anomaly: "lost", cause: "computed from an old copy"),
    Case(
      mistake: "EmptySet", options: ["--workload", "g-set"], requests: adds("element", to: [0]),
      anomaly: "lost", cause: "what the service has stored"),
  ]

  private func cause(of name: String, in run: MistakenRun) throws -> String {
    let anomaly = run.anomalies.first { $0["kind"] as? String == name }
    return try #require(anomaly?["usual_cause"] as? String, "\(run.output)")
  }

  @Test(arguments: Effort.cases(cases))
  func theCauseFollowsFromTheMessagesThatAreShown(one: Case) throws {
    let run = try MistakenRun(
      one.mistake, "--recovery 0", replay: [#"{"options":\#(one.options)}"#] + one.requests)
    let cause = try cause(of: one.anomaly, in: run)
    #expect(cause.contains(one.cause), "\(run.output)")
    #expect(cause.split(separator: "; or ").count == one.causeCount, "\(cause)")
    for phrase in one.shown { #expect(run.output.contains(phrase), "\(run.output)") }
  }

  @Test(arguments: [
    ("StoredLog", "kafka", "unseen", "and erases the value"),
    ("CopiedCounter", "g-counter", "wrong-final-read", "and replaces it"),
  ])
  func aLateWriteIsShown(mistake: String, workload: String, anomaly: String, note: String) throws {
    let options = ["--workload", workload, "--delivery", "ideal"]
    let requests =
      workload == "kafka"
      ? Self.sends(to: [0, 0], isRacing: true) : Self.adds("delta", to: [0, 0], isRacing: true)
    let run = try MistakenRun(
      mistake, "--recovery 0",
      replay: [#"{"options":\#(options),"held":["n0 lin-kv 1 2000ms"]}"#] + requests)
    #expect(try cause(of: anomaly, in: run).hasPrefix("An older write to the service overwrites"))
    #expect(run.output.contains(note) && run.page.contains(note))
  }

  @Test func aTotalThatARestartHasResetIsNoLateWrite() throws {
    var requests = Self.adds("delta", to: [0, 0, 0, 0])
    requests.insert(contentsOf: [#"{"begin":"kill","of":["n0"]}"#, #"{"end":"kill"}"#], at: 3)
    let run = try MistakenRun(
      "CopiedCounter", "--recovery 0", replay: [#"{"options":["-w","g-counter"]}"#] + requests)
    let cause = try cause(of: "wrong-final-read", in: run)
    #expect(cause.contains("killed and restarted") && !cause.contains("older write"), "\(cause)")
  }

  @Test(arguments: [true, false]) func aStaleReadIsTheOnlyCauseUnlessANodeWasKilled(hasKill: Bool)
    throws
  {
    var requests = Self.adds("delta", to: [1, 1, 1])
    if hasKill {
      requests.insert(contentsOf: [#"{"begin":"kill","of":["n1"]}"#, #"{"end":"kill"}"#], at: 2)
    }
    let run = try MistakenRun(
      "StaleCounter", "--recovery 0",
      replay: [#"{"options":\#(Self.counter + ["worst"])}"#] + requests)
    let cause = try cause(of: "wrong-final-read", in: run)
    #expect(cause.contains("read an old value from seq-kv"))
    #expect(cause.hasPrefix(hasKill ? "Possibly a node was killed and restarted" : "The node read"))
  }

  @Test(arguments: [
    ("OffByOne", "--seq-kv fresh", false), ("ReplicaCounter", "--concurrency 1", true),
  ])
  func stalenessIsACauseOnlyIfAnOldStateWasServed(mistake: String, options: String, isStale: Bool)
    throws
  {
    let run = try MistakenRun(mistake, "-w g-counter --count 400 --recovery 0 \(options)")
    let causes = run.anomalies.compactMap { $0["usual_cause"] as? String }
    #expect(run.status == 1 && causes.contains { $0.contains("old value from") } == isStale)
  }
}
