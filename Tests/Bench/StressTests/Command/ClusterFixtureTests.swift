@testable import Explaining
import Foundation
import TestSupport
import Testing

@testable import Checking
@testable import Driving
@testable import Stress

/// Nodes of another language, which agree by a service of the bench, right and wrong: each mistake gets the
/// verdict and the anomaly that Maelstrom gives it.
///
/// The node is Tests/Fixtures/cluster_node.py, and its head says what each mistake is.
@Suite(.waiting, .enabled(if: python3 != nil, "python3 is not among the programs of PATH"))
struct ClusterFixtureTests {
  private func run(
    _ mistake: String?, finalSeconds: UInt64 = 60, _ change: (inout Options) -> Void = { _ in }
  ) throws -> KafkaRun {
    let node = StressProcess.fixture("cluster_node.py")
    return try KafkaRun(node, mistake.map { [$0] } ?? [], finalSeconds: finalSeconds) {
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
    #expect(outcome.result.final.finishedReaderCount == 10)
    #expect(outcome.result.network.servers.delivered > 500)
  }

  /// It takes two to give out the same offset.
  @Test func aMistakeBetweenNodesIsNoneOfOneNode() throws {
    try run("same-offset") { $0.nodeCount = 1 }.expect(.valid)
  }

  @Test(
    arguments: [
      ("race", [.inconsistentOffsets]),
      ("same-offset", [.inconsistentOffsets]),
      ("no-replication", [.inconsistentOffsets]),
      ("lower-later", [.intPollSkip]),
      ("store-twice", [.duplicate]),
      ("commit-error", [.pollSkip]),
    ] as [(String, Set<KafkaAnomaly>)])
  func aMistakeGetsItsAnomaly(mistake: String, anomalies: Set<KafkaAnomaly>) throws {
    var outcome = try run(mistake, finalSeconds: 1)
    // Whether a short run shows it depends on how the nodes take turns.
    for count in [1200, 2400, 4800] where !outcome.anomalies.isSuperset(of: anomalies) {
      outcome = try run(mistake, finalSeconds: 3) { $0.operationCount = count }
    }
    #expect(outcome.judgement.verdict == .invalid)
    #expect(outcome.anomalies.isSuperset(of: anomalies), "\(outcome.anomalies)")
  }

  @Test func whatIsForgottenInAPartitionIsALostWrite() throws {
    let outcome = try run("lost-in-partition", finalSeconds: 3) {
      $0.inject([.partition], every: 0.5, operationCount: 1200)
    }
    #expect(outcome.judgement.verdict == .invalid)
    #expect(outcome.anomalies.contains(.lostWrite), "\(outcome.anomalies)")
    #expect(outcome.result.network.servers.lostToPartitions > 0)
  }
}

/// Outside of the suite: the suite's condition cannot be one of its own members.
private let python3 = (ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin")
  .split(separator: ":").map { "\($0)/python3" }
  .first { FileManager.default.isExecutableFile(atPath: $0) }
