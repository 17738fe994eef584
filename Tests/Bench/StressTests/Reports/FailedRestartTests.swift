import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

/// The reports of a restart that does not answer `init`, beside those of a node that exits.
@Suite struct FailedRestartTests {
  private static let kinds: [ProtocolViolationKind] = [.notInitialized, .exited]

  /// A run with a timeout on an overloaded machine.
  private func run(endingWith kind: ProtocolViolationKind) -> RunJudgement {
    var run = SampleRun()
    run.addLoad()
    (run.figures.timeoutCount, run.figures.runQueueSeconds) = (1, 1)
    run.faults.add(kind, of: "n0", time: 1_500_000, detail: "no reply", line: [UInt8]().bytes)
    return run.judgement
  }

  private func reports(of judgement: RunJudgement) -> [String] {
    let summary = TerminalSummary(judgement: judgement, columnCount: 200).text
    return [
      judgement.problems(columnCount: nil).joined() + summary,
      HTMLReport(judgement: judgement).html,
    ]
  }

  @Test(arguments: kinds) func onlyAnExitFailsTheTestOfMaelstrom(kind: ProtocolViolationKind) {
    let judgement = run(endingWith: kind)
    #expect(judgement.verdict == .invalid && judgement.exitStatus == 1)
    for text in reports(of: judgement) + [JSONResult.text(of: judgement)] {
      #expect(text.contains("test fails") == (kind == .exited))
      #expect(text.contains("Maelstrom continues") == (kind == .notInitialized))
    }
  }

  @Test(arguments: kinds) func aFailedRestartOmitsOnlyTheTimePerOperation(
    kind: ProtocolViolationKind
  ) {
    let judgement = run(endingWith: kind)
    for text in reports(of: judgement) {
      #expect(text.contains("node 38 % and bench 75 % of a core"))
      #expect(text.contains("waited for a processor 50 % of the time."))
      #expect(text.contains("µs per operation") == (kind == .exited))
    }
    let page = HTMLReport(judgement: judgement).html
    #expect(page.contains("node CPU per operation") == (kind == .exited))
    #expect(JSONResult.text(of: judgement).contains(#/"node_busy_share": *0\.3/#))
  }

  @Test(
    arguments: [
      ([.exited, .exited], "n0, n1 exited before the test ended."),
      ([.notInitialized, .notInitialized], "n0, n1 failed to restart."),
      ([.notInitialized, .exited], "n1 exited before the test ended, and n0 failed to restart."),
    ] as [([ProtocolViolationKind], String)])
  func theReasonSaysWhatEachNodeDid(kinds: [ProtocolViolationKind], reason: String) {
    var run = SampleRun()
    run.addLoad()
    for (node, kind) in kinds.enumerated() { run.faults.add(kind, of: "n\(node)", time: 0) }
    #expect(run.judgement.reasons == [reason])
  }
}
