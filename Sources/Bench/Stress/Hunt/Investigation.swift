import Driving
import Platform
import Synchronization

/// Repeats and shrinks a trial that shows a violation, both at once and in the background.
///
/// A value that is missing after a short recovery time may only be late. The repetitions have the full recovery
/// time, and so has the shrinker's last step, so either can confirm that the value is lost.
final class Investigation {
  private final class Flag: Sendable {
    let value: Atomic<Bool> = Atomic(false)
  }

  let violation: HuntViolation
  let trialNumber: Int
  private let trial: Trial
  /// When the violation first showed, from the start of the hunt.
  private let seconds: Double
  private let control: TrialControl = TrialControl()
  private let hasReproduced: Flag = Flag()
  private let repetitionCount: Int
  /// The repetitions that show the violation.
  private let repetitions: BackgroundTask<[Trial]>
  private let shrinking: BackgroundTask<Shrinker.Outcome?>

  init(_ violation: HuntViolation, in trial: Trial, number: Int, seconds: Double) {
    (self.violation, self.trial, trialNumber, self.seconds) = (violation, trial, number, seconds)
    repetitionCount = min(max(40 / trial.options.nodeCount, 2), 8)
    let options: Options = trial.repeatingOptions.recovering(
      seconds: violation.isMissingValue
        ? Trial.fullRecoverySeconds : trial.options.recoverySeconds ?? 0, control)
    repetitions = BackgroundTask { [repetitionCount] in
      Trial.playAll(
        Array(repeating: options, count: repetitionCount), program: trial.result.program
      )
      .compactMap(\.self).filter { violation.match(in: $0) != nil }
    }
    shrinking = BackgroundTask { [control, hasReproduced] in
      Shrinker.run(
        trial, mayBeLate: violation.isMissingValue, control,
        showsViolation: { violation.match(in: $0) != nil },
        didReproduce: { hasReproduced.value.store(true, ordering: .relaxed) })
    }
  }

  /// Whether the original trial is proof enough.
  private var isCertain: Bool {
    !violation.isMissingValue || trial.options.trial?.waitsForMissing == true
  }

  var isConfirmed: Bool {
    isCertain || repetitions.isDone && !repetitions.wait().isEmpty
      || shrinking.isDone && shrinking.wait() != nil
  }

  /// Whether the shrinker is reducing a run that fails although the nodes have time to converge.
  var isPromising: Bool { !shrinking.isDone && hasReproduced.value.load(ordering: .relaxed) }

  /// Whether the value has proved to be late rather than lost.
  var isDismissed: Bool { repetitions.isDone && !isPromising && !isConfirmed }

  /// Waits for the smallest run; if the shrinker finds none, the finding shows the trial itself.
  ///
  /// - Precondition: the violation is confirmed.
  func finding() -> HuntFinding {
    let shrunk: Shrinker.Outcome? = shrinking.wait()
    let outcome: Shrinker.Outcome = shrunk ?? unshrunkOutcome()
    // The command that replays the run must fail whatever the order of the final reads.
    if outcome.trial.judgement.check.anomalies.contains(where: HuntViolation.predictsFailure) {
      outcome.trial.options.isStrict = true
    }
    let small: SmallRun = SmallRun(
      trial: outcome.trial, violationName: (violation.match(in: outcome.trial) ?? violation).name,
      counts: outcome.counts, failures: outcome.failures, schedule: outcome.trial.scheduleSentence,
      isReplayed: shrunk != nil)
    return HuntFinding(small: small, trialNumber: trialNumber, seconds: seconds)
  }

  private func unshrunkOutcome() -> Shrinker.Outcome {
    let repeated: [Trial] = repetitions.wait()
    let failed: [Trial] = (isCertain ? [trial] : []) + repeated
    // An interrupt aborts the repetitions, so they say nothing about the failure rate.
    let playedCount: Int =
      Interrupt.count > 0 ? failed.count : repetitionCount + failed.count - repeated.count
    let shown: Trial = failed.bestExample ?? trial
    return (
      Trial(shown, options: shown.replayOptions), [shown.result.figures.operationCount],
      (failed.count, playedCount)
    )
  }

  /// Ends the background work, and waits until its nodes have exited.
  func cancel() {
    control.cancel()
    _ = (repetitions.wait(), shrinking.wait())
  }
}
