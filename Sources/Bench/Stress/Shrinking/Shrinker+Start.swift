import MKDriving
import MKPlatform

// The starting point of the search: the shortest failing run that can be converted to a replay.

extension Shrinker {
  /// The operations per second in new runs with faults.
  private static let rateUnderFaults = 30.0
  /// The maximum number of operations of a run that is converted to a replay.
  private static let replayCountMax = 3000

  /// The options of the original run without what a trial does not need.
  var trialOptions: Options {
    var options = original.options
    options.seed = original.seed
    options.isQuiet = true
    options.standardError = .shownOnExit
    options.trace = Options().trace
    options.assertions = []
    options.availability = nil
    options.recoverySeconds = options.nodeCount > 1 ? recoverySeconds : 0
    options.held = nil
    options.faults.kinds = []
    options.trial = TrialSettings(
      replyTimeoutNanoseconds: original.trialTimeout / 5, waitsForMissing: false)
    return options
  }

  /// The network conditions of a new run.
  private enum Conditions: CaseIterable {
    /// Every message arrives at once.
    case calm
    /// A few messages are held back.
    case held
    /// The network of the original run, without its faults.
    case original
    /// Faults are injected, and the nodes have time to react.
    case faults
  }

  /// Finds a failing replay, from a new run that is as short as possible or from the original run.
  mutating func begin(with record: RunRecord) -> Bool {
    if let run: Replay = original.options.replay {
      var options: Options = trialOptions.playing(run)
      options.held = original.options.held
      guard [0.3, 0].contains(where: { !isOver && acceptFirst(of: [options], rateMin: $0) != nil })
      else { return false }
      identifyNumberedMessages()
      return true
    }
    let originalCount = original.figures.operationCount
    var seed = original.seed
    // A run that fails intermittently is better than none.
    for rateMin in [0.3, 0] {
      for count in Self.startCounts where count < originalCount && !isOver {
        for conditions in Conditions.allCases where isPossible(conditions) {
          let candidates = (0..<width).map { _ in
            seed &+= 1
            return options(count: count, conditions, seed: seed)
          }
          guard acceptFirst(of: candidates) != nil, let trial = smallest else { continue }
          let replay: Options = trial.replayOptions(keepsPauses: false)
          guard acceptFirst(of: [replay], rateMin: rateMin) != nil else { continue }
          // Most failures do not depend on a held message.
          if conditions == .held { _ = acceptFirst(of: [options(holding: [])]) }
          return true
        }
      }
      guard originalCount <= Self.replayCountMax else { continue }
      let run = Replay(
        of: record, original.figures, nodeCount: original.options.nodeCount,
        original.injectedFaults)
      if !isOver, acceptFirst(of: [trialOptions.playing(run)], rateMin: rateMin) != nil {
        return true
      }
    }
    return false
  }

  /// Tries to identify held messages by their operations, since their numbers on a link change as
  /// operations are removed.
  private mutating func identifyNumberedMessages() {
    guard let smallest, smallest.options.held != nil else { return }
    var options: Options = options(holding: smallest.heldMessages)
    options.held = nil
    _ = acceptFirst(of: [options])
  }

  /// Whether these conditions can differ from calm.
  private func isPossible(_ conditions: Conditions) -> Bool {
    switch conditions {
    case .calm: true
    case .held, .original: hasMessages
    case .faults: !original.injectedFaults.isEmpty
    }
  }

  /// The options of a new run with `count` operations.
  private func options(count: Int, _ conditions: Conditions, seed: UInt64) -> Options {
    var options = trialOptions
    options.seed = seed
    options.operationCount = count
    options.timeLimitSeconds = 5
    options.clientCount = options.nodeCount * (count <= 100 ? 2 : 5)
    options.ratePerSecond = nil
    if conditions == .faults {
      options.faults = original.options.faults
      options.faults.onlyEffective = true
      options.ratePerSecond = Self.rateUnderFaults
      options.timeLimitSeconds = Double(count) / Self.rateUnderFaults
      options.faults.interval = options.timeLimitSeconds / 3
    }
    if conditions == .calm || conditions == .held { options.network = options.network.calm }
    if conditions == .held {
      options.held = .random(Chance(3.0 / Double(count)), seed: seed)
    }
    return options
  }

  /// Measures how long the nodes need to converge, using a few writes.
  ///
  /// - Returns: whether they converge; if not, these writes are the smallest run.
  mutating func findRecoveryTime() -> Bool {
    let nodeCount = original.options.nodeCount
    guard nodeCount > 1, mayBeLate, original.workload.finalSubject != nil else { return true }
    var remainingCount = 3
    var probe = run.filtered(nodeCount: nodeCount) { _, operation in
      if operation.isRead { return false }
      remainingCount -= 1
      return remainingCount >= 0
    }
    probe.faults = []
    guard !probe.operations.isEmpty else { return true }
    var probeOptions: Options = isOfHunt ? calmOptions(playing: probe) : options(probe)
    while !isOver {
      probeOptions.recoverySeconds = recoverySeconds
      let count: Int = isOfHunt ? min(width / 2, 2) : width
      guard let failed: Trial = sample(probeOptions, count: count).failed.first else { break }
      if recoverySeconds > 2 {
        accept(failed)
        markVerified(failed)
        _ = acceptFirst(
          of: run.operations.indices.map { index in options { number, _ in number == index } })
        return false
      }
      recoverySeconds *= 4
      smallest?.options.recoverySeconds = recoverySeconds
    }
    // Add a margin, because a period that sufficed a few times may be too short the next time.
    recoverySeconds *= 2
    smallest?.options.recoverySeconds = recoverySeconds
    return true
  }
}

extension RunResult {
  /// The reply timeout for trials, in nanoseconds: five times this run's slowest reply, but 1 to 5 s.
  var trialTimeout: UInt64 {
    let latencies = figures.latencies
    let silentCount = min(figures.timeoutCount, figures.counts.info)
    let answeredShare = 1 - Double(silentCount) / Double(max(latencies.count, 1))
    return min(max(5 * latencies.value(at: answeredShare), 1_000_000_000), 5_000_000_000)
  }
}
