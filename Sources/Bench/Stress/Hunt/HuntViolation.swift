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

/// A violation in a hunt's trial.
struct HuntViolation: Equatable {
  /// Maelstrom's recovery time before the final phase.
  static let fullRecoverySeconds: Double = 10
  /// A node that takes longer to answer a final read is considered overloaded.
  private static let finalLatencyNanosecondsMax: Int64 = 2_000_000_000

  /// The name of the anomaly or protocol violation.
  let name: String
  /// Whether a value is missing at the end, which more time might cure.
  let isMissingValue: Bool

  /// Whether both show the same bug, as far as their names can tell.
  ///
  /// Which anomaly a missing value causes depends on the order of the final reads.
  func matches(_ other: HuntViolation) -> Bool {
    self == other || isMissingValue && other.isMissingValue
  }

  /// Returns the violations in a trial, the missing values last.
  static func all(in trial: Trial) -> [HuntViolation] {
    let result: RunResult = trial.result
    guard !trial.isAborted else { return [] }
    let kinds: [ProtocolViolationKind] = result.violations.kinds.filter { counts($0, in: result) }
    let anomalies: [Anomaly] = trial.judgement.check.anomalies.filter { counts($0, in: result) }
    let certain: [String] =
      kinds.map(\.name) + anomalies.filter { !isMissingValue($0) }.map { $0.kind.rawValue }
    let missing: [String] = anomalies.filter(isMissingValue).map { $0.kind.rawValue }
    let countsMissing: Bool = !missing.isEmpty && hasReliableFinalReads(trial)
    return certain.map { HuntViolation(name: $0, isMissingValue: false) }
      + (countsMissing ? missing.map { HuntViolation(name: $0, isMissingValue: true) } : [])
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

  /// Whether all nodes took part in the final phase and answered promptly.
  private static func hasReliableFinalReads(_ trial: Trial) -> Bool {
    let result: RunResult = trial.result
    guard !result.isCutShort, !result.violations.contains(.mutesNode),
      !result.violations.contains(.failsTest)
    else { return false }
    let loadEnd: Int64 = Int64(clamping: result.figures.endedAt.nanoseconds)
    let workload: AnyWorkload = trial.record.workload
    return (0..<workload.operationCount()).lazy.map(workload.recorded).allSatisfy { operation in
      operation.invoked <= loadEnd
        || operation.completed - operation.invoked < finalLatencyNanosecondsMax
    }
  }
}

extension Options {
  /// Returns these options for a hunt's trial, which keeps Maelstrom's reply timeouts.
  ///
  /// With less than the full recovery time, the final phase does not wait for missing values either.
  func recovering(seconds: Double, _ control: TrialControl) -> Options {
    var options: Options = self
    options.recoverySeconds = seconds
    options.trial = TrialSettings(
      waitsForMissing: seconds >= HuntViolation.fullRecoverySeconds, control: control)
    return options
  }
}
