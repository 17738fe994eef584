import Checking
import Cluster
import Driving
import Explaining
import Libc
import Platform

// A trial is short and harsh, so much of what makes an ordinary run invalid proves nothing here. These rules
// keep a hunt from accusing a correct node:
//
// 1. Timeouts, errors, late replies and slow starts are never violations, and neither is a history that is too
//    short for its checker.
// 2. A wrong reply is a violation at once, because no delay excuses it.
// 3. A missing value is only a suspicion, until it is missing after Maelstrom's full recovery time, during
//    which no message is delayed or lost. The final reads must also have been answered promptly, since a node
//    that is working off a backlog may still get the value.
// 4. A slow final read proves nothing if the nodes had to wait for a processor. The wait may have made one of a
//    node's own timeouts fire, so that it answered with what it had.

/// A violation in a hunt's trial.
struct HuntViolation: Equatable {
  /// A node that takes longer to answer a final read is considered overloaded.
  private static let finalLatencyNanosecondsMax: Int64 = 2_000_000_000
  /// A final read that takes less time than this ended before any likely timeout of a node.
  private static let promptNanosecondsMax: Int64 = 50_000_000
  /// A shorter wait for a processor does not make such a timeout fire.
  private static let runQueueSecondsMax: Double = 0.02

  /// The name of the anomaly or protocol violation.
  let name: String
  /// Whether a value is missing at the end, which more time might cure.
  let isMissingValue: Bool

  /// Returns the violation in a trial that shows the same bug, as far as their names can tell.
  ///
  /// Which anomaly a missing value causes depends on the order of the final reads.
  func match(in trial: Trial) -> HuntViolation? {
    Self.all(in: trial).first { $0 == self || isMissingValue && $0.isMissingValue }
  }

  /// Returns the violations in a trial, the missing values last.
  static func all(in trial: Trial) -> [HuntViolation] {
    let result: RunResult = trial.result
    guard !trial.isAborted else { return [] }
    let kinds: [ProtocolViolationKind] = result.violations.kinds.filter { counts($0, in: result) }
    let anomalies: [Anomaly] = trial.judgement.check.anomalies.filter { counts($0, in: result) }
    let certain: [String] =
      kinds.map(\.name) + anomalies.filter { !isMissingValue($0) }.map { $0.kind.rawValue }
    let missing: [Anomaly] = anomalies.filter(isMissingValue)
    let isProven: Bool = !missing.isEmpty && finalReads(of: result, trial.record, prove: missing)
    return certain.map { HuntViolation(name: $0, isMissingValue: false) }
      + (isProven ? missing : []).map {
        HuntViolation(name: $0.kind.rawValue, isMissingValue: true)
      }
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
    // Without a final phase, these anomalies only mean that the trial was too short or a client timed out.
    if anomaly.kind.needsFinalRead, result.workload.finalSubject == nil {
      return anomaly.kind is EchoAnomaly && result.figures.errorCount == 0
    }
    switch anomaly.consequence {
    case .invalid: return true
    case .beyond: return result.options.isStrict || predictsFailure(anomaly)
    case .unknown: return anomaly.kind as? KafkaAnomaly == .noWriter
    case .none: return false
    }
  }

  /// Whether Maelstrom tolerates the anomaly only if the final reads happen not to show it.
  static func predictsFailure(_ anomaly: Anomaly) -> Bool {
    anomaly.kind as? SetAnomaly == .notConverged
      || anomaly.kind as? CounterAnomaly == .impossibleRead
  }

  private static func isMissingValue(_ anomaly: Anomaly) -> Bool {
    anomaly.kind.needsFinalRead && !(anomaly.kind is EchoAnomaly)
      || anomaly.kind as? KafkaAnomaly == .lostWrite
  }

  /// Whether all nodes took part in the final phase, and the values are missing from prompt replies.
  static func finalReads(of result: RunResult, _ record: RunRecord, prove anomalies: [Anomaly])
    -> Bool
  {
    guard !result.isCutShort, !result.violations.contains(.mutesNode),
      !result.violations.contains(.failsTest)
    else { return false }
    let loadEnd: Int64 = Int64(clamping: result.figures.endedAt.nanoseconds)
    let workload: AnyWorkload = record.workload
    let reads: [(client: UInt32, latency: Int64)] = (0..<workload.operationCount())
      .map(workload.recorded).filter { $0.invoked > loadEnd }
      .map { ($0.client, $0.completed - $0.invoked) }
    guard reads.allSatisfy({ $0.latency < finalLatencyNanosecondsMax }) else { return false }
    // Kafka's clients poll again until nothing is missing, so one delayed reply does not matter.
    guard workload.description.hasSingleFinalRead, result.final.runQueueSeconds > runQueueSecondsMax
    else { return true }
    let delayed: Set<UInt32> = Set(
      reads.filter { $0.latency >= promptNanosecondsMax }.map(\.client))
    return anomalies.flatMap(\.explanations).contains { explanation in
      !explanation.lines.contains {
        $0.time > loadEnd && $0.route == nil && delayed.contains($0.client)
      }
    }
  }
}
