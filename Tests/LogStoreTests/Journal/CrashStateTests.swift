import TestSupport
import Testing

@testable import LogStore

/// After a crash at any moment, recovery finds every acknowledged batch and nothing that was not
/// sent.
///
/// Method: `CrashProof` on a simulated disk. Mutations of the file layer show that the check can
/// fail: it must detect each of them.
@Suite struct CrashStateTests {
  static let scenarios: [CrashProof.Scenario] = [
    .init(name: "a sync for each batch"),
    .init(name: "occasional syncs", policy: .never),
    .init(name: "a sync that fails", failingSync: 3),
    .init(name: "a full disk", capacity: 2_000),
    .init(name: "a full disk, occasional syncs", policy: .never, capacity: 2_000),
    .init(name: "short writes", pieceByteCount: 300),
  ]

  @Test(arguments: scenarios)
  func everyCrashStateContainsAllAcknowledgedBatches(scenario: CrashProof.Scenario) {
    let proof = CrashProof(scenario, SeededGenerator("everyCrashState, \(scenario.name)"))
    #expect(proof.violation == nil)
    #expect(proof.stateCount > 100)
  }

  /// A few mutations, chosen by the seed; all of them in an exhaustive run.
  static let mutations: [SimulatedFiles.Mutation] = {
    var random = SeededGenerator(seed: TestSeed.value)
    let all = SimulatedFiles.Mutation.allCases.shuffled(using: &random)
    return Effort.isExhaustive ? all : Array(all.prefix(Effort.rounds(4)))
  }()

  @Test(arguments: mutations)
  func aMutationIsDetected(mutation: SimulatedFiles.Mutation) {
    // Some mutations matter only under a fault, and not in every run. The seeds are fixed, so the test fails
    // only if a change makes the check miss the mutation in all 120 runs.
    let scenarios = Self.scenarios.filter { scenario in
      switch mutation {
      case .syncRetried, .noRewriting: scenario.failingSync != nil
      case .noRollback: scenario.capacity < .max
      case .prematureDurability: scenario.policy == .never
      case .noTruncation: scenario.pieceByteCount < .max
      default: true
      }
    }
    let isDetected = (0..<120).contains { round in
      let random = SeededGenerator(seed: UInt64(round))
      let proof = CrashProof(scenarios[round % scenarios.count], mutation: mutation, random)
      return proof.violation != nil
    }
    #expect(isDetected)
  }
}
