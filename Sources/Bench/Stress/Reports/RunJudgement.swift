import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

/// A run of the bench with its verdict and the results of its `--assert` conditions.
struct RunJudgement: Sendable {
  let result: RunResult
  let check: Judgement
  /// The number of operations checked, including those of the final phase.
  let operationCount: Int
  let outcome: RunVerdict
  /// The outcomes of the requests, without the periods of the failures that the run's conditions explain.
  let requests: RequestOutcomes
  /// How the two JSON parsers differed on a reply, if they did.
  var disagreement: String?
  /// Errors and timeouts.
  var failures: [FailureReport] = []
  /// How long the checker took.
  let analysisSeconds: Double
  /// The error message for each requested file that could not be written.
  var unwrittenFiles: [String] = []
  /// The result of the challenge that this run belongs to, if any.
  var challenge: ChallengeResult?

  /// A condition with its measured value.
  struct Condition: Sendable {
    let assertion: Assertion
    /// The value in the metric's unit; `nil` if there was nothing to measure, which fails the condition.
    let value: Double?

    var holds: Bool { value.map(assertion.holds) ?? false }
  }

  init(
    _ check: Judgement, of result: RunResult, operationCount: Int, analysisSeconds: Double,
    ruling: Ruling? = nil
  ) {
    self.result = result
    self.check = check
    self.operationCount = operationCount
    self.analysisSeconds = analysisSeconds
    disagreement = result.crossCheck.disagreement
    requests = result.excusedRequests
    var observations: RunVerdict.Observations = RunVerdict.Observations(
      violations: result.violations, availability: result.options.availability,
      requests: requests, disturbances: result.disturbances,
      haveAllFinalReadsFailed: result.final.haveAllReadsFailed,
      isStrict: result.options.isStrict, ruling: ruling)
    if let limit: PhaseLimit = result.expiredPhase {
      observations.gaps = [
        "\(limit.name) was stopped at its limit of \(Quantity.duration(limit.nanoseconds))."
      ]
    }
    outcome = RunVerdict(check, observations)
  }

  /// Checks a run's history, and adds the relevant messages between nodes to each explanation.
  init(of result: RunResult, _ record: RunRecord) {
    let clock = MonotonicClock()
    var check = record.workload.judge(
      requests: record.requests, replies: record.replies, isCutShort: result.isCutShort)
    let isReplay: Bool = result.options.replay != nil
    // In a short run, a correct node may refuse all operations of a kind, or give little to check.
    if isReplay {
      check.allowFailedKinds()
      check.anomalies.removeAll(where: \.isOfShortHistory)
    }
    func explainer() -> MessageExplainer {
      MessageExplainer(
        record.messages, between: result.network.endpoints, requests: record.requests,
        replies: record.replies)
    }
    if !check.anomalies.isEmpty {
      let counts: MessageCounts = result.network.servers
      explainer().review(
        &check, faults: result.injectedFaults, hasLosses: counts.hasLosses,
        hasDrops: counts.hasLosses, isSilent: result.options.nodeCount > 1 && counts.sent == 0)
    }
    self.init(
      check, of: result, operationCount: record.workload.operationCount(),
      analysisSeconds: clock.now().seconds(since: 0),
      ruling: isReplay ? Ruling(check, of: result, record) : nil)
    failures = result.failures.reports(
      requests: record.requests, replies: record.replies, timeoutCount: result.figures.timeoutCount,
      explainer())
  }

  var verdict: Verdict { outcome.verdict }
  /// Why the run has failed, one sentence each.
  var reasons: [String] { outcome.reasons + failedConditions.map(\.reason) }
  /// The protocol violations that Maelstrom tolerates, although no correct node commits them.
  var toleratedProtocolViolations: [ProtocolViolationKind] {
    result.violations.kinds.filter(\.isToleratedViolation)
  }
  /// The violations that Maelstrom tolerates; a strict run has them among the reasons instead.
  var remark: String? {
    outcome.remark.map { $0 + (verdict == .invalid ? "" : " --strict makes such a run invalid.") }
  }

  var conditions: [Condition] {
    result.options.assertions.map { Condition(assertion: $0, value: value(of: $0.metric)) }
  }

  private var failedConditions: [Condition] { conditions.filter { !$0.holds } }

  /// Why the bench's own results are unreliable; `nil` if they are sound.
  var benchFailure: String? {
    result.crash.map { "\($0); the operations recorded until then were judged." }
      ?? disagreement.map { "FastJSON and Foundation parsed a line differently: \($0)" }
  }

  /// Operations per second of load, final phase and analysis together.
  var checkedRate: Double {
    let seconds = result.figures.seconds + result.final.seconds + analysisSeconds
    return Double(result.figures.operationCount) / seconds
  }

  /// Messages per operation as Maelstrom counts them (`msgs-per-op`): the final phase is included.
  func perOperation(_ counts: MessageCounts) -> Double? {
    NetworkCounts.perOperation(counts, operationCount: operationCount)
  }

