import Explaining
import Checking
import Cluster
import Driving
import Libc
import NodeServices
import Platform

/// A run that the shrinker or a hunt has played, with its outcome.
final class Trial {
  /// Maelstrom's recovery time before the final phase.
  static let fullRecoverySeconds: Double = 10

  var options: Options
  let record: RunRecord
  let holding: Holding
  let judgement: RunJudgement
  /// Whether the run was interrupted or cancelled, so that its outcome means nothing.
  let isAborted: Bool

  var result: RunResult { judgement.result }

  /// Plays a run.
  ///
  /// - Throws: `BenchFailure` if a node does not start.
  init(_ options: Options, program: String) throws(BenchFailure) {
    let seed: UInt64 = options.seed ?? 0
    var bench: Bench = try Bench(
      options, options.makeWorkload(seed: seed), program: program, seed: seed)
    // A single node has no replication to wait for.
    if options.nodeCount == 1, let timeout = options.trial?.replyTimeoutNanoseconds {
      bench.finalPhaseNanoseconds = min(bench.finalPhaseNanoseconds, 2 * timeout)
    }
    try bench.run()
    let result: RunResult = bench.result
    self.options = options
    record = bench.record
    holding = bench.load.router.holding
    isAborted = result.isInterrupted || options.trial?.control?.isCancelled == true
    judgement = RunJudgement(of: result, record)
  }

  /// Creates a copy of a trial with other options.
  init(_ trial: Trial, options: Options) {
    self.options = options
    (record, holding, judgement) = (trial.record, trial.holding, trial.judgement)
    isAborted = trial.isAborted
  }

  /// Plays a run; `nil` if a node did not start.
  static func play(_ options: Options, program: String) -> Trial? {
    try? Trial(options, program: program)
  }

  /// Plays several runs at once.
  ///
  /// Runs with the full recovery time start at intervals, so that their final reads do not compete for processors.
  static func playAll(_ runs: [Options], program: String) -> [Trial?] {
    runs.map { options in
      if options.recoverySeconds == fullRecoverySeconds { usleep(80_000) }
      return BackgroundTask { play(options, program: program) }
    }.map { $0.wait() }
  }

  /// The trial's options, with a list of the messages that it held in place of a random choice.
  var repeatingOptions: Options {
    var options: Options = options
    options.held = .listed(holding.held.map(\.message))
    return options
  }

  /// The options of a replay with the trial's requests, pauses, faults and held messages.
  var replayOptions: Options {
    var options: Options = repeatingOptions
    options.faults.kinds = []
    return options.playing(
      Replay(
        of: record, result.figures, nodeCount: options.nodeCount, result.injectedFaults,
        keepsPauses: true))
  }

  /// Whether any node sent a message to a service.
  func uses(_ service: Services.Name) -> Bool {
    (0..<options.nodeCount).contains { node in
      result.network.link(from: .node(node), to: .service(service))?.sent ?? 0 > 0
    }
  }
}

extension [Trial] {
  /// The trial to report: one that Maelstrom would call invalid, if there is any.
  var bestExample: Trial? { first { $0.judgement.outcome.verdictOfMaelstrom == .invalid } ?? first }
}

extension Options {
  /// Returns these options for a trial that keeps Maelstrom's reply timeouts.
  ///
  /// With less than the full recovery time, the final phase does not wait for missing values either.
  func recovering(seconds: Double, _ control: TrialControl) -> Options {
    var options: Options = self
    options.recoverySeconds = seconds
    options.trial = TrialSettings(
      waitsForMissing: seconds >= Trial.fullRecoverySeconds, control: control)
    return options
  }
}

extension RunJudgement {
  /// The names of the violations and anomalies that keep the run from being valid, fatal ones first.
  var complaints: [String] {
    func protocolViolations(_ consequences: [ProtocolViolationKind.Consequence]) -> [String] {
      result.violations.kinds.filter { consequences.contains($0.consequence) }.map(\.name)
    }
    func anomalies(_ isIncluded: (AnomalyConsequence) -> Bool) -> [String] {
      // A run in which nothing was added has no stable element either.
      check.anomalies
        .filter { isIncluded($0.consequence) && $0.kind as? SetAnomaly != .nothingStable }
        .map { $0.kind.rawValue }
    }
    return protocolViolations([.mutesNode, .failsTest]) + anomalies { $0 == .invalid }
      + (result.options.isStrict
        ? anomalies { $0 == .beyond } + toleratedProtocolViolations.map(\.name) : [])
      + anomalies { if case .unknown = $0 { true } else { false } }
      + protocolViolations([.leavesVerdictOpen])
  }
}
