import Foundation
import TestSupport
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKPlatform
@testable import MKStress

/// The smallest runs that show known faults are found.
@Suite(.waiting) struct ShrinkerTests {
  /// A fault, and the fewest operations that show it with one client on each node.
  struct Case: Sendable, CustomTestStringConvertible {
    let workload: WorkloadName
    let fault: String
    let minimum: Int
    var nodeCount = 1
    var isStrict = false
    /// Whether the node stops answering.
    var isSilent = false
    /// Whether it is one of Tests/Fixtures/cluster_node.py.
    var usesClusterFixture = false
    /// Whether it shows only under a partition.
    var needsPartition = false

    var testDescription: String { "\(workload.rawValue) \(fault)" }
  }

  /// Shrinks a run with the fault, and checks that the result is nearly minimal and always fails.
  private func search(
    _ fault: Case, _ change: (inout Options) -> Void = { _ in }
  ) throws -> SmallRun {
    var options = Options()
    options.workload = fault.workload
    options.nodeCount = fault.nodeCount
    options.isStrict = fault.isStrict
    options.clientCount = 4 * fault.nodeCount
    options.operationCount = 400
    options.timeLimitSeconds = 600
    options.recoverySeconds = 0.3
    options.programArguments = [fault.fault, fault.workload.rawValue]
    options.isQuiet = true
    // The limit must not be reached, even on a busy machine.
    options.shrinkSeconds = 600
    var program = StressProcess.product("FaultyNode")
    if fault.usesClusterFixture {
      program = Python.path
      options.programArguments = Python.arguments("cluster_node.py", [fault.fault])
      options.operationCount = 1200
    }
    options.program = program
    options.trial = TrialSettings()
    if fault.needsPartition {
      options.operationCount = 300
      options.ratePerSecond = 100
      options.faults = FaultOptions(kinds: [.partition], interval: 1, onlyEffective: true)
    }
    if fault.isSilent {
      options.operationCount = 310
      options.trial = TrialSettings(replyTimeoutNanoseconds: 500_000_000, waitsForMissing: false)
    }
    change(&options)
    // The nodes are real processes, so a race may not show, or not reliably, with one seed. The test still fails
    // if no seed gives a short run, or if a run that does not depend on timing is not minimal.
    for seed in 7..<27 as Range<UInt64> {
      options.seed = seed
      let trial = try Trial(options, program: program)
      let judgement = fault.isSilent ? trial.judgement : judgementWithASlowReply(trial)
      guard let small = Shrinker.run(judgement, trial.record) else { continue }
      let run = small.trial.options
      let isShort = (1...fault.minimum + 2).contains(run.replay?.operations.count ?? 0)
      // Ten clusters at once may be too slow for a partition to take effect in time.
      let alwaysFails = fault.needsPartition || small.failures.count == small.failures.of
      if isShort, alwaysFails, run.network.isInstant { return small }
      // On a busy machine a held message may be released before it is overtaken, so that search is repeated.
      let dependsOnTime = !run.network.isInstant || run.replay?.holds != []
      try #require(dependsOnTime, "\(small.text(columnCount: 79))")
    }
    throw BenchFailure("no seed leads to a short run that always fails")
  }

  /// Adds a reply that took a second, so that a node which the machine delays does not time out in a replay.
  ///
  /// The shrinker derives its reply timeout from the slowest reply of the original run.
  private func judgementWithASlowReply(_ trial: Trial) -> RunJudgement {
    var result = trial.result
    result.figures.record(0, outcome: .ok, nanoseconds: 1_000_000_000, at: 0)
    return RunJudgement(of: result, trial.record)
  }

  private static let quickCases = [
    Case(workload: .broadcast, fault: "lose-value", minimum: 1, nodeCount: 3),
    Case(workload: .txnRWRegister, fault: "show-intermediate", minimum: 1),
  ]

  /// Each of these cases starts hundreds of processes.
  private static let slowCases = [
    Case(workload: .gCounter, fault: "add-twice", minimum: 10, nodeCount: 2),
    Case(workload: .uniqueIDs, fault: "repeat-id", minimum: 25),
  ]

