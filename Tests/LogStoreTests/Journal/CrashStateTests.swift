import TestSupport
import Testing

@testable import LogStore

/// After a crash at any moment, in any state that it can leave, all that was promised is found, and
/// nothing that was not sent.
///
/// Method: `CrashProof` on a simulated disk. That the proof can fail is shown with a list of small
/// wrong changes, each of which it has to notice.
@Suite struct CrashStateTests {
  static let scenarios: [CrashProof.Scenario] = [
    .init(name: "a sync for each batch"),
    .init(name: "a sync now and then", policy: .never),
    .init(name: "a sync that fails", failingSync: 3),
    .init(name: "a full disk", capacity: 2_000),
    .init(name: "a full disk, a sync now and then", policy: .never, capacity: 2_000),
    .init(name: "a system that takes writes in pieces", pieceByteCount: 300),
  ]

  @Test(arguments: scenarios)
  func everyCrashStateHasAllThatWasPromised(scenario: CrashProof.Scenario) {
    let proof = CrashProof(scenario, SeededGenerator("everyCrashState, \(scenario.name)"))
    #expect(proof.complaint == nil)
    #expect(proof.stateCount > 100)
  }

  /// Four of all, others for each seed, unless there is time.
  static let mutations: [SimulatedFiles.Mutation] = {
    var random = SeededGenerator(seed: TestSeed.value)
    let all = SimulatedFiles.Mutation.allCases.shuffled(using: &random)
    return Effort.isExhaustive ? all : Array(all.prefix(4))
  }()

  @Test(arguments: mutations)
  func aWrongChangeIsNoticed(mutation: SimulatedFiles.Mutation) {
    var random = SeededGenerator("aWrongChangeIsNoticed, \(mutation)")
    // Some changes show only under a fault, and not in every run.
    let scenarios = Self.scenarios.filter { scenario in
      switch mutation {
      case .syncTriedAgain, .noRewriting: scenario.failingSync != nil
      case .noTakingBack: scenario.capacity < .max
      case .vouchingTooEarly: scenario.policy == .never
      case .noCut: scenario.pieceByteCount < .max
      default: true
      }
    }
    let isNoticed = (0..<120).contains { round in
      let random = SeededGenerator(seed: random.next())
      let proof = CrashProof(scenarios[round % scenarios.count], mutation: mutation, random)
      return proof.complaint != nil
    }
    #expect(isNoticed)
  }
}
