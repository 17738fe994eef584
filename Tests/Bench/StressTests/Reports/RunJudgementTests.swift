import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

@Suite struct RunJudgementTests {
  @Test(
    arguments: [
      ([.secondInitOK], "may lose contact with n0: second-init-ok"),
      ([.notJSON], "would lose contact with n0: not-json"),
      ([.notJSON, .secondInitOK], "may lose contact with n0, n1: not-json, second-init-ok"),
    ] as [([ProtocolViolationKind], String)])
  func maelstromMayMissOnlyASecondInitOK(kinds: [ProtocolViolationKind], reason: String) {
    var run = SampleRun()
    for (node, kind) in kinds.enumerated() { run.faults.add(kind, of: "n\(node)", time: 0) }
    #expect(run.judgement.reasons.first == "Maelstrom \(reason).")
    #expect(run.judgement.outcome.verdictOfMaelstrom == .invalid && run.judgement.exitStatus == 1)
  }

  private func judgement(
    _ verdict: Verdict, violations: [ProtocolViolationKind] = [], assertions: [String] = []
  ) throws -> RunJudgement {
    var run = SampleRun()
    run.addLoad()
    run.check.verdict = verdict
    for kind in violations { run.faults.add(kind, of: "n0", time: 0) }
    run.options.assertions = try assertions.map { try Assertion(parsing: $0) }
    return run.judgement
  }

  @Test(
    arguments: [
      (.valid, [], .valid, 0), (.invalid, [], .invalid, 1), (.unknown, [], .unknown, 2),
      (.valid, [.unexpectedReply, .trailingBytes, .noNewline, .malformedReply], .valid, 0),
      (.valid, [.notJSON], .invalid, 1), (.valid, [.clientGone], .invalid, 1),
      (.valid, [.exited], .invalid, 1), (.unknown, [.exited], .invalid, 1),
      (.unknown, [.notJSON], .invalid, 1), (.valid, [.foreignKey], .unknown, 2),
      (.invalid, [.foreignKey], .unknown, 2),
    ] as [(Verdict, [ProtocolViolationKind], Verdict, Int32)])
  func protocolViolationsChangeTheCheckersVerdict(
    check: Verdict, violations: [ProtocolViolationKind], verdict: Verdict, status: Int32
  ) throws {
    let judgement = try judgement(check, violations: violations)
    #expect(judgement.verdict == verdict)
    #expect(judgement.exitStatus == status)
  }

  @Test(
    arguments: [
      (nil, 0.5, .valid), (.total, 1, .valid), (.total, 0.9999, .invalid),
      (.share(0.9), 0.9, .valid), (.share(0.9), 0.89, .invalid), (.share(0), 0, .valid),
    ] as [(Availability?, Double, Verdict)])
  func lowAvailabilityMakesARunInvalid(
    availability: Availability?, share: Double, verdict: Verdict
  ) {
    for before in [Verdict.valid, .unknown] {
      var run = SampleRun()
      run.check.verdict = before
      run.check.okFraction = share
      run.options.availability = availability
      #expect(run.judgement.verdict == (verdict == .valid ? before : verdict))
    }
  }

  @Test func aConditionThatFailsMakesAValidRunFail() throws {
    let judgement = try judgement(.valid, assertions: ["rate>1", "errors<1"])
    #expect(judgement.verdict == .valid && judgement.exitStatus == 1)
    #expect(judgement.conditions.map(\.holds) == [true, false])
    #expect(try self.judgement(.unknown, assertions: ["errors<1"]).exitStatus == 1)
    #expect(try self.judgement(.unknown, assertions: ["stable.p50<1s"]).exitStatus == 2)
  }

  @Test(arguments: [
    ("rate==500", "500"), ("errors==2", "2"), ("availability<1", "99.80 %"),
    ("messages-per-op<2.5", "1.50"), ("memory==20MB", "20.0 MB"), ("max<2ms", "1.10 ms"),
    ("send.max<2ms", "1.10 ms"), ("assign.max<2ms", "1.05 ms"), ("p50<1ms", "599 µs"),
  ])
  func eachConditionIsComparedWithItsMetric(text: String, value: String) throws {
    var run = try SampleRun.cluster()
    run.operationCount = 2
    run.options.assertions = [try Assertion(parsing: text)]
    let condition = try #require(run.judgement.conditions.first)
    #expect(condition.holds && condition.valueText == value)
  }