  /// These cases take most of a minute on an idle machine.
  private static let longCases = [
    // Once in fifty; a lost record shows by one behind it.
    Case(workload: .kafka, fault: "drop", minimum: 51),
    Case(workload: .kafka, fault: "duplicate-offset", minimum: 50),
    Case(workload: .kafka, fault: "overwrite", minimum: 50),
    Case(workload: .kafka, fault: "store-twice", minimum: 50),
    Case(workload: .kafka, fault: "refuse-but-store", minimum: 50),
    // Every fifth poll, the last of which is of the final phase; so many sends, and four polls.
    Case(workload: .kafka, fault: "skip-in-poll", minimum: 7),
    Case(workload: .kafka, fault: "reverse-poll", minimum: 6),
    Case(workload: .kafka, fault: "go-back", minimum: 5),
    Case(workload: .kafka, fault: "hide-newest", minimum: 1),
    // Every fifth poll, and two more sends to reach the offset.
    Case(workload: .kafka, fault: "invent", minimum: 9),
    // At the 300th line, the first of which is init.
    Case(workload: .kafka, fault: "die", minimum: 299),
    Case(workload: .kafka, fault: "abort", minimum: 299),
    Case(workload: .kafka, fault: "debug-text", minimum: 299),
    Case(workload: .kafka, fault: "unknown-destination", minimum: 299),
    Case(workload: .kafka, fault: "late", minimum: 300, isSilent: true),
    Case(workload: .kafka, fault: "stop", minimum: 299, isSilent: true),
    Case(workload: .kafka, fault: "no-newline", minimum: 299, isSilent: true),
    Case(workload: .echo, fault: "echo-other", minimum: 50),
    Case(workload: .uniqueIDs, fault: "mixed-ids", minimum: 25),
    Case(workload: .broadcast, fault: "never-on-one", minimum: 1, nodeCount: 3, isStrict: true),
    Case(workload: .broadcast, fault: "invent-value", minimum: 3, nodeCount: 3, isStrict: true),
    Case(workload: .broadcast, fault: "list-twice", minimum: 3, nodeCount: 3, isStrict: true),
    Case(workload: .gSet, fault: "forget-value", minimum: 4, nodeCount: 3),
    Case(workload: .gCounter, fault: "lose-add", minimum: 10, nodeCount: 3),
    Case(workload: .gCounter, fault: "stale-counter", minimum: 1, nodeCount: 3),
    Case(workload: .txnRWRegister, fault: "miss-own-writes", minimum: 1, isStrict: true),
    Case(workload: .txnRWRegister, fault: "interleave", minimum: 3, isStrict: true),
    // Once in ten; another transaction shows it.
    Case(workload: .txnListAppend, fault: "refuse-but-store", minimum: 11),
    Case(workload: .txnListAppend, fault: "stale-read", minimum: 10),
    Case(workload: .linKV, fault: "stale-read", minimum: 47),
    Case(workload: .linKV, fault: "cas-from-anything", minimum: 47),
    Case(workload: .kafka, fault: "race", minimum: 2, nodeCount: 2, usesClusterFixture: true),
    Case(
      workload: .kafka, fault: "same-offset", minimum: 2, nodeCount: 2, usesClusterFixture: true),
    Case(
      workload: .kafka, fault: "no-replication", minimum: 2, nodeCount: 2, usesClusterFixture: true),
    // Every twentieth send.
    Case(
      workload: .kafka, fault: "store-twice", minimum: 20, nodeCount: 2, usesClusterFixture: true),
    Case(
      workload: .kafka, fault: "lower-later", minimum: 22, nodeCount: 2, usesClusterFixture: true),
    // Every third commit.
    Case(
      workload: .kafka, fault: "commit-error", minimum: 9, nodeCount: 2, usesClusterFixture: true),
    // One record is lost, and others show that it is missing.
    Case(
      workload: .kafka, fault: "lost-in-partition", minimum: 3, nodeCount: 3,
      usesClusterFixture: true,
      needsPartition: true),
  ]

  private static let cases: [Case] =
    quickCases + (Effort.isFull ? slowCases : []) + (Effort.isExhaustive ? longCases : [])

  @Test(arguments: cases.filter { !$0.usesClusterFixture })
  func theSmallestRunIsFound(fault: Case) throws {
    try expectShortReport(of: fault)
  }

  @Test(
    .needsPython, .enabled(if: Effort.isExhaustive), arguments: cases.filter(\.usesClusterFixture))
  func theSmallestRunOfAClusterInPythonIsFound(fault: Case) throws {
    try expectShortReport(of: fault)
  }

  private func expectShortReport(of fault: Case) throws {
    let small = try search(fault)
    let text = small.text(columnCount: 79)
    #expect(text.contains(small.violationName) && text.split(separator: "\n").count < 50, "\(text)")
  }

