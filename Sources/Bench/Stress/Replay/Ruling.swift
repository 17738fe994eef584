import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKLibc
import MKPlatform

// A replay or a hunt's trial is short and harsh, so much of what makes an ordinary run invalid
// proves nothing here. These rules keep both from accusing a correct node:
//
// 1. Timeouts, errors, late replies and slow starts are never violations, and neither is a history
//    that is too short for its checker.
// 2. A wrong reply is a violation, because no delay excuses it.
// 3. A missing value is a violation only if the final reads were answered promptly, since a node
//    that is working off a backlog may still get the value.
// 4. A slow final read proves nothing if its node sent a message meanwhile, and the nodes had to
//    wait for a processor. The wait may have made the node's own timeout for that message fire, so
//    that it answered with what it had.
//
// A run that shows no violation has passed only if it could have shown one.

/// The outcome of a replay or of a hunt's trial.
enum Ruling: Equatable {
  /// The violations, the most severe first; of equally severe ones, the missing values are last.
  case failed([Violation])
  case passed
  case notJudged(Doubt)

  /// Only a serious violation counts without `--strict`; a harmless one is in the form of a message.
  enum Severity: Comparable { case harmless, tolerated, serious }

  struct Violation: Equatable {
    /// The name of the anomaly or protocol violation.
    let name: String
    /// Whether a value is missing at the end, which a longer recovery time might cure.
    let isMissingValue: Bool
    let severity: Severity
    fileprivate let count: Int
    /// Whether Maelstrom does not look for it.
    fileprivate let isBeyondMaelstrom: Bool
  }

  /// Why a run has neither failed nor passed; the raw value completes "not judged, because".
  enum Doubt: String {
    case notStarted = "the nodes did not start"
    case cutShort = "the run ended before everything had been read"
    case lateReply = "a reply came after its client had timed out, which ends a run"
    case slowFinalReads = "values were missing from final reads that were too slow to prove a loss"
    case failedFinalReads = "a node answered none of its final reads"
    case missingEcho = "an echo request failed or timed out"
    case noReply = "no request was answered"
    case undecided = "the checker could not decide"

    /// Whether the same run may well be judged on a machine with less to do.
    var suggestsOverload: Bool { [.notStarted, .cutShort, .slowFinalReads].contains(self) }
  }

  /// A node that takes longer to answer a final read is considered overloaded.
  private static let finalLatencyNanosecondsMax: Int64 = 2_000_000_000
  /// A final read that takes less time than this ended before any likely timeout of a node.
  private static let promptNanosecondsMax: Int64 = 50_000_000
  /// A shorter wait for a processor does not make such a timeout fire.
  static let runQueueSecondsMax: Double = 0.02

  init(_ check: Judgement, of result: RunResult, _ record: RunRecord) {
    let kinds: [ProtocolViolationKind] = result.violations.kinds.filter {
      Self.counts($0, in: result)
    }
    let anomalies: [Anomaly] = check.anomalies.filter { Self.counts($0, in: result) }
    let missing: [Anomaly] = anomalies.filter(\.isMissingValue)
    let doubt: Doubt? = Self.doubt(about: missing, check, result, record)
    let proven: [Anomaly] = anomalies.filter { !$0.isMissingValue } + (doubt == nil ? missing : [])
    let violations: [Violation] =
      kinds.map { kind in
        Violation(
          name: kind.name, isMissingValue: false,
          severity: kind.consequence == .isIgnored ? .harmless : .serious,
          count: result.violations.count(of: kind), isBeyondMaelstrom: kind.isToleratedViolation)
      }
      + proven.map { anomaly in
        Violation(
          name: anomaly.kind.rawValue, isMissingValue: anomaly.isMissingValue,
          severity: Self.severity(of: anomaly), count: anomaly.count,
          isBeyondMaelstrom: anomaly.consequence == .tolerated)
      }
    if !violations.isEmpty {
      self = .failed(violations.sorted { $0.severity > $1.severity })
    } else if let doubt {
      self = .notJudged(doubt)
    } else {
      self = .passed
    }
  }

  var violations: [Violation] { if case .failed(let violations) = self { violations } else { [] } }
  var doubt: Doubt? { if case .notJudged(let doubt) = self { doubt } else { nil } }

  /// Whether missing values are all that keeps the run from passing.
  var lacksOnlyValues: Bool { doubt == .slowFinalReads || violations.first?.isMissingValue == true }

  /// Turns Maelstrom's verdict on a replay, and its reasons, into those of this ruling.
  ///
  /// A run that is not judged stays invalid if Maelstrom would call it so.
  ///
  /// - Parameter isStrict: whether the caller adds the violations that Maelstrom tolerates.
  func revise(_ verdict: inout Verdict, _ reasons: inout [String], isStrict: Bool) {
    if let doubt {
      if verdict == .valid { verdict = .unknown }
      return reasons.append("A hunt would not judge this run, because \(doubt.rawValue).")
    }
    let broken: [String] = violations.filter { !(isStrict && $0.isBeyondMaelstrom) }.map {
      "\($0.name) (\($0.count))"
    }
    verdict = broken.isEmpty ? .valid : .invalid
    reasons = broken.isEmpty ? [] : ["Rules were broken: \(broken.joined(separator: ", "))."]
  }

  private static func severity(of anomaly: Anomaly) -> Severity {
    if anomaly.kind as? KafkaAnomaly == .emptyList { return .harmless }
    return anomaly.isTolerated ? .tolerated : .serious
  }

