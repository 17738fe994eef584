import MKPlatform
import Testing

@testable import MKDriving
@testable import MKStress

/// The reports count only the final reads that succeeded.
struct FinalReadsTests {
  private static let workloads = WorkloadName.allCases.filter { $0.description.finalSubject != nil }
  private static let mistakes: [SimulatedRun.Mistake] = [.noReply, .error(11), .error(13)]

  /// Judges a run of two nodes and four clients, in which some nodes fail from the final phase on.
  private func judge(_ workload: WorkloadName, _ mistake: SimulatedRun.Mistake, on nodes: [Int])
    throws -> RunJudgement
  {
    var run = SimulatedRun(workload) { _, _ in nil }
    run.options.recoverySeconds = 100
    run.mistake = { _, node, time in
      nodes.contains(node) && time.seconds(since: 0) > 100 ? mistake : nil
    }
    return try run.trials().lenient.judgement
  }

  @Test(arguments: workloads, mistakes)
  func onlySuccessfulReadersAreCounted(workload: WorkloadName, mistake: SimulatedRun.Mistake) throws
  {
    for (nodes, count) in [([], "4"), ([1], "2 of 4"), ([0, 1], "0 of 4")] {
      let judgement = try judge(workload, mistake, on: nodes)
      let text = try #require(judgement.facts.first { $0.label == "final phase" }).text
      #expect(text.hasPrefix("\(count) clients read"), "\(text)")
      #expect(judgement.warnings.contains(RunVerdict.uncheckedFinalState) == (nodes.count == 2))
    }
  }

  @Test func anUncheckedCounterIsValidWithAWarning() throws {
    let judgement = try judge(.gCounter, .error(11), on: [0, 1])
    #expect(judgement.exitStatus == 0 && judgement.closingWarningCount == 1)
    #expect(JSONResult.text(of: judgement).contains(#""readers":4,"readers_done":0"#))
  }
}
