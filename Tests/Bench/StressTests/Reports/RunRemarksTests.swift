import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKPlatform
@testable import MKStress

@Suite struct RunRemarksTests {
  /// A thousand operations in two seconds.
  private func run(_ change: (inout SampleRun) -> Void) -> RunJudgement {
    var run = SampleRun()
    run.addLoad()
    change(&run)
    return run.judgement
  }

  @Test(
    arguments: ProtocolViolationKind.all.filter { $0.consequence == .isIgnored } + [.malformedReply]
  )
  func aToleratedViolationIsReportedAndFailsAStrictRun(kind: ProtocolViolationKind) {
    let advisory: [ProtocolViolationKind] = [.lateReply, .flood, .notPaused, .idleTraffic, .silent]
    let (lenient, strict) = (judge(kind, isStrict: false), judge(kind, isStrict: true))
    #expect(lenient.exitStatus == 0 && strict.exitStatus == (advisory.contains(kind) ? 0 : 1))
    #expect((lenient.remark?.contains("\(kind.name) (1)") ?? false) != advisory.contains(kind))
  }

  private func judge(_ kind: ProtocolViolationKind, isStrict: Bool) -> RunJudgement {
    run {
      $0.faults.add(kind, of: "n0", time: 0)
      $0.options.isStrict = isStrict
    }
  }

  @Test func aRemarkExplainsItsNameAndIsNoFailureOnThePage() throws {
    let judgement = judge(.earlyMessage, isStrict: false)
    let meaning =
      "early-message: The node sent a message to a peer right after init, when the peer may not "
      + "have started yet."
    #expect(judgement.sentences(includingOverload: true).last?.text == meaning)
    #expect(HTMLReport(judgement: judgement).html.contains(#""reason warning">\#(meaning)"#))
    #expect(judgement.remark?.contains("--strict") == true)
    var failed = try SampleRun.failed()
    failed.faults.add(.earlyMessage, of: "n0", time: 0)
    #expect(failed.judgement.remark?.contains("--strict") == false)
  }

