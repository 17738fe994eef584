import MKDriving
import MKExplaining
import MKPlatform

// A hunt's trial has already proved its violation, and its schedule is known to expose the bug. The
// shrinker starts from the first of these that fails:
//
// 1. the operations that the violation's explanation shows;
// 2. a few operations, one at a time, with a few held messages (Shrinker+Interleavings.swift);
// 3. the same schedule with fewer operations, or the replay of the whole trial.
//
// If the trial had faults, 3 comes before 2. Any violation that is as severe is accepted in place of
// the original one, because one bug often causes several, and the report names that of the smallest run.

extension Shrinker {
  /// The numbers of operations with which the trial's schedule is tried again.
  private static let smallerCounts: [Int] = [2, 5, 12, 30, 100]
  /// How many batches of replays may pass before the violation counts as not reproducible.
  private static let beginAttemptCount: Int = 2
  /// How many examples of the violation are tried on their own.
  private static let exampleCountMax: Int = 2

  /// Returns the smallest run with a violation of a trial, or the trial itself if no replay fails.
  static func run(_ trial: Trial, _ violation: Ruling.Violation, pool: TrialPool, isQuiet: Bool)
    -> SmallRun
  {
    var shrinker: Shrinker = Shrinker(
      trial.result, mayBeLate: violation.isMissingValue, start: MonotonicClock.now,
      isQuiet: isQuiet, pool: pool, isOfHunt: true
    ) { replay in
      replay.ruling.violations.contains {
        $0.severity >= violation.severity && (violation.isMissingValue || !$0.isMissingValue)
      }
    }
    defer { shrinker.progress.finish() }
    var shown: Trial? = shrinker.search { $0.shrink(trial, violation) }
    let whole: Trial = Trial(trial, options: trial.replayOptions())
    if shown == nil {
      (shrinker.smallest, shrinker.failures) = (whole, (0, 0))
      shrinker.markVerified(whole)
      if Interrupt.count == 0 { shown = shrinker.confirm() }
    }
    let reported: Trial = shown ?? whole
    let names: [String] = reported.ruling.violations.map(\.name)
    let name: String = names.first { $0 == violation.name } ?? names.first ?? violation.name
    var small: SmallRun = shrinker.smallRun(reported, violationName: name)
    small.schedule = reported.scheduleSentence
    return small
  }

  /// Finds a failing replay and reduces it; returns whether there is one.
  private mutating func shrink(_ trial: Trial, _ violation: Ruling.Violation) -> Bool {
    var replay: Options = trial.replayOptions()
    replay.trial = TrialSettings(waitsForMissing: false)
    // `stress --replay` does not wait before kafka's final phase either.
    replay.recoverySeconds = mayBeLate || original.workload.hasSingleFinalRead ? recoverySeconds : 0
    accept(Trial(trial, options: replay))
    guard findRecoveryTime() else { return true }
    var drawn: Options = trial.options
    (drawn.trial, drawn.recoverySeconds) = (replay.trial, smallest?.options.recoverySeconds)
    let hasFaults: Bool = !run.faults.isEmpty
    guard
      begin(withEvidenceOf: trial, violation) || !hasFaults && searchInterleavings()
        || begin(with: drawn) || hasFaults && searchInterleavings()
    else { return false }
    takeLargeSteps()
    reduce()
    if !isGood, run.faults.isEmpty, searchInterleavings() { reduce() }
    return true
  }

  /// Returns the options of a replay without the trial's schedule, to measure the recovery time.
  ///
  /// If the trial had a fault, the replay has a brief one, because a node may be slow to retry.
  func calmOptions(playing probe: Replay) -> Options {
    var probe: Replay = probe
    probe.holds = []
    for index in probe.operations.indices {
      probe.operations[index].overlap = 0
      probe.operations[index].pause = run.faults.isEmpty ? 0 : 10
    }
    probe.faults = run.faults.filter(\.kind.blocksLinks).prefix(1).map {
      ReplayFault(kind: $0.kind, targets: $0.targets, operations: probe.operations.indices)
    }
    var options: Options = options(probe)
    options.staleness = .fresh
    return options
  }

  /// Tries the operations that an example of the violation shows.
  ///
  /// A protocol violation has no such example, and may need no operation at all.
  private mutating func begin(withEvidenceOf trial: Trial, _ violation: Ruling.Violation) -> Bool {
    let recorded: [RecordedOperation] = trial.record.operations(until: original.figures.endedAt)
    let examples: [Explanation]? = trial.judgement.check.anomaly(explaining: violation.name)?
      .explanations
    let subsets: [[Int]] =
      examples?.prefix(Self.exampleCountMax).map { example in
        recorded.indices.filter { example.shows(recorded[$0]) }
      }.filter { !$0.isEmpty } ?? [[]]
    // With faults the last operation stays, so that they last as long as before.
    let last: Int? = run.faults.isEmpty ? nil : run.operations.count - 1
    let candidates: [Options] = subsets.map { subset in
      options { index, _ in subset.contains(index) || index == last }
    }
    return acceptFirst(of: candidates, rateMin: Self.steadyRate) != nil
  }

  /// Finds a failing replay: of the same schedule with fewer operations, or else of the trial.
  private mutating func begin(with drawn: Options) -> Bool {
    var smaller: [Options] = []
    for count in Self.smallerCounts where 2 * count <= run.operations.count && !isOver {
      smaller += (0..<(width + 3) / 4).map { _ in scaled(drawn, toCount: count) }
    }
    let failed: [Trial] = play(smaller).compactMap(\.self)
      .filter { fails($0) && $0.result.figures.operationCount > 0 }
    let replays: [Options] =
      failed.prefix(1).map { $0.replayOptions() }
      + [run.sequential(nodeCount: drawn.nodeCount), run].map(options)
    for _ in 0..<Self.beginAttemptCount {
      var best: (trial: Trial, failures: Failures)?
      for replay in replays where !isOver {
        let (failed, judgedCount) = sample(replay, count: sampleCount)
        guard failed.count > best?.failures.count ?? 0 else { continue }
        best = (failed[0], (failed.count, judgedCount))
        if failed.count == judgedCount { break }
      }
      guard let best else { continue }
      failures = best.failures
      accept(best.trial)
      markVerified(best.trial)
      return true
    }
    return false
  }

  /// Tries what removes the most with the fewest trials, since each may wait for delays and faults.
  private mutating func takeLargeSteps() {
    // Unlike Maelstrom's, these two behaviours of seq-kv do not depend on chance.
    if let smallest, smallest.uses(.sequential) {
      var (fresh, worst): (Options, Options) = (smallest.options, smallest.options)
      (fresh.staleness, worst.staleness) = (.fresh, .worst)
      _ = acceptFirst(of: Array([fresh, worst].prefix { $0 != smallest.options }))
    }
    acceptEach { shrinker in
      let operations: [Replay.Operation] = shrinker.run.operations
      // The last operation stays, so that the run lasts as long as before.
      let withoutType: [Options] = Set(operations.map(\.body.type)).sorted().map { type in
        shrinker.options { $1.body.type != type || $0 == operations.count - 1 }
      }
      let withoutFaults: Options = shrinker.options(Replay(operations: operations))
      return ([withoutFaults, shrinker.options(holding: [])] + withoutType).filter {
        $0.replay != shrinker.run
      }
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
}
