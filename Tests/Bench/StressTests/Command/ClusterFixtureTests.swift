import Foundation
import TestSupport
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Python nodes that coordinate through lin-kv: each bug must get Maelstrom's verdict and anomaly.
///
/// The header of Tests/Fixtures/cluster_node.py describes the bugs.
@Suite(.waiting, .needsPython) struct ClusterFixtureTests {
  private func run(
    _ bug: String?, finalSeconds: UInt64 = 60, _ change: (inout Options) -> Void = { _ in }
  ) throws -> KafkaRun {
    let arguments = Python.arguments("cluster_node.py", bug.map { [$0] } ?? [])
    return try KafkaRun(Python.path, arguments, finalSeconds: finalSeconds) {
      $0.nodeCount = 2
      $0.operationCount = 600
      $0.clientCount = 10
      $0.kafka.crashRatio = 0
      $0.recoverySeconds = 0
      change(&$0)
    }
  }

  @Test(arguments: [PayloadShape.integer, .mixed])
  func nodesThatAgreeByCompareAndSetAreValid(shape: PayloadShape) throws {
    let outcome = try run(nil) { $0.kafka.payload = shape }
    outcome.expect(.valid)
    #expect(outcome.result.figures.availability == 1)
    #expect(outcome.result.final.successfulReaderCount == 10)
    #expect(outcome.result.network.servers.delivered > 500)
  }

  @Test func aCoordinationBugDoesNotAffectASingleNode() throws {
    try run("same-offset") { $0.nodeCount = 1 }.expect(.valid)
  }

  @Test(
    arguments: Effort.cases(
      [
        ("race", [.inconsistentOffsets]),
        ("same-offset", [.inconsistentOffsets]),
        ("no-replication", [.inconsistentOffsets]),
        ("lower-later", [.intPollSkip]),
        ("store-twice", [.duplicate]),
        ("commit-error", [.pollSkip]),
      ] as [(String, Set<KafkaAnomaly>)]))
  func eachBugCausesItsAnomaly(bug: String, anomalies: Set<KafkaAnomaly>) throws {
    var outcome = try run(bug, finalSeconds: 1)
    // A race depends on how the system schedules the nodes, so longer runs follow if it does not show. The
    // test can still fail: a checker that misses the anomaly misses it at every length.
    for count in [1200, 2400, 4800] where !outcome.anomalies.isSuperset(of: anomalies) {
      outcome = try run(bug, finalSeconds: 3) { $0.operationCount = count }
    }
    #expect(outcome.judgement.verdict == .invalid)
    #expect(outcome.anomalies.isSuperset(of: anomalies), "\(outcome.anomalies)")
  }

  @Test func aRecordDroppedInAPartitionIsALostWrite() throws {
    let outcome = try run("lost-in-partition", finalSeconds: 3) {
      $0.inject([.partition], every: 0.5, operationCount: 1200)
    }
    #expect(outcome.judgement.verdict == .invalid)
    #expect(outcome.anomalies.contains(.lostWrite), "\(outcome.anomalies)")
    #expect(outcome.result.network.servers.lostToPartitions > 0)
  }
}
