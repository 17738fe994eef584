import Explaining
import Checking
import Driving
import Platform

// The search follows QuickCheck and delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating
// Failure-Inducing Input", 2002), applied to runs of real processes:
//
// 1. It starts from any smaller run with the same failure: a new one with few operations and clients, without
//    faults and latency if possible, or else the original run (Shrinker+Start.swift).
// 2. That run is converted to a replay and simplified: one client, one node, one key, one request at a time,
//    fewer and shorter faults (Shrinker+Steps.swift).
// 3. Operations are removed while that helps: all of one kind, then halves, quarters, and so on down to
//    single ones. Finally, small consecutive groups are tried, or random subsets of a long run, because a
//    node that fails on every fifth poll may need five removed at once.
// 4. The result is replayed a few times with longer timeouts, and is reported only if it still fails.
//
// Several trials run in parallel. Nodes are not deterministic, so a run that fails only sometimes is
// repeated, and kept if it continues to fail. As long as every run has failed, a step is accepted after one
// trial, and a few such steps are then verified together.

/// Searches for the smallest run that fails in the same way as the original.
struct Shrinker {
  /// The lengths of the new runs that are tried first.
  static let startCounts = [30, 100, 300, 1000, 3000]
  /// The maximum number of trials to find out whether a run fails.
  private static let trialCountMax = 60
  /// How often the result is replayed, depending on its length.
  private static let confirmationCount = (short: 10, long: 3)
  /// The maximum number of accepted steps before they are verified.
  private static let unverifiedCountMax = 5
  /// The failure rate that this verification requires.
  private static let steadyRate = 0.75

  let original: RunResult
  /// Whether a trial shows the anomaly or protocol violation to reproduce.
  private let showsViolation: (Trial) -> Bool
  /// Cancels the shrinking of a hunt's trial; `nil` for any other run.
  private let huntControl: TrialControl?
  /// Whether the violation is that something is missing or late, which more time might cure.
  ///
  /// A wrong reply stays wrong.
  let mayBeLate: Bool
  private let deadline: Instant
  let width: Int
  var progress: Progress
  /// The operation counts of the successively smaller runs, starting with the original.
  private(set) var counts: [Int]
  var smallest: Trial?
  /// All runs that have been the smallest, in order.
  private(set) var accepted: [Options] = []
  /// The number of failures of the smallest run, and the number of its trials.
  var failures = (count: 1, of: 1)
  /// The latest run that failed repeatedly, and the number of steps taken since.
  private var verified: Trial?
  private var unverifiedCount = 0
  /// Whether a verification has failed; from then on, each step is verified individually.
  private(set) var hasFailedVerification = false
  /// How long the nodes are given to converge, in seconds.
  var recoverySeconds = 0.05
  var random: SplitMix64

  /// Creates a shrinker that may take until `shrinkSeconds` after `start`, including the confirmation.
  init(
    _ result: RunResult, mayBeLate: Bool, start: Instant, isQuiet: Bool,
    huntControl: TrialControl? = nil, showsViolation: @escaping (Trial) -> Bool
  ) {
    original = result
    self.mayBeLate = mayBeLate
    self.huntControl = huntControl
    self.showsViolation = showsViolation
    counts = [result.figures.operationCount]
    let options: Options = result.options
    // Time is reserved for the confirmation, in which nodes get longer to deliver missing values.
    let reservedSeconds: Double =
      if mayBeLate, result.workload.finalSubject != nil {
        options.nodeCount > 1 ? 11 : 4 * Double(result.trialTimeout) / 1e9
      } else { 1.0 }
    deadline = start.advanced(
      bySeconds: options.shrinkSeconds - min(options.shrinkSeconds / 2, reservedSeconds))
    random = SplitMix64(seed: result.seed)
    let processors: Int = System.availableProcessorCount
    // While one node starts, another one answers. A hunt's trials also wait for delayed messages.
    width =
      huntControl == nil
      ? max(1, min(2 * processors, Options.nodeCountMax / options.nodeCount))
      : max(2, min(8, 12 * processors / options.nodeCount))
    progress = Progress(isQuiet: isQuiet)
  }