  private static func counts(_ kind: ProtocolViolationKind, in result: RunResult) -> Bool {
    switch kind {
    case .clientGone, .notInitialized: return false
    // The kernel kills processes when the machine is out of memory.
    case .exited: return result.nodes.contains { $0.ending.cause != .signal(SIGKILL) }
    default:
      if kind.isToleratedViolation { return result.options.isStrict }
      return !kind.isAdvisory
    }
  }

  private static func counts(_ anomaly: Anomaly, in result: RunResult) -> Bool {
    if anomaly.isTolerated, !result.options.isStrict { return false }
    if anomaly.kind as? EchoAnomaly == .noEcho { return result.figures.errorCount == 0 }
    // Without a final phase, nothing shows that the nodes have had enough time.
    if anomaly.kind.needsFinalRead, result.workload.finalSubject == nil { return false }
    switch anomaly.consequence {
    case .invalid, .tolerated: return true
    case .unknown(_, let endsAnalysis):
      return endsAnalysis && anomaly.kind as? KafkaAnomaly != .earlierRecords
    case .none: return false
    }
  }

  /// Why the run can neither pass nor prove that values are missing; `nil` if it can.
  private static func doubt(
    about missing: [Anomaly], _ check: Judgement, _ result: RunResult, _ record: RunRecord
  ) -> Doubt? {
    if result.violations.count(of: .clientGone) > 0 { return .lateReply }
    if result.isCutShort || result.violations.contains(.mutesNode)
      || result.violations.contains(.failsTest)
    {
      return .cutShort
    }
    let reads: [RecordedOperation] = result.final.operations.map(record.workload.recorded)
    if !missing.isEmpty { return prove(reads, missing, result, record) ? nil : .slowFinalReads }
    // Kafka's final phase also has operations without a request. A follower may refuse to be read.
    let requests: [RecordedOperation] = reads.filter { $0.lines != nil }
    let answering: Set<UInt16> = Set(requests.filter { $0.outcome == .ok }.map(\.node))
    for node in Set(requests.map(\.node)).subtracting(answering) {
      let isFollower: Bool = !answering.isEmpty && result.requests.sum(on: Int(node)).hasRefusals
      if !isFollower { return .failedFinalReads }
    }
    let figures: LoadFigures = result.figures
    if figures.operationCount > 0, figures.timeoutCount >= figures.operationCount,
      result.injectedFaults.isEmpty || reads.isEmpty
    {
      return .noReply
    }
    if check.anomalies.contains(where: { $0.kind as? EchoAnomaly == .noEcho }) {
      return .missingEcho
    }
    let isUndecided: Bool = check.anomalies.contains { anomaly in
      if case .unknown = anomaly.consequence { !anomaly.kind.needsFinalRead } else { false }
    }
    return isUndecided ? .undecided : nil
  }

  /// Whether the values are missing from prompt replies.
  private static func prove(
    _ reads: [RecordedOperation], _ missing: [Anomaly], _ result: RunResult, _ record: RunRecord
  ) -> Bool {
    guard reads.allSatisfy({ $0.completed - $0.invoked < finalLatencyNanosecondsMax }) else {
      return false
    }
    // Kafka's clients poll again until nothing is missing, so one delayed reply does not matter.
    guard result.workload.hasSingleFinalRead, result.final.runQueueSeconds > runQueueSecondsMax
    else { return true }
    let messages: [DeliveryLog.Entry] = record.messages.entries
    let delayed: [RecordedOperation] = reads.filter { read in
      // The times of a history may be a few nanoseconds ahead of the clock.
      let times: ClosedRange<Int64> = read.invoked - 1000...read.completed
      return read.completed - read.invoked >= promptNanosecondsMax
        && messages.contains { message in
          Int(message.link) / result.network.endpoints.count == read.node
            && times.contains(Int64(clamping: message.sentAt.nanoseconds))
        }
    }
    return missing.flatMap(\.explanations).contains { explanation in
      !delayed.contains(where: explanation.shows)
    }
  }
}

extension Anomaly {
  /// Whether a replay or a hunt counts it only with `--strict`.
  ///
  /// Maelstrom misses `not-converged` and `impossible-read` only if the final reads happen not to
  /// show them, so these always count. `empty-list` stops its checker only if some key never has a
  /// record, which is common in a short run and rare in a challenge.
  var isTolerated: Bool {
    if kind as? KafkaAnomaly == .emptyList { return true }
    return consequence == .tolerated && kind as? SetAnomaly != .notConverged
      && kind as? CounterAnomaly != .impossibleRead
  }

  /// Whether it only means that the run has too few operations for its checker.
  var isOfShortHistory: Bool {
    kind as? SetAnomaly == .nothingStable || kind as? TransactionAnomaly == .emptyGraph
  }

  /// Whether it means that a value is missing at the end, which more time might cure.
  var isMissingValue: Bool {
    kind as? KafkaAnomaly == .lostWrite
      || kind.needsFinalRead && !(kind is EchoAnomaly) && kind as? KafkaAnomaly != .emptyList
  }
}

extension Explanation {
  /// Whether one of its lines is the request or a reply of an operation.
  func shows(_ operation: RecordedOperation) -> Bool {
    lines.contains { line in
      line.route == nil && line.client == operation.client && operation.invoked <= line.time
        && line.time <= operation.completed
    }
  }
}
