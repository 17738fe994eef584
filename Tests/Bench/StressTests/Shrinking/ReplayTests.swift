import Foundation
import TestSupport
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Replays against real nodes.
@Suite(.waiting) struct ReplayTests {
  /// Random subsets of a generated run, which no generator would produce.
  private func lists(_ workload: WorkloadName, _ random: inout SeededGenerator) throws -> [Options]
  {
    var options = Options()
    options.workload = workload
    // In these workloads the faulty node is correct only as a single node.
    options.nodeCount = [.kafka, .txnListAppend, .txnRWRegister, .linKV].contains(workload) ? 1 : 2
    options.clientCount = 4
    options.operationCount = 40
    options.seed = random.next()
    options.program = StressProcess.product("FaultyNode")
    options.programArguments = ["correct", workload.rawValue]
    options.recoverySeconds = 0.3
    options.isQuiet = true
    options.trial = TrialSettings()
    let trial = try Trial(options, program: StressProcess.product("FaultyNode"))
    let run = Replay(
      of: trial.record, trial.result.figures, nodeCount: options.nodeCount)
    #expect(run.operations.count == 40)
    return (0..<4).map { _ in
      options.playing(
        run.filtered(nodeCount: options.nodeCount) { _, _ in Bool.random(using: &random) })
    }
  }

  /// Plays a replay on correct nodes that do not retry lost messages.
  private func play(_ text: String, _ workload: String) throws -> Trial {
    var options = Options()
    options.program = StressProcess.product("FaultyNode")
    options.programArguments = ["correct", workload]
    options.isQuiet = true
    options.isStrict = true
    options.recoverySeconds = 0
    options = try options.replaying(text)
    options.trial = TrialSettings()
    return try Trial(options, program: StressProcess.product("FaultyNode"))
  }

  /// These nodes replicate a transaction only after it has committed, so one late message loses an update.
  @Test func aHeldMessageExposesALostUpdate() throws {
    let trial = try play(
      """
      {"options":["--workload","txn-rw-register","--node-count","2"],"held":["n0 n1 1"]}
      {"src":"c2","dest":"n0","body":{"type":"txn","txn":[["r",0,null],["w",0,1]]}}
      {"src":"c3","dest":"n1","body":{"type":"txn","txn":[["r",0,null],["w",0,2]]}}
      """, "txn-rw-register")
    #expect(trial.judgement.complaints.contains("lost-update"))
  }

  @Test(arguments: [
    ("held", "correct g-counter", "wrong-final-read"),
    ("partition", "correct broadcast", "lost"),
  ])
  func aFileOfAnEarlierReleasePlaysAsBefore(name: String, node: String, violation: String) throws {
    try playEarlierFile(name, on: StressProcess.product("FaultyNode"), node, expecting: violation)
  }

  @Test(
    .needsPython,
    arguments: [("repeated-cas faulty", "impossible-read"), ("repeated-cas corrected", nil)])
  func aDelayInAFileOfAnEarlierReleasePlaysAsBefore(node: String, violation: String?) throws {
    let program = StressProcess.fixture("Hunt/node.py")
    try playEarlierFile("delayed", on: program, node, expecting: violation)
  }

  /// Plays a file of release 1.0.0, in which held messages have numbers on their links.
  private func playEarlierFile(
    _ name: String, on program: String, _ arguments: String, expecting violation: String?
  ) throws {
    let path = StressProcess.fixture("Replays/\(name).ndjson")
    let text = try String(contentsOfFile: path, encoding: .utf8)
    var options = try Options().replaying(text)
    #expect(options.replayFile == text)
    (options.program, options.programArguments) = (
      program, arguments.split(separator: " ").map(String.init)
    )
    (options.isQuiet, options.recoverySeconds) = (true, 0.3)
    // A busy machine may let a node's timeout pass unnoticed, or release a message too early.
    let showsViolation = try (0..<10).contains { _ in
      let trial = try Trial(options, program: program)
      #expect(trial.holding.sent.count(where: \.isHeld) == (name == "partition" ? 0 : 1))
      return trial.ruling.violations.first?.name == violation
        && trial.judgement.verdict == (violation == nil ? .valid : .invalid)
    }
    #expect(showsViolation)
  }

