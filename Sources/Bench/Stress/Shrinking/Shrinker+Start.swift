import Explaining
import Checking
import Driving
import Platform

// The starting point of the search: the shortest failing run that can be converted to a replay.

extension Shrinker {
  /// The operations per second in new runs with faults.
  private static let struckRate = 30.0
  /// The maximum number of operations of a run that is converted to a replay.
  private static let writtenCountMax = 3000

  /// The options of the original run without what a trial does not need.
  var hurried: Options {
    var options = original.options
    options.seed = original.seed
    options.isQuiet = true
    options.standardError = .keptForFailures
    options.trace = Options().trace
    options.assertions = []
    options.availability = nil
    options.recoverySeconds = options.nodeCount > 1 ? restSeconds : 0
    options.held = hasMessages ? .these([]) : nil
    options.faults.kinds = []
    options.trial = TrialSettings(replyTimeoutNanoseconds: original.patience / 5)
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
    case struck
  }

  /// Finds a failing replay, from a new run that is as short as possible or from the original run.
  mutating func begin(with record: RunRecord) -> Bool {
    if let run: Replay = original.options.replay {
      var options: Options = hurried.playing(run)
      options.held = original.options.held
      return [0.3, 0].contains { !isOver && take([options], least: $0) != nil }
    }
    let originalCount = original.figures.operationCount
    var seed = original.seed
    // A run that fails intermittently is better than none.
    for least in [0.3, 0] {
      for count in Self.startCounts where count < originalCount && !isOver {
        for conditions in Conditions.allCases where isPossible(conditions) {
          let candidates = (0..<width).map { _ in
            seed &+= 1
            return options(count: count, conditions, seed: seed)
          }
          guard take(candidates) != nil, let trial = smallest else { continue }
          smallest?.options.faults.kinds = []
          let run = Replay(
            of: trial.record, trial.result.figures, nodeCount: trial.options.nodeCount,
            trial.result.injectedFaults)
          guard take([options(run)], least: least) != nil else { continue }
          // Most failures do not depend on a held message.
          var free = options(self.run)
          free.held = hasMessages ? .these([]) : nil
          if conditions == .held { _ = take([free]) }
          return true
        }
      }
      guard originalCount <= Self.writtenCountMax else { continue }
      let run = Replay(
        of: record, original.figures, nodeCount: original.options.nodeCount,
        original.injectedFaults)
      if !isOver, take([hurried.playing(run)], least: least) != nil { return true }
    }
    return false
  }

  /// Whether these conditions can differ from calm.
  private func isPossible(_ conditions: Conditions) -> Bool {
    switch conditions {
    case .calm: true
    case .held, .original: hasMessages
    case .struck: !original.injectedFaults.isEmpty
    }
  }

  /// The options of a new run with `count` operations.
  private func options(count: Int, _ conditions: Conditions, seed: UInt64) -> Options {
    var options = hurried
    options.seed = seed
    options.operationCount = count
    options.timeLimitSeconds = 5
    options.clientCount = options.nodeCount * (count <= 100 ? 2 : 5)
    options.ratePerSecond = nil
    if conditions == .struck {
      options.faults = original.options.faults
      options.faults.onlyEffective = true
      options.ratePerSecond = Self.struckRate
      options.timeLimitSeconds = Double(count) / Self.struckRate
      options.faults.interval = options.timeLimitSeconds / 3
    }
    if conditions == .calm || conditions == .held { options.network = options.network.calm }
    if conditions == .held {
      options.held = .some(Chance(3.0 / Double(count)), seed: seed)
    }
    return options
  }

  /// Measures how long the nodes need to converge, using a few writes.
  ///
  /// - Returns: whether they converge; if not, these writes are the smallest run.
  mutating func findRestTime() -> Bool {
    let nodeCount = original.options.nodeCount
    guard nodeCount > 1, mayBeLateness, original.workload.finalSubject != nil else { return true }
    var countLeft = 3
    var probe = run.keeping(nodeCount: nodeCount) { _, operation in
      if ["read", "poll", "list_committed_offsets"].contains(operation.body.type) { return false }
      countLeft -= 1
      return countLeft >= 0
    }
    probe.faults = []
    guard !probe.operations.isEmpty else { return true }
    while !isOver {
      guard let wrong = failingTrials(of: options(probe), count: width).first else { break }
      if restSeconds > 2 {
        accept(wrong)
        _ = take(run.operations.indices.map { place in options { number, _ in number == place } })
        return false
      }
      restSeconds *= 4
      smallest?.options.recoverySeconds = restSeconds
    }
    // Add a margin, because a period that sufficed a few times may be too short the next time.
    restSeconds *= 2
    smallest?.options.recoverySeconds = restSeconds
    return true
  }
}

extension RunResult {
  /// The reply timeout for trials, in nanoseconds: five times this run's slowest reply, but 1 to 5 s.
  var patience: UInt64 {
    let latencies = figures.latencies
    let silentCount = min(figures.timeoutCount, figures.counts.info)
    let answeredShare = 1 - Double(silentCount) / Double(max(latencies.count, 1))
    return min(max(5 * latencies.value(at: answeredShare), 1_000_000_000), 5_000_000_000)
  }
}