  /// The verdict, qualified if Maelstrom's alone would mislead.
  var headline: String {
    guard verdict == .valid else { return verdict.rawValue }
    if !failedConditions.isEmpty { return "valid for Maelstrom, but a condition failed" }
    return remark == nil ? verdict.rawValue : "valid for Maelstrom, with a remark"
  }

  /// The failures that are reported as problems.
  ///
  /// Ordinary errors are included only if some kind of operation never succeeded. Timeouts are ordinary too in a
  /// successful run with injected faults, because a node may prefer consistency to availability.
  var reportedFailures: [FailureReport] {
    guard check.failedKinds.isEmpty else { return failures }
    let areTimeoutsOrdinary: Bool =
      isSuccess && remark == nil && !result.disturbances.faults.isEmpty
    return failures.filter { failure in
      !failure.isOrdinary && !(areTimeoutsOrdinary && failure.name == FailureReport.noReply)
    }
  }

  /// The sentences that follow the verdict, and which of them are only warnings.
  ///
  /// The reasons come first, then the remark, and then the warnings.
  func sentences(includingOverload: Bool) -> [(text: String, kind: SentenceKind)] {
    var sentences: [(String, SentenceKind)] = reasons.map { ($0, .failure) }
    if let remark { sentences.append((remark, .warning)) }
    sentences += outcome.tolerated.map { ($0.meaning, remark == nil ? .failure : .warning) }
    // A handler that never works is the first thing to fix, so it is the last reason.
    let unserved: [String] = outcome.unserved.map(\.sentence)
    sentences =
      sentences.filter { !unserved.contains($0.0) } + sentences.filter { unserved.contains($0.0) }
    let shown: [String] = warnings.filter { includingOverload || $0 != overload }
    sentences += shown.map { (Warning.labelled($0), .warning) }
    if let benchFailure { sentences.append(("The bench itself failed: \(benchFailure)", .failure)) }
    return sentences
  }

  /// A failure of the bench takes precedence, then an invalid verdict or a failed condition.
  var exitStatus: Int32 {
    if benchFailure != nil || !unwrittenFiles.isEmpty { return StressCommand.Status.unknown }
    // A measured figure that misses its bound outweighs an unknown verdict; a missing figure does not.
    if conditions.contains(where: { !$0.holds && (verdict == .valid || $0.value != nil) }) {
      return StressCommand.Status.invalid
    }
    return verdict.exitStatus
  }

  var isSuccess: Bool { exitStatus == StressCommand.Status.valid }

  private func value(of metric: Assertion.Metric) -> Double? {
    let figures = result.figures
    let hasOperations = figures.operationCount > 0
    switch metric {
    case .latency(let kind, let quantile):
      let latencies =
        kind.map { figures[$0]?.latencies ?? LatencyRecorder() } ?? figures.latencies
      return latencies.valueIfAny(at: quantile).map { Double($0) }
    case .rate: return hasOperations ? figures.rate : nil
    case .availability: return hasOperations ? figures.availability : nil
    case .errors: return hasOperations ? Double(figures.errorCount) : nil
    case .messagesPerOperation: return perOperation(result.network.servers)
    case .stableLatency(let quantile): return check.stableLatency(quantile).map { Double($0) * 1e6 }
    case .memory:
      // The figure is only a wrapper's if the bench cannot find the process that does the work.
      guard result.violations.count(of: .notPaused) == 0 else { return nil }
      return result.usage.peakMemoryByteCount.map { Double($0) }
    }
  }
}

/// What a sentence below the verdict reports.
enum SentenceKind {
  case success, warning, failure
}

extension RunJudgement.Condition {
  /// The value in the metric's unit, or the reason why there is none.
  var valueText: String {
    guard let value else {
      return switch assertion.metric {
      case .latency(let kind?, _): "no \(kind)"
      case .stableLatency: "no stable value"
      case .memory: "no memory figure"
      default: "no operation"
      }
    }
    return switch assertion.metric {
    case .latency, .stableLatency: Quantity.duration(UInt64(value))
    case .memory: Quantity.size(Quantity.clamped(value))
    case .rate: rateText(value)
    case .errors: Quantity.grouped(Quantity.clamped(value))
    case .availability: Quantity.share(value)
    case .messagesPerOperation: Quantity.fixed(value, digits: 2)
    }
  }

  /// Formats a rate, with up to two decimals if it is low, or with all if the rounded rate would contradict the result.
  private func rateText(_ rate: Double) -> String {
    let rounded: Double = rate < 100 ? (rate * 100).rounded() / 100 : rate.rounded(.down)
    return assertion.holds(for: rounded) == holds ? Quantity.rate(rounded) : rate.exactText
  }

  /// The sentence for a condition that fails.
  fileprivate var reason: String {
    "The condition \(PrintableText.of(assertion.text)) failed: "
      + (value == nil ? "there is \(valueText) to check." : "the value is \(valueText).")
  }

  /// The condition and its result: `p99<1ms: FAILS, it is 1.09 ms`.
  var text: String {
    let result: String =
      value == nil
      ? "FAILS, there is \(valueText) to check"
      : "\(holds ? "holds" : "FAILS"), it is \(valueText)"
    return "\(PrintableText.of(assertion.text)): \(result)"
  }
}