  /// Returns the smallest run with one of a run's violations; `nil` if it has none, or none is reproduced.
  static func run(
    _ judgement: RunJudgement, _ record: RunRecord, start: Instant = MonotonicClock.now
  ) -> SmallRun? {
    let result: RunResult = judgement.result
    guard result.crash == nil, !result.isInterrupted else { return nil }
    // If one violation appears only by luck, another may be reproducible.
    for name in judgement.complaints {
      let anomaly: Anomaly? = judgement.check.anomalies.first { $0.kind.rawValue == name }
      var shrinker: Shrinker = Shrinker(
        result, mayBeLate: anomaly?.kind.needsFinalRead ?? true, start: start,
        isQuiet: result.options.isQuiet
      ) { $0.judgement.complaints.contains(name) }
      if let small: SmallRun = shrinker.search(for: name, record) { return small }
    }
    return nil
  }

  private mutating func search(for violationName: String, _ record: RunRecord) -> SmallRun? {
    defer { progress.finish() }
    progress.showStatus("looking for a smaller run that fails in the same way")
    while !isOver {
      guard begin(with: record) else { return nil }
      if findRecoveryTime() { reduce() }
      if let small: SmallRun = confirm(violationName) { return small }
      // The failure was spurious, because the nodes had too little time to converge.
      recoverySeconds *= 10
      smallest = nil
      verified = nil
      failures = (1, 1)
    }
    return nil
  }

  /// Applies all steps to the smallest run, until none removes an operation.
  mutating func reduce() {
    var count: Int = 0
    repeat {
      count = run.operations.count
      removeDelays()
      removeGroups(ofSize: max(count / 2, 1))
      simplify()
      removeKinds()
      shorten()
      weakenFaults()
      shortenDelays()
      shortenTransactions()
      adjustHeldMessages()
      if run.operations.count == count { removeAnyGroup() }
      if run.operations.count == count { removeRandomSubset() }
      verifyPendingSteps()
    } while run.operations.count < count && !isOver
  }

  // MARK: Trying

  var isOver: Bool {
    Interrupt.count > 0 || MonotonicClock.now > deadline || huntControl?.isCancelled == true
  }

  /// Whether the original run is a trial of a hunt.
  var isOfHunt: Bool { huntControl != nil }

  /// The smallest run so far.
  var run: Replay { smallest?.options.replay ?? Replay() }

  /// Whether a trial fails like the original; an interrupted trial does not count.
  func fails(_ trial: Trial?) -> Bool {
    guard let trial, !trial.isAborted else { return false }
    return showsViolation(trial)
  }

  /// Plays a run several times at once, and returns the trials that fail.
  func failingTrials(of options: Options, count: Int) -> [Trial] {
    Trial.playAll(Array(repeating: options, count: count), program: original.program)
      .filter(fails).compactMap(\.self)
  }

  /// How many times a run is played to estimate how often it fails.
  var sampleCount: Int { max(width, 4) }

  /// The failure rate of the smallest run, from 0 to 1.
  var failureRate: Double { Double(failures.count) / Double(failures.of) }

  /// Tries the candidates, and accepts the first that fails about as often as the smallest run so far.
  ///
  /// - Parameter rateMin: the required failure rate; if given, it is checked at once.
  /// - Returns: the index of the accepted candidate, if any.
  mutating func acceptFirst(of candidates: [Options], rateMin: Double? = nil) -> Int? {
    let trialCount: Int = failureRate > 0.9 ? 1 : min(Int(2 / failureRate), Self.trialCountMax)
    var pending: [Int] = candidates.indices.flatMap { repeatElement($0, count: trialCount) }
    while !pending.isEmpty, !isOver {
      let batch: [Int] = Array(pending.prefix(width))
      let trials: [Trial?] = Trial.playAll(batch.map { candidates[$0] }, program: original.program)
      pending.removeFirst(batch.count)
      var rejected: Set<Int> = []
      for (index, trial) in zip(batch, trials) where !rejected.contains(index) && fails(trial) {
        if verify(trial, rateMin) { return index }
        rejected.insert(index)
      }
      pending.removeAll(where: rejected.contains)
    }
    return nil
  }

