import Foundation
import MKPlatform
import TestSupport
import Testing

@testable import MKNode
@testable import Maelstrom

/// Clusters uphold their guarantees under every fault.
///
/// Method: each seed determines a plan (nodes, keys, faults, limits, load) and everything that
/// happens. `SEED=… swift test --filter ClusterSimulationTests` repeats one run, and `TRACE=1`
/// prints each message that arrives. `scripts/simulate` makes many runs.
@Suite struct ClusterSimulationTests {
  static func number(_ name: String) -> UInt64? {
    ProcessInfo.processInfo.environment[name].flatMap { UInt64($0) }
  }

  static func run(_ seed: UInt64) throws -> ClusterSimulation {
    var random = SeededGenerator(seed: seed)
    let simulation = try ClusterSimulation(.random(&random), seed: seed)
    if number("TRACE") != nil {
      simulation.network.alter = { [unowned simulation] line in
        print(simulation.network.time, String(decoding: line.dropLast(), as: UTF8.self))
        return line
      }
    }
    try simulation.run()
    return simulation
  }

  /// With `EACH_RESULT=1`, this prints a line for each seed and continues after a failure.
  @Test func clustersAreValidUnderEveryFault() throws {
    let first =
      Self.number("SEED") ?? Self.number("FIRST_SEED") ?? UInt64.random(in: 0...1 << 32)
    let count =
      Self.number("SEED") == nil ? Self.number("SIMULATIONS") ?? UInt64(Effort.rounds(20)) : 1
    let printsEachResult = Self.number("EACH_RESULT") != nil
    print("clustersAreValidUnderEveryFault: SEED=\(first) and \(count - 1) more")
    for seed in first..<first + count {
      let simulation = try Self.run(seed)
      let failures = simulation.failures
      if printsEachResult {
        let line = "cluster \(seed) \(failures.first?.description ?? "valid")\n"
        FileHandle.standardError.write(Data(line.utf8))
      } else {
        try #require(failures.isEmpty, "SEED=\(seed): \(simulation.plan)")
      }
    }
  }

  /// Plans that make a rare scenario frequent; the test fails if none of the runs reaches it.
  @Test(arguments: [
    (
      ClusterExemption.dataOfAConflictedNode,
      ClusterPlan(outages: [.wipe], writesToWipedNodes: true)
    ),
    (
      .lossAtAllNodes,
      ClusterPlan(nodeCount: 3, syncPolicy: .never, outages: [.powerFailureOfAllNodes])
    ),
    (.lowerCommitAfterALoss, ClusterPlan(nodeCount: 3, outages: [.replacement], isReliable: true)),
  ])
  func theRulesHoldInARunThatNeeds(_ exemption: ClusterExemption, _ plan: ClusterPlan) throws {
    var random = SeededGenerator()
    for _ in 0..<100 {
      let simulation = try ClusterSimulation(plan, seed: random.next())
      try simulation.run()
      try #require(simulation.failures.isEmpty)
      if simulation.checker.losses.exemptions.contains(exemption) { return }
    }
    Issue.record("no run has needed the exemption")
  }

  /// The first message of a peer names no incarnation, so it looks as if the peer knew none.
  @Test func aGreetingFromBeforeAWipeDoesNotHideTheLoss() throws {
    let simulation = try ClusterSimulation(
      ClusterPlan(outages: [.wipe], duration: .seconds(12)), seed: 1)
    var greetings: [String: [UInt8]] = [:]
    simulation.network.alter = { line in
      let text = String(decoding: line, as: UTF8.self)
      if !text.contains(#""to""#), let sender = text.firstMatch(of: /"src":"(n\d)"/) {
        greetings[String(sender.1)] = line
      }
      return line
    }
    var (startCounts, repeatCount) = ([1, 1], 0)
    simulation.watch = { simulation in
      for node in 0...1 where startCounts[node] < simulation.states[node].startCount {
        startCounts[node] += 1
        guard let line = greetings["n\(1 - node)"] else { continue }
        simulation.network.route(line, of: "n\(1 - node)")
        repeatCount += 1
      }
    }
    try simulation.run()
    #expect(simulation.failures.isEmpty && repeatCount > 1)
  }

  /// The restored node may lack an old record without noticing it, but must receive new ones.
  @Test(arguments: [false, true])
  func onlyAMissingRecordFromAfterARestoreIsAStall(isNew: Bool) {
    var checker = ClusterChecker(keyCount: 1, nodeCount: 2)
    let value = checker.beginSend(to: 0, at: Instant(nanoseconds: isNew ? 3 : 1))
    checker.recordRestore(of: 0, at: Instant(nanoseconds: 2))
    checker.finish(0, finals: [[], [SeenRecord(offset: 1, value: value)]], lists: [nil, nil])
    #expect(checker.failures.map(\.rule) == (isNew ? [.restoredNodesDoNotStall] : []))
  }

  /// A partitioned node has kilobytes of one key to send, in short messages that are reordered.
  ///
  /// Its peer buffers only half a kilobyte of early messages, so most are dropped and
  /// retransmitted.
  @Test(arguments: 0..<5 as Range<UInt64>)
  func manyShortMessagesThatOvertakeEachOtherArriveInTime(seed: UInt64) throws {
    let options = ReplicationOptions(
      messageByteCountMax: 600, windowByteCountMax: 3_000,
      heldByteCountMax: 500)
    let plan = ClusterPlan(
      keyCount: 1, latency: .exponential(mean: .milliseconds(400)), partitionInterval: .seconds(3),
      options: options, duration: .seconds(12), rate: 60, skew: 100, paddingMax: 60)
    let simulation = try ClusterSimulation(plan, seed: seed)
    try simulation.run()
    #expect(simulation.failures.isEmpty)
  }

  @Test func aSeedRepeatsARunExactly() throws {
    for seed in 0..<3 as Range<UInt64> {
      let runs = try (0..<2).map { _ in
        let simulation = try Self.run(seed)
        return [
          simulation.network.serverMessageCount, simulation.checker.acknowledgedCount,
          Int(simulation.network.time / .nanoseconds(1)),
        ]
      }
      #expect(runs[0] == runs[1])
    }
  }
}
