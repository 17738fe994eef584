import MKCluster
import MKDriving
import MKExplaining
import MKNodeServices

/// A run that the shrinker or a hunt has played, with its outcome.
final class Trial {
  var options: Options
  let record: RunRecord
  let holding: Holding
  let judgement: RunJudgement
  let ruling: Ruling
  /// Whether values were missing in a final phase that a later one has superseded.
  let hasReadAgain: Bool
  /// Whether the run was interrupted or cancelled, so that its outcome means nothing.
  let isAborted: Bool

  var result: RunResult { judgement.result }

  /// Plays a run.
  ///
  /// - Parameter extendsRecovery: whether the nodes get more time if values are missing, up to
  ///   Maelstrom's full recovery time. This tells lost values from late ones in the very run that
  ///   misses them, whereas a repetition might not meet the same race.
  /// - Throws: `BenchFailure` if a node does not start.
  convenience init(_ options: Options, program: String, extendsRecovery: Bool = false)
    throws(BenchFailure)
  {
    let seed: UInt64 = options.seed ?? 0
    var bench: Bench = try Bench(
      options, options.makeWorkload(seed: seed), program: program, seed: seed)
    // A single node has no replication to wait for.
    if options.nodeCount == 1, let timeout = options.trial?.replyTimeoutNanoseconds {
      bench.finalPhaseNanoseconds = min(bench.finalPhaseNanoseconds, 2 * timeout)
    }
    var recovery: ExtendedRecovery = ExtendedRecovery()
    try bench.run { result, record in
      guard extendsRecovery, let next = recovery.next(after: result, record) else { return nil }
      options.trial?.control?.stage = next.stage
      return next.seconds
    }
    self.init(
      bench.result, bench.record, bench.load.router.holding, hasReadAgain: recovery.hasReadAgain)
  }

  /// Judges a run that has ended.
  init(_ result: RunResult, _ record: RunRecord, _ holding: Holding, hasReadAgain: Bool) {
    (options, self.record, self.holding) = (result.options, record, holding)
    self.hasReadAgain = hasReadAgain
    isAborted = result.isInterrupted || options.trial?.control?.isCancelled == true
    judgement = RunJudgement(of: result, record)
    ruling = Ruling(judgement.check, of: result, record)
  }

  /// Creates a copy of a trial with other options.
  init(_ trial: Trial, options: Options) {
    self.options = options
    (record, holding, judgement, ruling) = (
      trial.record, trial.holding, trial.judgement, trial.ruling
    )
    (hasReadAgain, isAborted) = (trial.hasReadAgain, trial.isAborted)
  }

  /// The messages that were held back, by the operations that caused them.
  var heldMessages: [Replay.Hold] {
    holding.sent.filter(\.isHeld).map { Replay.Hold(operation: $0.operation, message: $0.message) }
  }

  /// The options of a replay with the trial's requests, faults and held messages.
  ///
  /// - Parameter keepsPauses: whether the pauses are copied even if there were no faults.
  func replayOptions(keepsPauses: Bool = true) -> Options {
    var run: Replay = Replay(
      of: record, result.figures, nodeCount: options.nodeCount, result.injectedFaults,
      keepsPauses: keepsPauses)
    run.holds = heldMessages
    var options: Options = options
    options.faults.kinds = []
    options.held = nil
    return options.playing(run)
  }

  /// Whether any node sent a message to a service.
  func uses(_ service: Services.Name) -> Bool {
    (0..<options.nodeCount).contains { node in
      result.network.link(from: .node(node), to: .service(service))?.sent ?? 0 > 0
    }
  }
}

extension RunJudgement {
  /// The names of the violations and anomalies that keep the run from being valid, fatal ones first.
  var complaints: [String] {
    func protocolViolations(_ consequences: [ProtocolViolationKind.Consequence]) -> [String] {
      result.violations.kinds.filter { consequences.contains($0.consequence) }.map(\.name)
    }
    func anomalies(_ isIncluded: (AnomalyConsequence) -> Bool) -> [String] {
      check.anomalies.filter { isIncluded($0.consequence) && !$0.isOfShortHistory }.map {
        $0.kind.rawValue
      }
    }
    return protocolViolations([.mutesNode, .failsTest]) + anomalies { $0 == .invalid }
      + (result.options.isStrict
        ? anomalies { $0 == .tolerated } + toleratedProtocolViolations.map(\.name) : [])
      + anomalies { if case .unknown = $0 { true } else { false } }
      + protocolViolations([.leavesVerdictOpen])
  }
}
