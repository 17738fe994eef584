import MKPlatform
import Testing

@testable import MKDriving
@testable import MKStress

/// The reports count only the final reads that succeeded.
struct FinalReadsTests {
  private static let workloads = WorkloadName.allCases.filter { $0.description.finalSubject != nil }
  private static let mistakes: [SimulatedRun.Mistake] = [.noReply, .error(11), .error(13)]

  /// Returns a run of two nodes and four clients, in which some nodes fail from the final phase on.
  private func run(_ workload: WorkloadName, _ mistake: SimulatedRun.Mistake, on nodes: [Int])
    -> SimulatedRun
  {
    var run = SimulatedRun(workload) { _, _ in nil }
    run.options.recoverySeconds = 100
    run.mistake = { _, node, time in
      nodes.contains(node) && time.seconds(since: 0) > 100 ? mistake : nil
    }
    return run
  }

  private func judge(_ workload: WorkloadName, _ mistake: SimulatedRun.Mistake, on nodes: [Int])
    throws -> RunJudgement
  {
    try run(workload, mistake, on: nodes).trials().lenient.judgement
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

  /// The machine is overloaded, and the run is invalid because n0 lacks the handler of a request.
  @Test(arguments: mistakes)
  func onlyAnUnansweredFinalReadIsAMissedDeadline(mistake: SimulatedRun.Mistake) throws {
    var run = SimulatedRun(.gCounter) { _, _ in nil }
    (run.options.recoverySeconds, run.runQueueShare) = (100, 0.5)
    run.mistake = { type, node, time in
      if type == "add", node == 0 { return .error(10) }
      return node == 1 && time.seconds(since: 0) > 100 ? mistake : nil
    }
    let judgement = try run.trials().strict.judgement
    #expect(!judgement.isSuccess)
    #expect((judgement.overload != nil) == (mistake == .noReply), "\(judgement.warnings)")
    #expect(JSONResult.text(of: judgement).contains(#""readers":4,"readers_done":2"#))
  }

  @Test func aHuntDoesNotSayThatValuesArrivedIfTheLaterReadsWereRefused() throws {
    let first = try run(.gCounter, .error(11), on: [1]).trials().lenient
    let trial = Trial(first.result, first.record, first.holding, hasReadAgain: true)
    var hunt = HuntResult(seed: 1, options: trial.options)
    hunt.count(trial)
    let text = hunt.text(columnCount: 200)
    let remark = "In 1 trial, values were missing at first, but no later read found them missing."
    #expect(text.contains(remark), "\(text)")
  }
}