  @Test func aFailedConditionIsTheLastReason() throws {
    let assertion = try Assertion(parsing: "p99<1ms")
    let judgement = run { $0.options.assertions = [assertion] }
    #expect(judgement.verdict == .valid && judgement.exitStatus == 1)
    #expect(
      judgement.reasons.last?.hasPrefix("The condition p99<1ms failed: the value is 1.") == true)
    #expect(TerminalSummary(judgement: judgement).text.hasSuffix(judgement.reasons[0]))
  }

  @Test func theRateLineSaysThatItCountsStarts() throws {
    let assertion = try Assertion(parsing: "rate>900")
    let judgement = run {
      $0.options.ratePerSecond = 1000
      $0.options.assertions = [assertion]
    }
    let summary = TerminalSummary(judgement: judgement).text
    #expect(summary.contains("1,000 of the requested 1,000 ops/s (100 %) were started;"))
    #expect(summary.contains("rate>900: FAILS, it is 500"))
  }

  /// Each row has the operations never started, the timeouts, the seconds spent waiting for a processor, and
  /// the start of the sentence.
  @Test(
    arguments: [
      (0, 0, 0, nil), (50, 0, 0, nil), (0, 0, 1.5, nil), (3000, 4, 0, nil),
      (
        3000, 0, 0,
        "The node could not keep up: 500 of the requested 2,000 ops/s (25 %) were started."
      ),
      (
        3000, 0, 1, "The machine could not keep up: a node or the bench waited for a processor 50 %"
      ),
      (0, 4, 1, "The machine could not keep up"),
    ] as [(Int, Int, Double, String?)])
  func anOverloadIsReportedIfItAffectedTheRun(
    skippedCount: Int, timeoutCount: Int, waitSeconds: Double, start: String?
  ) {
    let overload = run {
      $0.options.ratePerSecond = 2000
      $0.figures.neverBegunCount = skippedCount
      $0.figures.timeoutCount = timeoutCount
      $0.figures.runQueueSeconds = waitSeconds
    }.overload
    #expect(overload.map { String($0.prefix(start?.count ?? .max)) } == start)
  }

  /// At 100,000 ops/s, 2,000 operations are due in 20 ms.
  @Test(arguments: [(0, 1900, false), (0, 2100, true), (1900, 0, true)])
  func aBriefDelayOfTheLastStartOfACountIsNoOverload(
    neverBegunCount: Int, dueBeyondCount: Int, isReported: Bool
  ) {
    let overload = run {
      $0.options.ratePerSecond = 100_000
      ($0.figures.neverBegunCount, $0.figures.dueBeyondCount) = (neverBegunCount, dueBeyondCount)
    }.overload
    #expect((overload != nil) == isReported)
  }

  /// Neither a flood nor an early stop hides the overload, and a final read can miss its deadline too.
  @Test(arguments: [false, true], [false, true])
  func anOverloadIsReportedUnderEveryVerdictThatDependsOnATimeout(
    isFlooded: Bool, isStoppedEarly: Bool
  ) {
    for timeoutCount in [0, 1] {
      let judgement = run {
        $0.check.verdict = .invalid
        $0.figures.runQueueSeconds = 1
        $0.figures.timeoutCount = timeoutCount
        $0.final.finishedReaderCount = $0.final.readerCount - 1 + timeoutCount
        $0.isStoppedEarly = isStoppedEarly
        if isFlooded { $0.faults.add(.flood, of: "n0", time: 0) }
      }
      let text = TerminalSummary(judgement: judgement).text
      let flood =
        isFlooded ? "  warning: There were many messages, and few answers to clients: .\n" : ""
      #expect(
        text.contains("\ninvalid\n\(flood)  warning: The machine could not keep up"), "\(text)")
    }
  }

  /// Each row has the cores that the nodes used, those of the machine, and whether that is most of them.
  @Test(
    arguments: [(1.6, 2, true), (0.9, 2, false), (1.6, 8, false), (nil, 1, false)]
      as [(Double?, Int, Bool)])
  func nodesThatUseMostOfTheProcessorsAreNotExcused(
    cores: Double?, processorCount: Int, isMost: Bool
  ) {
    let judgement = run { run in
      (run.figures.runQueueSeconds, run.figures.timeoutCount) = (1, 4)
      run.figures.nodeProcessorSeconds = cores.map { 2 * $0 }
      run.figures.processorCount = processorCount
    }
    #expect(judgement.overload?.hasSuffix("used most of the processors' time.") == isMost)
    #expect(judgement.overload?.contains("may not be caused by the node") == !isMost)
    let disturbances = judgement.result.disturbances
    #expect(disturbances.decidingRun == (isMost ? nil : "The same run on an idle machine"))
    #expect(disturbances.affectWholeRun)
  }

  /// A blocked node that only acknowledges its peer's messages has the same counts as one in a retry loop.
  @Test func aFloodIsExplainedByItsCountsAndItsUsualCauses() {
    let judgement = run { $0.faults.add(.flood, of: "n0", time: 0) }
    let text = judgement.problems(columnCount: nil).joined()
      .split(whereSeparator: \.isWhitespace).joined(separator: " ")
    for part in [
      "many messages, and few answers to clients", "a retry loop without a delay",
      "a handler that is blocked or waits for an unreachable peer",
      "forwarding values that the node already has", "a request that needs many calls to a service",
    ] {
      #expect(text.contains(part))
    }
  }

  @Test func everyReportNamesAFloodBeforeTheOverload() throws {
    let judgement = run {
      ($0.figures.runQueueSeconds, $0.figures.timeoutCount) = (1, 4)
      $0.faults.add(.flood, of: "n0", time: 0)
    }
    for (text, flood) in [
      (judgement.problems(columnCount: nil).joined(), "flood by n0"),
      (JSONResult.text(of: judgement), "There were many messages"),
      (HTMLReport(judgement: judgement).html, "There were many messages"),
    ] {
      let overload = try #require(text.firstRange(of: "The machine could not keep up"))
      #expect(text[..<overload.lowerBound].contains(flood))
    }
  }

  @Test(arguments: [(true, Verdict.valid, 0), (true, .invalid, 1), (false, .valid, 1)])
  func timeoutsAreShownUnlessFaultsExplainThemInAValidRun(
    hasFaults: Bool, verdict: Verdict, shownCount: Int
  ) {
    var judgement = run {
      $0.check.verdict = verdict
      $0.injectedFaults = hasFaults ? [InjectedFault(.pause([0]), start: 0)] : []
    }
    judgement.failures = [
      FailureReport(
        code: nil, name: FailureReport.noReply, text: nil, count: 1,
        explanation: Explanation(summary: "", lines: []))
    ]
    #expect(judgement.reportedFailures.count == shownCount)
  }

  @Test func aRunThatStoppedEarlyIsLabelledAndHasNoOverload() {
    let judgement = run {
      $0.options.ratePerSecond = 2000
      $0.figures.neverBegunCount = 3000
      $0.isStoppedEarly = true
    }
    #expect(judgement.overload == nil && judgement.result.setupText.hasSuffix(", stopped early"))
    #expect(JSONResult.text(of: judgement).contains(#""stopped_early":true"#))
  }

  @Test func aMemoryLimitFailsIfOnlyAWrapperWasMeasured() throws {
    let assertion = try Assertion(parsing: "memory<1GB")
    let judgement = run {
      $0.options.assertions = [assertion]
      $0.faults.add(.notPaused, of: "n0", time: 0)
    }
    #expect(judgement.exitStatus == 1 && judgement.warnings[0].hasPrefix("Faults did not reach n0"))
  }
}
