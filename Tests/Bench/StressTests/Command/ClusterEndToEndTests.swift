import TestSupport
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Short but complete runs with several nodes.
@Suite(.waiting) struct ClusterEndToEndTests {
  private func run(
    _ program: String, _ arguments: [String] = [], finalSeconds: UInt64 = 60,
    _ change: (inout Options) -> Void
  ) throws -> KafkaRun {
    try KafkaRun(program, arguments, finalSeconds: finalSeconds) {
      $0.clientCount = 12
      change(&$0)
    }
  }

  private static let ours = StressProcess.product("maelstrom-kafka")

  @Test(arguments: [2, 3, 5])
  func ourNodesAreValidTogether(count: Int) throws {
    let outcome = try run(Self.ours) { $0.nodeCount = count }
    outcome.expect(.valid)
    #expect(outcome.result.figures.availability == 1)
    #expect(outcome.result.final.successfulReaderCount == 12)
    #expect(outcome.result.nodes.map(\.name) == (0..<count).map { "n\($0)" })
    #expect(
      outcome.result.nodes.allSatisfy { $0.ending.usage.peakMemoryByteCount ?? 0 > 1_000_000 })
  }

  // MARK: Faults

  /// Without a journal, our nodes tolerate every kind of fault except kills.
  @Test(
    arguments: Effort.cases(
      [
        [.partition], [.pause], [.oneWay], [.services], [.partition, .pause, .oneWay],
      ] as [Set<FaultKind>]))
  func ourNodesTolerateFaults(kinds: Set<FaultKind>) throws {
    let outcome = try run(Self.ours) {
      $0.nodeCount = 3
      $0.network.latency = 2
      $0.network.loss = 0.05
      $0.network.duplication = 0.05
      $0.network.reordering = 0.05
      $0.inject(kinds, every: 0.2, operationCount: 750)
      $0.recoverySeconds = 1
    }
    outcome.expect(.valid)
    #expect(outcome.result.final.successfulReaderCount == 12)
    let injected = outcome.result.injectedFaults
    #expect(Set(injected.map(\.event.kind)) == kinds)
    #expect(injected.allSatisfy { $0.end ?? 0 >= $0.start && !$0.event.isWithoutEffect })
    let servers = outcome.result.network.servers
    #expect(servers.sent > 0 && servers.delivered > 0)
    if kinds.contains(.partition) { #expect(servers.lostToPartitions > 0) }
  }

  /// A killed node restarts under the same name without its state, and the run continues.
  @Test func aKilledNodeIsRestarted() throws {
    let outcome = try run(Self.ours, finalSeconds: 1) {
      $0.inject([.kill], every: 0.3, operationCount: 1000)
      $0.recoverySeconds = 0
    }
    // It has lost acknowledged records.
    outcome.expect(.invalid)
    let kills = outcome.result.injectedFaults
    #expect(kills.count >= 2 && kills.allSatisfy { $0.event == .kill([0]) && $0.end != nil })
    #expect(outcome.result.nodes[0].startCount == kills.count + 1)
    #expect(outcome.result.figures.counts.ok > 0)
    #expect(outcome.result.figures.timeoutCount == 0)
  }

  /// Nodes that persist their logs recover them, alone and in a cluster.
  @Test(arguments: [1, 3])
  func nodesWithAJournalTolerateKills(count: Int) throws {
    let directory = try TemporaryFolder()
    let outcome = try run(Self.ours, ["--data-dir", directory.path, "--sync", "never"]) {
      $0.nodeCount = count
      $0.inject([.kill, .pause], every: 0.1, operationCount: 750)
      $0.recoverySeconds = count == 1 ? 0 : 1.5
    }
    #expect(outcome.judgement.verdict == .valid, "\(outcome.judgement.reasons)")
    #expect(outcome.result.nodes.contains { $0.startCount > 1 })
    #expect(outcome.result.figures.counts.ok > 0)
  }

  /// The clients of a killed node abandon their requests, so its next incarnation must not receive them.
  @Test func requestsInFlightToAKilledNodeAreDropped() throws {
    let outcome = try run(Self.ours, finalSeconds: 1) {
      $0.nodeCount = 2
      $0.network.latency = 100
      $0.inject([.kill], every: 0.1, operationCount: 120)
      $0.recoverySeconds = 0
    }
    #expect(outcome.result.violations.counts == [:])
    #expect(outcome.result.nodes.contains { $0.startCount > 1 })
  }

  /// The arguments for a shell that runs `commands` if it is this node, and our node otherwise.
  private func script(for node: String, _ commands: String) -> [String] {
    let text = """
      read -r line
      case "$line" in
      *'"node_id":"\(node)"'*) \(commands);;
      *) (echo "$line"; cat) | exec "\(Self.ours)";;
      esac
      """
    return ["-c", text]
  }

  @Test(arguments: [
    ("n1", "echo no >&2; exit 3", "ended before it answered init (exit status 3); its stderr:\nno"),
    ("n2", "exec 1>&-; sleep 60", "closed its stdout before it answered init"),
  ])
  func aNodeThatDoesNotStartIsNamed(node: String, commands: String, reason: String) {
    #expect(throws: BenchFailure("\(node) \(reason)")) {
      try run("/bin/sh", script(for: node, commands)) { $0.nodeCount = 3 }
    }
  }

  @Test func anExitedNodeEndsTheRunUnlessItKeepsGoing() throws {
    // n1 exits after its first request.
    let answer =
      #"{"src":"n1","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}"#
    let arguments = script(for: "n1", "echo '\(answer)'; read -r line; echo enough >&2; exit 0")
    for keepsGoing in [false, true] {
      let outcome = try run("/bin/sh", arguments, finalSeconds: 0) {
        $0.nodeCount = 3
        $0.keepsGoing = keepsGoing
        $0.operationCount = 600
        $0.recoverySeconds = 0
      }
      outcome.expect(.invalid, violations: [.exited: 1])
      #expect(outcome.result.violations.examples.first?.node == "n1")
      #expect(outcome.judgement.stderrExcerpts.first?.lines == ["enough"])
      if keepsGoing {
        // The clients of the other nodes continue, and those of n1 time out.
        #expect(outcome.result.figures.counts.ok > 500)
        #expect(outcome.result.figures.timeoutCount >= 4)
      } else {
        #expect(outcome.result.figures.timeoutCount == 0)
      }
    }
  }
}
