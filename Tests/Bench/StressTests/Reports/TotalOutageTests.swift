import TestSupport
import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

/// Runs in which the first kill keeps every node down until the load ends.
@Suite struct TotalOutageTests {
  private static let limit: UInt64 = 5_000_000_000

  /// A run of two nodes on a busy machine, whose only operation takes far less time than the restart.
  private func run(_ change: (inout SampleRun) -> Void = { _ in }) -> RunJudgement {
    var run = SampleRun()
    (run.options.nodeCount, run.options.timeLimitSeconds, run.options.ratePerSecond) = (2, 5, 1000)
    run.figures.record(0, outcome: .ok, nanoseconds: 100_000, at: 100_000)
    (run.figures.neverBegunCount, run.figures.measuredSeconds) = (4999, 5)
    (run.figures.nodeProcessorSeconds, run.figures.benchProcessorSeconds) = (0.1, 0.05)
    run.figures.runQueueSeconds = 2
    run.injectedFaults = [InjectedFault(.kill([0, 1]), start: 100_000, end: Self.limit)]
    change(&run)
    return run.judgement
  }

  @Test func everyReportNamesTheIntervalAndNotTheMachine() {
    let judgement = run()
    #expect(judgement.verdict == .valid && judgement.exitStatus == 0)
    for text in [
      judgement.problems(columnCount: nil).joined() + TerminalSummary(judgement: judgement).text,
      JSONResult.text(of: judgement), HTMLReport(judgement: judgement).html,
    ] {
      #expect(text.contains("Every node was down") && text.contains("--nemesis-interval"))
      #expect(!text.contains("keep up"))
    }
  }

  @Test func theSharesCoverTheOutage() {
    let judgement = run()
    let summary = TerminalSummary(judgement: judgement, columnCount: 200).text
    for text in [summary, HTMLReport(judgement: judgement).html] {
      #expect(text.contains("nodes 2 % and bench 1 % of a core"))
    }
    let result = JSONResult.text(of: judgement)
    #expect(
      result.contains(#""node_cpu_seconds":0.1,"node_busy_share":0.02,"bench_busy_share":0.01"#))
  }

  @Test(arguments: [true, false]) func anOutageDoesNotRuleOutASaturation(isOutage: Bool) {
    let judgement = run {
      ($0.options.ratePerSecond, $0.figures.runQueueSeconds) = (nil, 0)
      if !isOutage { $0.injectedFaults = [] }
    }
    #expect(judgement.facts.contains { $0.text.hasSuffix("neither was saturated") } != isOutage)
  }

  @Test(arguments: [true, false]) func anOutageHasNoTimePerOperation(isOutage: Bool) {
    let judgement = run { if !isOutage { $0.injectedFaults = [] } }
    let summary = TerminalSummary(judgement: judgement, columnCount: 200).text
    let page = HTMLReport(judgement: judgement).html
    #expect(summary.contains("µs per operation") != isOutage)
    #expect(page.contains("µs per operation") != isOutage)
    #expect(page.contains("node CPU per operation") != isOutage)
  }

  @Test func timeoutsAreAttributedToTheMachineOnlyIfItWasBusy() {
    let idle = run { ($0.figures.timeoutCount, $0.figures.runQueueSeconds) = (2, 0.01) }
    #expect(idle.result.disturbances.decidingRun == "The same run without faults")
    #expect(idle.overload == nil)
    let busy = run { $0.figures.timeoutCount = 2 }
    #expect(busy.result.disturbances.decidingRun?.hasSuffix("and on an idle machine") == true)
    #expect(busy.overload?.contains("waited for a processor 40 % of the time. ") == true)
  }

  @Test(arguments: [(999_999, false), (1_000_000, true)])
  func aSignalEndsTheLoadAsTheTimeLimitDoes(restart: UInt64, isWarned: Bool) {
    let judgement = run {
      ($0.figures.interruptedAt, $0.injectedFaults[0].end) = (1_000_000, restart)
    }
    #expect(judgement.warnings.contains { $0.hasPrefix("Every node was down") } == isWarned)
  }

  @Test func otherRunsKeepTheirReports() {
    let early = InjectedFault(.kill([0, 1]), start: 0, end: 1000)
    for judgement in [
      run { $0.injectedFaults[0].end = Self.limit - 1 },
      run { $0.injectedFaults.insert(early, at: 0) },
      run { $0.injectedFaults = [InjectedFault(.pause([0, 1]), start: 0, end: Self.limit)] },
      run { $0.options.nodeCount = 3 },
      run { $0.options.trial = TrialSettings() },
      run { $0.options.replay = Replay() },
    ] {
      #expect(judgement.warnings.map { $0.prefix(29) } == ["The machine could not keep up"])
      #expect(judgement.facts.contains { $0.text.contains("of a core") })
    }
  }

  /// With `--count 1`, every operation begins before the kill, so a shorter interval would not help.
  @Test(.waiting, arguments: [("--time-limit 0.2", true), ("--count 1", false)])
  func aRealRunWarnsIfTheKillHasPreventedItsLoad(limit: String, isWarned: Bool) throws {
    let line = "-w echo --nemesis kill --effective-partitions --nemesis-interval 1000 --seed 1 "
    let run = try StressProcess.run((line + limit).split(separator: " ").map(String.init))
    #expect(run.output.contains("1 kill"), "\(run)")
    #expect(run.output.contains("warning: Every node was down") == isWarned, "\(run)")
  }
}
