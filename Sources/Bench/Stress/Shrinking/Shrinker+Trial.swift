import Driving
import Platform

// Shrinking a hunt's trial differs from shrinking a long run at both ends. It starts from the schedule that is
// known to expose the bug, and it confirms a missing value with Maelstrom's full recovery time.

extension Shrinker {
  /// A failing run, the lengths of the runs that led to it, and how often it fails.
  typealias Outcome = (trial: Trial, counts: [Int], failures: (count: Int, of: Int))

  /// The numbers of operations with which the trial's schedule is tried again.
  private static let smallerCounts: [Int] = [2, 5, 12, 30, 100]
  /// How many batches of replays may pass before the violation counts as not reproducible.
  private static let beginAttemptCount: Int = 2

  /// Returns the smallest run with a trial's violation; `nil` if no replay reproduces it.
  ///
  /// - Parameter didReproduce: called once a replay fails although the nodes had enough time to recover.
  static func run(
    _ trial: Trial, mayBeLate: Bool, _ control: TrialControl,
    showsViolation: @escaping (Trial) -> Bool, didReproduce: () -> Void
  ) -> Outcome? {
    var shrinker: Shrinker = Shrinker(
      trial.result, mayBeLate: mayBeLate, start: MonotonicClock.now, isQuiet: true,
      huntControl: control, showsViolation: showsViolation)
    let seconds: Double = shrinker.recoverySeconds
    shrinker.accept(
      Trial(trial, options: trial.replayOptions.recovering(seconds: seconds, control)))
    if shrinker.findRecoveryTime() {
      let drawn: Options = trial.options.recovering(seconds: seconds, control)
      guard shrinker.begin(with: drawn) else { return nil }
      didReproduce()
      shrinker.takeLargeSteps()
      shrinker.reduce()
    }
    return shrinker.confirm(control)
  }

  /// Returns the options of a replay without the schedule that exposed the bug, to measure the recovery time.
  ///
  /// If the trial had a fault, the replay has a brief one, because a node may wait longer before it retries.
  func calmOptions(playing probe: Replay) -> Options {
    var probe: Replay = probe
    for index in probe.operations.indices {
      probe.operations[index].overlap = 0
      probe.operations[index].pause = run.faults.isEmpty ? 0 : 10
    }
    probe.faults = run.faults.filter(\.kind.blocksLinks).prefix(1).map {
      ReplayFault(kind: $0.kind, targets: $0.targets, operations: probe.operations.indices)
    }
    var options: Options = options(probe)
    options.held = .listed([])
    options.staleness = .fresh
    return options
  }

  /// Finds a failing replay: from the same schedule with fewer operations if possible, or else from the trial.
  private mutating func begin(with drawn: Options) -> Bool {
    var smaller: [Options] = []
    for count in Self.smallerCounts where 2 * count <= run.operations.count {
      smaller += (0..<(width + 3) / 4).map { _ in scaled(drawn, toCount: count) }
    }
    let failed: [Trial] = Trial.playAll(smaller, program: original.program).compactMap(\.self)
      .filter { fails($0) && $0.result.figures.operationCount > 0 }
    let replays: [Options] = failed.prefix(1).map(\.replayOptions) + [options(run)]
    for _ in 0..<Self.beginAttemptCount {
      for replay in replays where !isOver {
        let failed: [Trial] = failingTrials(of: replay, count: sampleCount)
        guard let trial: Trial = failed.first else { continue }
        failures = (failed.count, sampleCount)
        accept(trial)
        markVerified(trial)
        return true
      }
    }
    return false
  }

  /// Tries what removes the most with the fewest trials, since each may have to wait for delays and faults.
  private mutating func takeLargeSteps() {
    acceptEach { shrinker in
      guard let smallest: Trial = shrinker.smallest else { return [Options]() }
      let (current, operations): (Options, [Replay.Operation]) = (
        smallest.options, shrinker.run.operations
      )
      var (prompt, fresh): (Options, Options) = (current, current)
      prompt.held = .listed([])
      if current.staleness == .worst, smallest.uses(.sequential) { fresh.staleness = .fresh }
      // The last operation stays, so that the run lasts as long as before.
      let withoutType: [Options] = Set(operations.map(\.body.type)).sorted().map { type in
        shrinker.options { $1.body.type != type || $0 == operations.count - 1 }
      }
      return [prompt, fresh].filter { $0 != current }
        + withoutType.filter { $0.replay?.operations.count != operations.count }
    }
    while run.operations.count > 4 {
      let count: Int = run.operations.count
      let parts: [Range<Int>] = [(0, 8), (0, 4), (1, 4), (2, 4), (3, 4), (0, 2), (1, 2)].map {
        count * $0 / $1..<max(count * ($0 + 1) / $1, 1)
      }
      let candidates: [Options] = parts.map { part in
        options { index, _ in part.contains(index) || index == count - 1 }
      }
      guard acceptFirst(of: candidates) != nil, run.operations.count < count else { return }
    }
  }

  /// Returns a schedule with another seed, fewer operations, and about as many held messages.
  private mutating func scaled(_ drawn: Options, toCount count: Int) -> Options {
    var options: Options = drawn
    options.seed = random.next() >> 32
    options.recoverySeconds = recoverySeconds
    if drawn.ratePerSecond == nil {
      options.operationCount = count
    } else {
      options.ratePerSecond = Double(count) / drawn.timeLimitSeconds
    }
    if case .delayed(var delays)? = drawn.held {
      delays.seed = random.next()
      if delays.holdShare > 0 {
        delays.holdShare = max(delays.holdShare, min(1.5 / Double(count), 0.4))
      }
      options.held = .delayed(delays)
    }
    return options
  }

  /// Replays the smallest run, with the full recovery time if a value is missing, and counts its failures.
  ///
  /// Two earlier runs are played at the same time, in case a step was accepted by chance.
  private func confirm(_ control: TrialControl) -> Outcome? {
    guard let smallest else { return nil }
    if Interrupt.count > 0 || control.isCancelled {
      guard !mayBeLate else { return nil }
      return (smallest, counts, (count: 1, of: 1))
    }
    let count: Int = min(max(50 / smallest.options.nodeCount, 3), 10)
    let last: Int = accepted.count - 1
    let indices: [Int] = Set([last, (last + 1) / 2, 0]).sorted(by: >)
    let seconds: Double = mayBeLate ? Trial.fullRecoverySeconds : recoverySeconds
    let tasks: [BackgroundTask<[Trial?]>] = indices.map { index in
      let options: Options = accepted[index]
      let runs: [Options] = Array(
        repeating: options.recovering(seconds: seconds, control),
        count: index == last ? count : count / 3)
      return BackgroundTask { [original] in Trial.playAll(runs, program: original.program) }
    }
    for trials in tasks.map({ $0.wait() }) {
      let failed: [Trial] = trials.compactMap(\.self).filter(fails)
      guard let trial: Trial = failed.bestExample else { continue }
      let length: Int = trial.options.replay?.operations.count ?? 0
      return (trial, counts.filter { $0 > length } + [length], (failed.count, trials.count))
    }
    return Interrupt.count > 0 ? confirm(control) : nil
  }
}