  /// One transaction depends on no other, for which Maelstrom calls a whole test invalid.
  @Test func aReplayIsNotInvalidForBeingShort() throws {
    let trial = try play(
      """
      {"options":["--workload","txn-rw-register"]}
      {"src":"c1","dest":"n0","body":{"type":"txn","txn":[["w",0,1]]}}
      """, "txn-rw-register")
    #expect(trial.ruling == .passed && trial.judgement.verdict == .valid)
  }

  @Test func aPartitionLastsFromOneOperationToAnother() throws {
    let trial = try play(
      """
      {"options":["--workload","broadcast","--node-count","2"]}
      {"src":"c4","dest":"n0","body":{"type":"broadcast","message":0}}
      {"begin":"partition","of":["n0 n1"]}
      {"src":"c4","dest":"n0","body":{"type":"broadcast","message":1}}
      {"src":"c5","dest":"n1","body":{"type":"broadcast","message":2}}
      {"end":"partition"}
      {"src":"c4","dest":"n0","body":{"type":"broadcast","message":3}}
      """, "broadcast")
    #expect(trial.judgement.complaints.contains("not-converged"))
    #expect(trial.result.network.servers.lostToPartitions == 1)
    #expect(trial.result.injectedFaults.count == 1)
  }

  /// The node has no journal, so each restart loses what it had acknowledged.
  @Test(arguments: [true, false]) func aKillWithoutRequestsHappens(isTrailing: Bool) throws {
    let read = #"{"src":"c2","dest":"n0","body":{"type":"read"}}"#
    let trial = try play(
      """
      {"options":["--workload","broadcast"]}
      {"src":"c2","dest":"n0","body":{"type":"broadcast","message":0}}
      {"begin":"kill","of":["n0"]}
      {"end":"kill"}
      {"begin":"kill","of":["n0"]}
      {"end":"kill"}
      \(isTrailing ? "" : read)
      """, "broadcast")
    #expect(trial.result.injectedFaults.count == 2 && trial.result.nodes[0].startCount == 3)
    #expect(trial.judgement.verdict != .valid)
  }

  @Test func offsetsAreSentAsWrittenAndASeekIsNotAnAnomaly() throws {
    let bodies = [
      #""key":"k1","msg":"hello","type":"send""#, #""key":"k1","msg":0,"type":"send""#,
      #""key":"k1","msg":{"a":[1]},"type":"send""#, #""offsets":{"k1":0},"type":"poll""#,
      #""offsets":{"k1":0,"other":5},"type":"poll""#, #""offsets":{"k1":2},"type":"poll""#,
      #""offsets":{"k1":1,"other":9},"type":"commit_offsets""#,
      #""keys":["k1"],"type":"list_committed_offsets""#,
    ]
    let lines = bodies.map { #"{"src":"c1","dest":"n0","body":{\#($0)}}"# }
    var options = Options()
    options.isQuiet = true
    options.isStrict = true
    options = try options.replaying(([#"{"options":[]}"#] + lines).joined(separator: "\n"))
    let trial = try Trial(options, program: StressProcess.product("maelstrom-kafka"))
    #expect(trial.judgement.complaints == [] && trial.judgement.verdict == .valid)
    var position: Int64 = 0
    for body in [#""type":"init""#] + bodies {
      let line = try #require(trial.record.requests.line(at: position))
      #expect(String(decoding: line, as: UTF8.self).contains(body))
      position += Int64(line.count + 1)
    }
  }

  @Test(arguments: WorkloadName.allCases)
  func anySubsetOfARunIsValidOnACorrectNode(workload: WorkloadName) throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(1) {
      let lists = try lists(workload, &random)
      var okCount = 0
      for trial in TrialPool(program: StressProcess.product("FaultyNode")).playAll(lists) {
        let trial = try #require(trial)
        #expect(trial.judgement.complaints == [])
        #expect(trial.judgement.verdict != .invalid, "\(trial.judgement.reasons)")
        #expect(
          trial.result.figures.operationCount == trial.options.replay?.operations.count)
        // A node that only returns errors is valid too. Only lin-kv has requests that a correct node rejects.
        let counts = trial.result.figures.counts
        #expect(counts.info == 0 && (counts.fail == 0 || workload == .linKV), "\(counts)")
        okCount += counts.ok
      }
      #expect(okCount > 0)
    }
  }
}
