import Explaining
import Checking
import Cluster
import Driving

/// A run with its verdict, which combines the checker's verdict, protocol violations and `--assert`
/// conditions.
struct RunJudgement: Sendable {
  let result: RunResult
  let check: Judgement
  /// The number of operations checked, including those of the final phase.
  let operationCount: Int
  let verdictOfMaelstrom: Verdict
  /// Maelstrom's verdict, except that a strict run also fails for anomalies that Maelstrom accepts.
  private(set) var verdict: Verdict
  /// Why the verdict is not `valid`, a plain sentence each.
  private(set) var reasons: [String]
  /// What Maelstrom accepts although no correct node does it; a strict run has it among the reasons instead.
  private(set) var remark: String?
  /// How the two JSON parsers differed on a reply, if they did.
  var disagreement: String?
  /// Errors and timeouts.
  var failures: [FailureReport] = []
  /// How long the checker took.
  let analysisSeconds: Double
  /// The error message for each requested file that could not be written.
  var unwrittenFiles: [String] = []

  /// A condition with its measured value.
  struct Condition: Sendable {
    let assertion: Assertion
    /// The value in the metric's unit; `nil` if there was nothing to measure, which fails the condition.
    let value: Double?

    var holds: Bool { value.map(assertion.holds) ?? false }
  }

  init(_ check: Judgement, of result: RunResult, operationCount: Int, analysisSeconds: Double) {
    self.result = result
    self.check = check
    self.operationCount = operationCount
    self.analysisSeconds = analysisSeconds
    disagreement = result.secondReading.disagreement
    (verdict, reasons) = Self.combine(check, result.options.availability, result.faults)
    verdictOfMaelstrom = verdict
    if let limit: PhaseLimit = result.expiredPhase {
      reasons.append(
        "\(limit.name) was stopped at its limit of \(Quantity.duration(limit.nanoseconds)).")
    }
    guard let beyond = toleratedSentences else { return }
    if result.options.isStrict {
      verdict = .invalid
      reasons.append(beyond)
    } else {
      remark = "\(beyond) With --strict it counts."
    }
  }

  var conditions: [Condition] {
    result.options.assertions.map { Condition(assertion: $0, value: value(of: $0.metric)) }
  }

  /// Why the bench's own results are unreliable; `nil` if they are sound.
  var benchFailure: String? {
    result.crash.map { "\($0); what it had recorded until then was judged." }
      ?? disagreement.map { "FastJSON and Foundation read a line differently: \($0)" }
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
    remark != nil && verdict == .valid
      ? "valid for Maelstrom, and wrong beyond what it judges" : verdict.rawValue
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

  /// Combines the checker's verdict with the availability requirement and the protocol violations.
  ///
  /// A node that exited early always fails Maelstrom's test. The output of a muted node was not read to the
  /// end, so the run cannot be called valid.
  private static func combine(
    _ check: Judgement, _ availability: Availability?, _ faults: ProtocolViolations
  ) -> (verdict: Verdict, reasons: [String]) {
    var check = check
    for kind in faults.kinds where kind.consequence == .leavesVerdictOpen {
      check.endAnalysis(because: kind.rule)
    }
    var verdict = check.verdict
    var reasons = check.reasons
    if let availability, !availability.holds(check.okFraction) {
      verdict = .invalid
      reasons.append(
        "\(Quantity.share(check.okFraction)) of the operations succeeded, and \(availability.text) "
          + "was asked for.")
    }
    if faults.contain(.mutesNode) {
      verdict = .invalid
      let kinds: [String] = faults.kinds.filter { $0.consequence == .mutesNode }.map(\.name)
      reasons.append(
        "Maelstrom would lose contact with \(faults.names(causing: .mutesNode)): "
          + "\(kinds.joined(separator: ", ")).")
    }
    if faults.contain(.failsTest) {
      verdict = .invalid
      reasons.append(
        "\(faults.names(causing: .failsTest)) ended before the test did, or did not come back.")
    }
    return (verdict, reasons)
  }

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
      // The figure is only a wrapper's if the process that does the work is out of reach.
      guard result.faults.count(of: .notPaused) == 0 else { return nil }
      return result.usage.peakMemoryByteCount.map { Double($0) }
    }
  }
}

extension Judgement {
  /// Names the anomalies that Maelstrom accepts although no correct node has them, if there are any.
  var beyondSentence: String? {
    let list = beyond.map { "\($0.kind.rawValue) (\($0.count))" }.joined(separator: ", ")
    return list.isEmpty ? nil : "Maelstrom lets this pass, and no correct node does it: \(list)."
  }
}

extension Verdict {
  var exitStatus: Int32 {
    switch self {
    case .valid: StressCommand.Status.valid
    case .invalid: StressCommand.Status.invalid
    case .unknown: StressCommand.Status.unknown
    }
  }
}

extension Availability {
  fileprivate var text: String {
    switch self {
    case .total: "total availability"
    case .share(let least): "an availability of \(Quantity.share(least))"
    }
  }
}

extension ProtocolViolations {
  /// The names of the nodes whose retained violations have this consequence.
  fileprivate func names(causing consequence: ProtocolViolationKind.Consequence) -> String {
    kept.filter { $0.kind.consequence == consequence }.map(\.node).distinct.joined(separator: ", ")
  }
}

extension RunJudgement.Condition {
  /// The value in the metric's unit, or the reason why there is none.
  var valueText: String {
    guard let value else {
      return switch assertion.metric {
      case .latency(let kind?, _): "no \(kind)"
      case .stableLatency: "no value that every read found"
      case .memory: "no figure of the node's memory"
      default: "no operation"
      }
    }
    return switch assertion.metric {
    case .latency, .stableLatency: Quantity.duration(UInt64(value))
    case .memory: Quantity.size(Quantity.whole(value))
    case .rate, .errors: Quantity.grouped(Quantity.whole(value))
    case .availability: Quantity.share(value)
    case .messagesPerOperation: Quantity.fixed(value, digits: 2)
    }
  }

  /// Whether it holds and why, in words.
  var finding: String {
    guard value != nil else { return "FAILS, there is \(valueText) to hold it against" }
    return "\(holds ? "holds" : "FAILS"), it is \(valueText)"
  }
}