  /// Accepts a failed run if it fails repeatedly, which is assumed for a run with one client.
  private mutating func verify(_ trial: Trial?, _ rateMin: Double?) -> Bool {
    guard let trial, fails(trial) else { return false }
    if trial.options.clientCount == 1 || trial.options.replay == nil {
      accept(trial)
      markVerified(trial)
      return true
    }
    let isSteady = !hasFailedVerification && failures.of > 1 && failures.count == failures.of
    if rateMin == nil, isSteady, unverifiedCount < Self.unverifiedCountMax {
      accept(trial)
      unverifiedCount += 1
      return true
    }
    guard failsRepeatedly(trial, rateMin ?? failureRate / 2) else {
      verifyPendingSteps()
      return false
    }
    accept(trial)
    markVerified(trial)
    return true
  }

  mutating func markVerified(_ trial: Trial) {
    verified = trial
    unverifiedCount = 0
  }

  /// Repeats a run, and records its failure rate if that is at least `rateMin`.
  private mutating func failsRepeatedly(_ trial: Trial, _ rateMin: Double) -> Bool {
    let count = failingTrials(of: trial.options, count: sampleCount).count
    guard Double(count) >= rateMin * Double(sampleCount) else { return false }
    failures = (count + 1, sampleCount + 1)
    return true
  }

  /// Checks the steps that were accepted after one trial each, and undoes them if they do not hold.
  mutating func verifyPendingSteps() {
    guard unverifiedCount > 0, let trial = smallest, !isOver else { return }
    if failsRepeatedly(trial, Self.steadyRate) { return markVerified(trial) }
    hasFailedVerification = true
    if let verified { revert(to: verified) }
  }

  private mutating func revert(to verified: Trial) {
    smallest = verified
    unverifiedCount = 0
    accepted.append(verified.options)
    let count = run.operations.count
    counts.removeAll { $0 < count }
  }

  mutating func accept(_ trial: Trial) {
    smallest = trial
    // Turn the randomly held messages into a fixed list, so that they are held again.
    if case .random? = trial.options.held { trial.options = trial.repeatingOptions }
    accepted.append(trial.options)
    let count = trial.options.replay?.operations.count ?? trial.result.figures.operationCount
    guard count < counts.last ?? 0 else { return }
    counts.append(count)
    progress.showStatus(SmallRun.path(counts))
  }

  /// The options of the smallest run so far, with another replay.
  func options(_ run: Replay) -> Options {
    (smallest?.options ?? original.options).playing(run)
  }

  /// The options of the smallest run so far, with a subset of its operations.
  func options(keeping isKept: (Int, Replay.Operation) -> Bool) -> Options {
    let nodeCount = smallest?.options.nodeCount ?? 1
    var options = options(run.filtered(nodeCount: nodeCount, isKept))
    if let smallest, case .listed(let messages)? = smallest.options.held, !messages.isEmpty {
      let operations = run.operations
      options.held = .listed(
        smallest.holding.messages { $0 < operations.count && isKept($0, operations[$0]) })
    }
    return options
  }

  /// Whether the nodes sent any messages to each other or to services.
  var hasMessages: Bool { original.network.servers.sent > 0 }

  // MARK: The result

  /// Replays the smallest run with longer timeouts, and measures how often it fails.
  private mutating func confirm(_ violationName: String) -> SmallRun? {
    guard let smallest else { return nil }
    var shown = smallest
    if Interrupt.count == 0 {
      let isShort = run.operations.count <= Self.startCounts[2]
      let count = min(
        isShort ? Self.confirmationCount.short : Self.confirmationCount.long,
        Options.nodeCountMax / smallest.options.nodeCount)
      progress.showStatus("\(SmallRun.path(counts)); replaying it \(count) times")
      var options = smallest.options
      if mayBeLate {
        options.trial = TrialSettings(replyTimeoutNanoseconds: original.trialTimeout)
        options.recoverySeconds =
          original.options.recoverySeconds
          ?? (options.nodeCount == 1 ? Double(original.trialTimeout) / 1e9 : nil)
      }
      let trials = failingTrials(of: options, count: count)
      if Interrupt.count > 0 { return confirm(violationName) }
      failures = (trials.count, count)
      guard let trial = trials.first else {
        // The latest steps were accepted by chance.
        guard unverifiedCount > 0, let verified else { return nil }
        hasFailedVerification = true
        revert(to: verified)
        return confirm(violationName)
      }
      shown = trial
    } else if unverifiedCount > 0 {
      failures = (1, 1)
    }
    return SmallRun(trial: shown, violationName: violationName, counts: counts, failures: failures)
  }
}
