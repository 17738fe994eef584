import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// A node in which one handler does not work is neither passed nor blamed for another handler.
struct HalfFinishedNodeTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let workload: WorkloadName
    let type: String
    let mistake: SimulatedRun.Mistake
    /// The only node with the mistake; `nil` if all have it.
    let node: Int?

    var testDescription: String {
      "\(workload) \(type) \(mistake) \(node.map { "n\($0)" } ?? "all")"
    }
  }

  private static let cases: [Case] = WorkloadName.allCases.flatMap { workload in
    types(of: workload).flatMap { type in
      [.noReply, .error(10), .error(13), .misspeltReply].flatMap { mistake in
        [nil, 1].map { Case(workload: workload, type: type, mistake: mistake, node: $0) }
      }
    }
  }

  /// For each type of request, the only causes that may be given if it is broken.
  private static let fittingCauses: [String: String] = [
    "poll": "The last polls on the node failed.", "commit_offsets": "No commit_offsets succeeded.",
    "echo": "Possibly the handler of echo", "broadcast": "No value was acknowledged.",
    "add": "No value was acknowledged.", "read": "No read succeeded",
    "txn": "No transaction succeeded.",
  ]

  private static func types(of workload: WorkloadName) -> [String] {
    workload.description.rpcs.map { "\($0.type)" }
  }

  private func hunt(_ trial: Trial) -> HuntResult {
    var result = HuntResult(seed: 1, options: trial.options)
    result.count(trial)
    return result
  }

  /// The lines of the summary from the verdict on.
  private func lastLines(_ trial: Trial) -> String {
    let text = TerminalSummary(judgement: trial.judgement, columnCount: 1000).text
    return String(text.split(separator: "\n\n").last ?? "")
  }

  @Test(arguments: cases) func theBrokenRequestIsNamedAndNoOther(one: Case) throws {
    let (lenient, strict) = try SimulatedRun(one.workload) { type, node in
      type == one.type && node == one.node ?? node ? one.mistake : nil
    }.trials()
    let sentence = "Every \(one.type) request\(one.node.map { " on n\($0)" } ?? "") failed"
    let hunt = hunt(lenient)
    for text in [lastLines(lenient), lastLines(strict), hunt.text(columnCount: 1000)] {
      let lines = text.split(separator: "\n").filter {
        !$0.hasSuffix(RunVerdict.uncheckedFinalState)
      }
      #expect(lines.last?.contains(sentence) == true, "\(text)")
      for other in Self.types(of: one.workload) where other != one.type {
        #expect(
          !text.lowercased().contains("no \(other) ") && !text.contains("the \(other) op"),
          "\(text)")
      }
    }
    for anomaly in lenient.judgement.check.anomalies
    where anomaly.consequence != .none && !anomaly.isFollowOn {
      #expect(
        Self.fittingCauses[one.type].map(anomaly.cause.hasPrefix) == true, "\(anomaly.text())")
    }
    #expect(strict.judgement.exitStatus != 0 && hunt.exitStatus != 0)
    #expect(lenient.judgement.verdict == lenient.judgement.check.verdict)
    #expect(lenient.judgement.verdict != .valid || lenient.judgement.remark != nil)
  }

  @Test(arguments: WorkloadName.allCases) func aNodeThatAnswersNothingIsNamed(
    workload: WorkloadName
  ) throws {
    let (lenient, strict) = try SimulatedRun(workload) { $1 == 1 ? .noReply : nil }.trials()
    #expect(lastLines(lenient).contains("request on n1 failed") && strict.judgement.exitStatus == 1)
    #expect(hunt(lenient).exitStatus == 2)
    if workload.description.finalSubject != nil {
      #expect(lenient.ruling.doubt == .failedFinalReads)
    }
  }

  /// Echo is left out, because Maelstrom does not let a node refuse it.
  @Test(arguments: WorkloadName.allCases.filter { $0 != .echo }, [nil, 11, 1001])
  func neitherACorrectNodeNorARefusingFollowerIsAccused(workload: WorkloadName, code: Int?) throws {
    var run = SimulatedRun(workload) { $1 == 1 ? code.map { .error($0) } : nil }
    // Few compare-and-sets find the value that they expect, and one of them must succeed.
    if workload == .linKV { run.options.operationCount = 400 }
    let (lenient, strict) = try run.trials()
    #expect(lastLines(strict) == "valid" && hunt(lenient).exitStatus == 0, "\(lastLines(strict))")
  }

  /// Each client sends one request, so a broken handler looks like a slow start.
  @Test func requestsThatStallTogetherGetAWarningAndLeaveAHuntUntested() throws {
    var run = SimulatedRun(.uniqueIDs) { $1 == 1 ? .noReply : nil }
    run.options.ratePerSecond = nil
    let (lenient, strict) = try run.trials()
    #expect(strict.judgement.isSuccess && hunt(lenient).exitStatus == 2)
    #expect(lastLines(strict).contains("Every generate request on n1 failed: 2 timed out."))
  }

  /// A run does not show the messages of every failure, such as those with error 20.
  @Test func aHuntThatCannotTestTheNodePromisesNoMessages() throws {
    let (lenient, _) = try SimulatedRun(.uniqueIDs) { _, _ in .error(20) }.trials()
    let text = hunt(lenient).text(columnCount: 1000)
    #expect(text.contains("succeeded. A run without `hunt` may show the messages."), "\(text)")
  }

  /// A fault that lasts for the whole run may explain the failures, but not why they began so early.
  @Test(
    arguments: cases.filter { [.noReply, .error(13)].contains($0.mistake) && $0.node == 1 },
    [false, true])
  func aHandlerThatWorksOnlyAtFirstGetsAWarning(one: Case, hasFault: Bool) throws {
    var count = 0
    var run = SimulatedRun(one.workload) { type, node in
      guard type == one.type, node == one.node else { return nil }
      count += 1
      return count > 2 ? one.mistake : nil
    }
    run.options.operationCount = 120
    if hasFault { run.faults = [InjectedFault(.pause([0]), start: 0)] }
    let (lenient, strict) = try run.trials()
    // In lin-kv, the first two requests may have been refused, which counts as a failure too.
    let subject = " of \(count) \(one.type) requests on n1 failed, including the last "
    let line = lastLines(strict).split(separator: "\n").first {
      $0.hasPrefix("  warning: ") && $0.contains(subject) && $0.contains(": \(count - 2) ")
    }
    #expect(line?.contains("The same run without faults") == hasFault, "\(lastLines(strict))")
    #expect(strict.judgement.closingWarningCount > 0)
    #expect(strict.judgement.outcome.unserved.allSatisfy { !$0.isCertain })
    if !hasFault {
      let text = hunt(lenient).text(columnCount: 1000)
      #expect(text.contains("\(one.type) requests on n1 failed, including "), "\(text)")
    }
  }

  @Test(arguments: [false, true])
  func aHandlerThatStopsLateGetsAWarningUnlessAFaultExplainsIt(hasFault: Bool) throws {
    var count = 0
    var run = SimulatedRun(.uniqueIDs) { _, _ in
      count += 1
      return count > 30 ? .error(13) : nil
    }
    run.options.nodeCount = 1
    if hasFault { run.faults = [InjectedFault(.pause([0]), start: 5_000_000_000)] }
    let warning = "10 of 40 generate requests on n0 failed, including the last 10: 10 got error 13."
    #expect(try run.trials().strict.judgement.warnings == (hasFault ? [] : [warning]))
  }

  /// Each row has a change to a run in which two requests stall together, and the run that would decide.
  @Test(
    arguments: [
      (nil, 0, "A longer run"), (.pause([0]), 0, "The same run without faults"),
      (.pause([]), 0, "A longer run"), (nil, 0.5, "The same run on an idle machine"),
    ] as [(FaultEvent?, Double, String)])
  func aDoubtfulWarningNamesTheRunThatWouldDecide(
    event: FaultEvent?, runQueueShare: Double, advice: String
  ) throws {
    var run = SimulatedRun(.uniqueIDs) { $1 == 1 ? .noReply : nil }
    (run.options.ratePerSecond, run.runQueueShare) = (nil, runQueueShare)
    run.faults = event.map { [InjectedFault($0, start: 0)] } ?? []
    let (lenient, strict) = try run.trials()
    let lines = lastLines(strict).split(separator: "\n")
    let warning = "warning: Every generate request on n1 failed: 2 timed out."
    #expect(lines.first == "valid" && lines.dropFirst().allSatisfy { $0.hasPrefix("  warning: ") })
    #expect(lines.last == "  \(warning) \(advice) would show whether this is a bug.")
    let challenge = ChallengeResult("2", [strict.judgement], changed: [], isInterrupted: false)
    let count = runQueueShare > 0 ? "2 warnings" : "1 warning"
    #expect(challenge.text == "challenge 2 is passed, with \(count)")
    let hunt = hunt(lenient).text(columnCount: 1000)
    #expect(!hunt.contains("A longer run"))
    // A hunt ignores so few failures if something explains them.
    #expect(hunt.contains("\(warning) A run without `hunt`") == (advice == "A longer run"))
  }

  @Test func underAnInvalidVerdictTheReasonsComeBeforeTheWarnings() throws {
    var count = 0
    let run = SimulatedRun(.kafka) { type, _ in
      if type == "send" { count += 1 }
      if type == "list_committed_offsets" { return .error(10) }
      return type == "send" && count == 3 ? .noReply : nil
    }
    let lines = lastLines(try run.trials().strict).split(separator: "\n")
    #expect(lines.first == "invalid" && lines.count > 2)
    #expect(lines.firstIndex { $0.hasPrefix("  warning: ") } == lines.count - 1, "\(lines)")
  }

  @Test(arguments: cases.filter { $0.mistake == .noReply && $0.node == nil })
  func aHandlerThatAnswersOnlyOnceIsNamed(one: Case) throws {
    var count = 0
    var run = SimulatedRun(one.workload) { type, _ in
      if type == one.type { count += 1 }
      return type == one.type && count > 1 ? .noReply : nil
    }
    run.options.nodeCount = 1
    let lenient = try run.trials().lenient
    #expect(lastLines(lenient).contains(" \(count - 1) "), "\(lastLines(lenient))")
    for text in [lastLines(lenient), hunt(lenient).text(columnCount: 1000)] {
      let line = text.split(separator: "\n").last { $0.contains("\(one.type) request") }
      #expect(line?.contains("timed out") == true, "\(text)")
    }
    #expect(lenient.judgement.verdict == lenient.judgement.check.verdict)
  }

  @Test(arguments: [2, 5]) func underFaultsOnlyMostlyUnansweredRequestsGetAWarning(period: Int)
    throws
  {
    var count = 0
    var run = SimulatedRun(.uniqueIDs) { _, _ in
      count += 1
      return count % period == 0 ? nil : .noReply
    }
    (run.options.nodeCount, run.faults) = (1, [InjectedFault(.pause([0]), start: 0)])
    let warnings = try run.trials().strict.judgement.warnings
    let warning =
      "32 of 40 generate requests timed out. The same run without faults would show whether this "
      + "is a bug."
    #expect(warnings == (period == 2 ? [] : [warning]))
  }

  /// Only the requests to a register may get errors 20 and 22 by chance.
  @Test(arguments: [11, 20, 22]) func aRequestThatEveryNodeAlwaysRefusesIsNamed(code: Int) throws {
    var run = SimulatedRun(.kafka) { type, _ in
      type == "list_committed_offsets" ? .error(code) : nil
    }
    run.options.operationCount = 200
    let strict = try run.trials().strict
    #expect(lastLines(strict).contains("Every list_committed_offsets request failed"))
    #expect(strict.judgement.exitStatus == 1 && strict.judgement.warnings.isEmpty)
  }

  /// Returns the report of a hunt that has ten equal trials, in which one type of request has a mistake.
  private func huntText(
    _ workload: WorkloadName, type: String,
    mistake: @escaping (_ isFinal: Bool) -> SimulatedRun.Mistake?
  ) throws -> String {
    var run = SimulatedRun(workload) { _, _ in nil }
    (run.options.nodeCount, run.options.operationCount, run.options.recoverySeconds) = (
      1, 200, 2000
    )
    run.mistake = { name, _, time in name == type ? mistake(time.seconds(since: 0) > 2000) : nil }
    let trial = try run.trials().lenient
    var result = hunt(trial)
    for _ in 1..<10 { result.count(trial) }
    return result.text(columnCount: 1000)
  }

  /// With the successes of the final phase, fewer than 99 % have failed, but the warning must remain.
  @Test(arguments: [(WorkloadName.kafka, "list_committed_offsets"), (.gCounter, "read")])
  func aHuntCountsTheRequestsOfTheFinalPhaseToo(workload: WorkloadName, type: String) throws {
    var (count, failureCount) = (0, 0)
    let text = try huntText(workload, type: type) { isFinal in
      count += 10
      if !isFinal { failureCount += 10 }
      return isFinal ? nil : .error(20)
    }
    #expect(100 * failureCount < 99 * count)
    let (failed, all) = (Quantity.grouped(failureCount), Quantity.grouped(count))
    #expect(
      text.contains("\(failed) of \(all) \(type) requests on n0 failed: \(failed) got error 20."),
      "\(text)")
  }

  @Test func aHuntCountsTimeoutsAmongAllRequests() throws {
    var count = 0
    let text = try huntText(.gCounter, type: "read") { _ in
      count += 10
      return count == 10 ? .noReply : nil
    }
    #expect(text.contains("10 of \(Quantity.grouped(count)) read requests timed out."), "\(text)")
  }

  /// A trial's first final reads come before the nodes have had their time to recover.
  @Test func failuresOfTheFinalPhaseAloneGetNoWarningInAHunt() throws {
    let text = try huntText(.gCounter, type: "read") { $0 ? .noReply : nil }
    #expect(!text.contains("warning"), "\(text)")
  }

  @Test(arguments: [(120, false), (600, true)])
  func refusedCompareAndSetsCountOnlyInALongRun(operationCount: Int, isAccused: Bool) throws {
    var run = SimulatedRun(.linKV) { type, _ in type == "cas" ? .error(22) : nil }
    run.options.operationCount = operationCount
    let (lenient, strict) = try run.trials()
    #expect(strict.judgement.reasons.contains { $0.hasPrefix("Every cas") } == isAccused)
    #expect(lastLines(strict).contains("Every cas request failed") && hunt(lenient).exitStatus != 0)
  }

  @Test func aFewFailuresOfAFlakyClusterProveNothing() throws {
    var failureCounts = [0, 0]
    var run = SimulatedRun(.uniqueIDs) { _, node in
      failureCounts[node] += 1
      return failureCounts[node] <= 1 + node * 3 ? .error(13) : nil
    }
    run.options.operationCount = 8
    let judgement = try run.trials().strict.judgement
    #expect(judgement.isSuccess && judgement.warnings.count == 1, "\(judgement.warnings)")
  }

  /// Each row has a fault that begins with the load, when it ends, and whether n1 of three nodes is accused.
  @Test(
    arguments: [
      (partition(isolating: 1), nil, .noReply, false),
      (partition(isolating: 1), nil, .error(13), false),
      (.pause([0]), nil, .noReply, false), (.kill([0]), nil, .error(0), false),
      (partition(isolating: 1), nil, .error(10), true),
      (partition(isolating: 2), nil, .noReply, false),
      (partition(isolating: 1), 1_000_000_000, .noReply, true),
      (.partition(Grudge(.minorityThird, cutting: Links(endpointCount: 3))), nil, .noReply, true),
      (.kill([]), nil, .noReply, true),
    ] as [(FaultEvent, UInt64?, SimulatedRun.Mistake, Bool)])
  func failuresCountOnlyIfNoFaultExplainsThem(
    event: FaultEvent, end: UInt64?, mistake: SimulatedRun.Mistake, isAccused: Bool
  ) throws {
    var run = SimulatedRun(.gCounter) { $0 == "read" && $1 == 1 ? mistake : nil }
    (run.options.nodeCount, run.options.clientCount) = (3, 3)
    run.faults = [InjectedFault(event, start: 0, end: end)]
    let strict = try run.trials().strict
    #expect(strict.judgement.isSuccess != isAccused, "\(lastLines(strict))")
    #expect(lastLines(strict).contains("Every read request on n1 failed"))
  }

  private static func partition(isolating node: Int) -> FaultEvent {
    var links = Links(endpointCount: 3)
    for other in 0..<3 where other != node { links.insert(between: node, and: other) }
    return .partition(Grudge(.one, cutting: links))
  }

  @Test func aRecordThatOnlyAFailedPollReturnedIsBlamedOnTheCommit() throws {
    var commitCount = 0
    let run = SimulatedRun(.kafka) { type, _ in
      if type == "commit_offsets" { commitCount += 1 }
      return type == "commit_offsets" && commitCount > 1 ? .error(11) : nil
    }
    let unseen = try #require(
      try run.trials().lenient.judgement.check.anomaly(explaining: "unseen"))
    #expect(unseen.cause.hasPrefix("A commit_offsets failed."), "\(unseen.text())")
  }

  @Test(arguments: [
    (4, "2 final reads overlapped on n0."), (2, "the final reads of 2 nodes overlapped."),
  ])
  func aScheduleMentionsFinalReadsThatOverlap(clientCount: Int, clause: String) throws {
    var run = SimulatedRun(.gCounter) { _, _ in nil }
    run.options.clientCount = clientCount
    #expect(try run.trials().lenient.scheduleSentence == "no delays or faults; " + clause)
  }
}