  @Test(arguments: [
    ("rate<=2", 4.0 / 1.5, "FAILS, it is 2.67"), ("rate>1", 0.25, "FAILS, it is 0.25"),
    ("rate<=2", 2, "holds, it is 2"), ("rate>50", 99.5, "holds, it is 99.5"),
    ("rate>900", 552.75, "FAILS, it is 552"), ("rate>900", 51_234.5, "holds, it is 51,234"),
    ("rate<=2", 2.001, "FAILS, it is 2.001"), ("rate>=2", 1.9995, "FAILS, it is 1.9995"),
    ("rate>500", 500.25, "holds, it is 500.25"), ("rate==500", 500.25, "FAILS, it is 500.25"),
  ])
  func aRateHasTheDecimalsThatItsResultNeeds(text: String, rate: Double, result: String) throws {
    let condition = RunJudgement.Condition(assertion: try Assertion(parsing: text), value: rate)
    #expect(condition.text == "\(text): \(result)")
  }

  @Test(
    arguments: [
      (nil, 0, true), (nil, 0.19, true), (.kill([]), 0, true), (nil, 0.2, false),
      (.kill([0]), 0, false), (.pause([0]), 0, false), (.partitionServices([0]), 0, false),
    ] as [(FaultEvent?, Double, Bool)])
  func onlyAnUndisturbedRunRulesOutASaturation(
    fault: FaultEvent?, runQueueShare: Double, isRuledOut: Bool
  ) {
    var run = SampleRun()
    run.addLoad()
    run.injectedFaults = fault.map { [InjectedFault($0, start: 0, end: 1000)] } ?? []
    run.figures.runQueueSeconds = runQueueShare * run.figures.measuredSeconds
    let ending = isRuledOut ? ": neither was saturated" : "of a core during the load"
    #expect(run.judgement.facts.contains { $0.text.hasSuffix(ending) })
    run.figures.benchProcessorSeconds = run.figures.measuredSeconds
    #expect(run.judgement.facts.contains { $0.text.hasSuffix(": limited by the bench") })
  }

  @Test(arguments: [
    ("p50<1s", "no operation"), ("max>=0ns", "no operation"), ("send.p99<1us", "no send"),
    ("poll.p50>=0ns", "no poll"), ("assign.max<1ns", "no assign"), ("rate<1", "no operation"),
    ("rate>=0", "no operation"), ("availability>=1", "no operation"),
    ("errors==0", "no operation"), ("messages-per-op<1", "no operation"),
    ("memory<1GB", "no memory figure"),
  ])
  func withoutSamplesNoConditionHolds(text: String, missing: String) throws {
    var run = SampleRun()
    run.options.assertions = [try Assertion(parsing: text)]
    let judgement = run.judgement
    let condition = try #require(judgement.conditions.first)
    #expect(!condition.holds && condition.value == nil && condition.valueText == missing)
    #expect(condition.text == "\(text): FAILS, there is \(missing) to check")
    #expect(judgement.verdict == .valid && judgement.exitStatus == 1)
  }

  @Test func aFileThatWasNotWrittenIsAFailureOfTheBench() throws {
    var judgement = try judgement(.invalid)
    judgement.unwrittenFiles = ["x cannot be written"]
    #expect(judgement.exitStatus == 2)
  }

  @Test func aDisagreementOfTheParsersIsAFailureOfTheBench() throws {
    var judgement = SampleRun().judgement
    judgement.disagreement = "offset: {}"
    #expect(judgement.exitStatus == 2)
    #expect(judgement.benchFailure?.contains("offset: {}") == true)
  }

  @Test(
    arguments: [
      (SetAnomaly.repeated, false, Verdict.valid, Int32(0)), (.repeated, true, .invalid, 1),
      (.lost, false, .invalid, 1), (.lost, true, .invalid, 1), (.stale, true, .valid, 0),
    ])
  func toleratedAnomaliesFailOnlyAStrictRun(
    kind: SetAnomaly, isStrict: Bool, verdict: Verdict, status: Int32
  ) {
    var run = SampleRun()
    run.options.isStrict = isStrict
    run.check = Judgement(
      anomalies: [Anomaly(kind: kind, count: 3, explanations: [])],
      counts: [OperationCounts(ok: 1)], names: ["read"])
    let judgement = run.judgement
    #expect(judgement.verdict == verdict && judgement.exitStatus == status)
    #expect(judgement.outcome.verdictOfMaelstrom == (kind == .lost ? .invalid : .valid))
    #expect((judgement.remark != nil) == (kind == .repeated && !isStrict))
    #expect(
      judgement.headline
        == (judgement.remark == nil
          ? verdict.rawValue : "valid for Maelstrom, with a remark"))
    #expect(judgement.reasons.isEmpty == (verdict == .valid))
  }
}