  @Test func aSearchWhoseTimeHasPassedTriesNothing() throws {
    let node = StressProcess.product("FaultyNode")
    var options = try Options.table.parsed([
      "-w=unique-ids", "--count=100", "--shrink-time=10", "--bin", node, "--args=repeat-id",
    ])
    options.trial = TrialSettings()
    options.isQuiet = true
    let trial = try Trial(options, program: node)
    #expect(!trial.judgement.complaints.isEmpty)
    #expect(Shrinker.run(trial.judgement, trial.record, start: 0)?.counts == nil)
  }

  /// A value is lost only if its first message is overtaken.
  ///
  /// The original run holds messages until the cluster is idle, because no fixed delay suffices on a busy machine.
  @Test(.enabled(if: Effort.isFull)) func aRareRaceIsFoundByMessagesThatAreHeldBack() throws {
    let fault = Case(
      workload: .broadcast, fault: "early-relay", minimum: 1, nodeCount: 3, isStrict: true)
    let small = try search(fault) { $0.held = .random(Chance(0.05), seed: 1) }
    #expect(small.text(columnCount: 79).contains("is held until the cluster is idle"))
  }

  /// These nodes send each value once.
  @Test func aFailureThatNeedsAPartitionKeepsOneLink() throws {
    let fault = Case(workload: .broadcast, fault: "correct", minimum: 1, nodeCount: 3)
    let small = try search(fault) {
      $0.faults = FaultOptions(kinds: [.partition], interval: 0.1, onlyEffective: true)
      $0.operationCount = 100
      $0.ratePerSecond = 100
    }
    #expect(small.trial.options.replay?.faults.map(\.targets.count) == [1])
    #expect(small.text(columnCount: 79).contains("partition of n"))
  }

  @Test func briefHoldsReplaceOnlyTheWaitsForIdleness() throws {
    let held = #""src":"n0","dest":"lin-kv","type""#
    let options = try Options().replaying(
      """
      {"options":[]}
      {"src":"c1","dest":"n0","body":{"type":"poll"},"held":[{\(held):"a"},{\(held):"b","delay":7}]}
      """)
    let brief = try #require(options.replay?.withBriefHolds)
    #expect(brief.holds.map(\.message.delayMilliseconds) == [40, 7])
    #expect(brief.withBriefHolds == nil)
  }

  @Test func aFaultDuringWhichNoOperationBeginsIsKept() {
    var run = Replay()
    let body = ReplayBody(inLine: Array(#"{"body":{"type":"read"}}"#.utf8))
    run.operations = [body, body, body].compactMap {
      $0.map { Replay.Operation(client: 0, body: $0) }
    }
    let faults: [(FaultKind, Range<Int>)] = [
      (.partition, 0..<0), (.kill, 1..<1), (.pause, 1..<1), (.pause, 1..<2), (.partition, 3..<3),
    ]
    run.setFaults(faults.map { ReplayFault(kind: $0, targets: ["n0"], operations: $1) })
    #expect(run.faults.map(\.kind) == [.partition, .pause, .kill, .partition])
    #expect(run.faults.map(\.operations) == [0..<1, 1..<2, 1..<1, 2..<3])
  }

  @Test(arguments: [
    (["n0 n1", "n0 n2", "n1 n0", "n2 n0"], "partition between n0 and n1, n2"),
    (["n0 n2", "n1 n2", "n2 n0", "n2 n1"], "partition between n0, n1 and n2"),
    (["n0 n1", "n1 n2", "n2 n0"], "partition of n0 → n1, n1 → n2, n2 → n0"),
  ])
  func aPartitionIsDescribedByItsGroups(links: [String], text: String) {
    #expect(ReplayFault(kind: .partition, targets: links, operations: 0..<1).text == text)
  }

  /// The counter is right as long as no message overtakes another; held back, one always is overtaken.
  @Test(.enabled(if: Effort.isFull)) func anIntermittentFailureIsMadeReliable() throws {
    let fault = Case(workload: .gCounter, fault: "correct", minimum: 2, nodeCount: 2)
    let small = try search(fault) {
      $0.network.latency = 5
      $0.network.distribution = .exponential
      $0.network.delivery = .ideal
    }
    #expect(small.trial.options.replay?.operations.count != 1)
    #expect(small.text(columnCount: 79).contains("is held until the cluster is idle"))
  }
}
