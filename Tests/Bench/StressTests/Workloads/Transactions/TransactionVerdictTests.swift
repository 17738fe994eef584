import TestSupport
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Nodes with known faults, end to end: Maelstrom's verdict on each, and the anomalies that it ignores.
@Suite(.waiting) struct TransactionVerdictTests {
  private func run(
    hasLists: Bool, _ fault: String, nodeCount: Int, count: Int = 1000
  ) throws -> WorkloadRun<TransactionHistory> {
    var options = Options()
    options.workload = hasLists ? .txnListAppend : .txnRWRegister
    options.nodeCount = nodeCount
    options.clientCount = 10
    options.operationCount = count
    return try WorkloadRun(TransactionWorkload.self, fault: fault, options)
  }

  private func judge(
    _ run: WorkloadRun<TransactionHistory>, _ model: ConsistencyModel
  ) -> Judgement {
    var history = run.history
    history.model = model
    return history.judge(requests: run.record.requests, replies: run.record.replies)
  }

  /// The rows are Maelstrom's own, of nodes with these faults.
  @Test(
    arguments: [
      ("correct", 2, [], []), ("refuse-but-store", 2, ["G1a"], []),
      ("show-intermediate", 1, ["G1b"], []), ("interleave", 1, ["G1b", "G1c"], []),
      ("miss-own-writes", 2, [], ["own-write-missed"]), ("stale-read", 1, [], []),
      ("invent", 2, [], ["invented"]), ("no-replication", 2, [], ["never-replicated"]),
    ] as [(String, Int, Set<String>, Set<String>)])
  func registersAreJudgedAsByMaelstrom(
    fault: String, nodeCount: Int, invalid: Set<String>, tolerated: Set<String>
  ) throws {
    let run = try run(
      hasLists: false, fault, nodeCount: nodeCount, count: fault == "interleave" ? 2000 : 1000)
    #expect(run.result.violations.kinds.isEmpty)
    let committed = judge(run, .readCommitted)
    #expect(committed.verdict == (invalid.isEmpty ? .valid : .invalid))
    #expect(committed.invalidKinds == invalid)
    #expect(committed.toleratedKinds.isSuperset(of: tolerated))
    if fault == "correct" { #expect(committed.toleratedKinds.isEmpty) }
    let uncommitted = judge(run, .readUncommitted)
    #expect(uncommitted.verdict == .valid)
    #expect(uncommitted.okFraction < 1 || fault != "refuse-but-store")
  }

  @Test(
    arguments: [
      ("correct", []), ("refuse-but-store", ["G1a", "dirty-update"]),
      ("interleave", ["G1b"]), ("store-twice", ["duplicate-elements"]),
      ("stale-read", ["G-single"]), ("drop", ["G0-realtime", "internal"]),
    ] as [(String, Set<String>)])
  func listsAreJudgedByTheStrictestModel(fault: String, invalid: Set<String>) throws {
    let run = try run(hasLists: true, fault, nodeCount: 1)
    let judgement = judge(run, .strictSerializable)
    #expect(judgement.verdict == (invalid.isEmpty ? .valid : .invalid))
    #expect(judgement.invalidKinds.isSuperset(of: invalid), "\(judgement.invalidKinds)")
    if invalid.isEmpty { #expect(judgement.anomalies.isEmpty) }
  }
}
