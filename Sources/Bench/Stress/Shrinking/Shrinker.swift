import MKChecking
import MKDriving
import MKExplaining
import MKPlatform

// The search follows QuickCheck and delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating
// Failure-Inducing Input", 2002), applied to runs of real processes:
//
// 1. It starts from any smaller run with the same failure: a new one with few operations and clients, without
//    faults and latency if possible, or else the original run (Shrinker+Start.swift). A hunt starts
//    from its trial instead (Shrinker+Hunt.swift).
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
  /// How many plays of a run failed, and how many were judged.
  typealias Failures = (count: Int, of: Int)

  /// The lengths of the new runs that are tried first.
  static let startCounts = [30, 100, 300, 1000, 3000]
  /// The maximum number of trials to find out whether a run fails.
  private static let trialCountMax = 60
  /// The maximum number of accepted steps before they are verified.
  private static let unverifiedCountMax = 5
  /// The failure rate that this verification requires.
  static let steadyRate = 0.85
  /// A run of this length is short enough to read at a glance.
  static let readableCountMax: Int = 10
  /// The replays of the result start at intervals, so that they do not compete for processors.
  private static let confirmationSpacingSeconds: Double = 0.1
  /// How many runs of one batch are repeated alone because they could not be judged.
  private static let repeatCountMax: Int = 2

  let original: RunResult
  let pool: TrialPool
  /// Whether a trial shows the anomaly or protocol violation to reproduce.
  private let showsViolation: (Trial) -> Bool
  /// Whether the original run is a trial of a hunt.
  let isOfHunt: Bool
  /// Whether the violation is that something is missing or late, which more time might cure.
  ///
  /// A wrong reply stays wrong.
  let mayBeLate: Bool
  private let deadline: Instant
  /// When a hunt settles for a run that is readable and fails steadily, once it has one.
  private var earlyDeadline: Instant?
  var progress: Progress
  /// The operation counts of the successively smaller runs, starting with the original.
  private(set) var counts: [Int]
  var smallest: Trial?
  /// The number of failures of the smallest run, and the number of its trials.
  var failures: Failures = (1, 1)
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
    pool: TrialPool, isOfHunt: Bool = false, showsViolation: @escaping (Trial) -> Bool
  ) {
    original = result
    self.mayBeLate = mayBeLate
    self.pool = pool
    self.isOfHunt = isOfHunt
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
    progress = Progress(isQuiet: isQuiet)
  }

  /// Returns the smallest run with one of a run's violations; `nil` if it has none, or none is reproduced.
  static func run(
    _ judgement: RunJudgement, _ record: RunRecord, start: Instant = MonotonicClock.now
  ) -> SmallRun? {
    let result: RunResult = judgement.result
    guard result.crash == nil, !result.isInterrupted else { return nil }
    let pool: TrialPool = TrialPool(program: result.program)
    // If one violation appears only by luck, another may be reproducible.
    for name in judgement.complaints {
      let anomaly: Anomaly? = judgement.check.anomalies.first { $0.kind.rawValue == name }
      var shrinker: Shrinker = Shrinker(
        result, mayBeLate: anomaly?.kind.needsFinalRead ?? true, start: start,
        isQuiet: result.options.isQuiet, pool: pool
      ) { $0.judgement.complaints.contains(name) }
      let trial: Trial? = shrinker.search { shrinker in
        guard shrinker.begin(with: record) else { return false }
        if shrinker.findRecoveryTime() { shrinker.reduce() }
        return true
      }
      shrinker.progress.finish()
      if let trial { return shrinker.smallRun(trial, violationName: name) }
    }
    return nil
  }

  /// Returns a failed play of the smallest run; `nil` if no run fails with the full waiting times.
  ///
  /// - Parameter shrink: finds and reduces a failing run, and returns whether there is one.
  mutating func search(_ shrink: (inout Shrinker) -> Bool) -> Trial? {
    progress.showStatus("looking for a smaller run that fails in the same way")
    while !isOver, shrink(&self) {
      if let trial: Trial = confirm() { return trial }
      // The failure was spurious, because the nodes had too little time to converge.
      recoverySeconds = min(10 * recoverySeconds, Options.fullRecoverySeconds)
      (smallest, verified, earlyDeadline, failures) = (nil, nil, nil, (1, 1))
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
      adjustDelays()
      shortenTransactions()
      adjustHeldMessages()
      if run.operations.count == count { removeAnyGroup() }
      if run.operations.count == count { removeRandomSubset() }
      verifyPendingSteps()
    } while run.operations.count < count && !isOver
  }

  // MARK: Trying

  var isOver: Bool {
    let now: Instant = MonotonicClock.now
    return Interrupt.count > 0 || now > deadline || isGood && now > earlyDeadline ?? deadline
  }

  /// Whether the smallest run is readable, and has failed steadily.
  var isGood: Bool {
    failures.of > 1 && failureRate >= Self.steadyRate
      && run.operations.count <= Self.readableCountMax
  }

  /// How many candidates are played in one batch.
  ///
  /// While one node starts, another one answers. A hunt's trials also wait for delayed messages.
  var width: Int {
    let nodeCount: Int = original.options.nodeCount
    let countMax: Int = isOfHunt ? 8 : 2 * System.availableProcessorCount
    return min(max(pool.startCount(nodeCount: nodeCount, inSeconds: 0.5), 2), countMax)
  }

  /// The smallest run so far.
  var run: Replay { smallest?.options.replay ?? Replay() }

  /// Whether a trial fails like the original; an interrupted trial does not count.
  func fails(_ trial: Trial?) -> Bool {
    guard let trial, !trial.isAborted else { return false }
    return showsViolation(trial)
  }

  /// Plays runs side by side, and repeats alone those that may have suffered from the others.
  ///
  /// - Returns: the trials; `nil` for a run that could not be judged.
  func play(_ runs: [Options], spacingSeconds: Double = 0) -> [Trial?] {
    func doubt(_ trial: Trial?) -> Ruling.Doubt? {
      guard let trial else { return .notStarted }
      return trial.isAborted ? .cutShort : isOfHunt ? trial.ruling.doubt : nil
    }
    var trials: [Trial?] = pool.playAll(runs, spacingSeconds: spacingSeconds)
    let overloaded: [Int] = runs.indices.filter { doubt(trials[$0])?.suggestsOverload == true }
    for index in overloaded.prefix(Self.repeatCountMax) {
      trials[index] = pool.playAll([runs[index]])[0]
      if doubt(trials[index]) != nil { break }
    }
    return trials.map { doubt($0) == nil ? $0 : nil }
  }

  /// Plays a run several times, and returns the trials that fail and the number that were judged.
  func sample(_ options: Options, count: Int, spacingSeconds: Double = 0) -> (
    failed: [Trial], judgedCount: Int
  ) {
    let runs: [Options] = Array(repeating: options, count: count)
    let trials: [Trial] = play(runs, spacingSeconds: spacingSeconds).compactMap(\.self)
    return (trials.filter(fails), trials.count)
  }

  /// How many times a run is played to estimate how often it fails.
  var sampleCount: Int { max(width, 4) }

  /// The failure rate of the smallest run, from 0 to 1.
  var failureRate: Double { Double(failures.count) / Double(max(failures.of, 1)) }

  /// Tries the candidates, and accepts the first that fails about as often as the smallest run so far.
  ///
  /// - Parameter rateMin: the required failure rate; if given, it is checked at once.
  /// - Returns: the index of the accepted candidate, if any.
  mutating func acceptFirst(of candidates: [Options], rateMin: Double? = nil) -> Int? {
    let expectedRate: Double = max(failureRate, rateMin ?? 0, 2 / Double(Self.trialCountMax))
    let trialCount: Int = expectedRate >= Self.steadyRate ? 1 : Int(2 / expectedRate)
    var pending: [Int] = candidates.indices.flatMap { repeatElement($0, count: trialCount) }
    while !pending.isEmpty, !isOver {
      let batch: [Int] = Array(pending.prefix(width))
      let trials: [Trial?] = play(batch.map { candidates[$0] })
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
    // A hunt's command is to fail reliably, which matters more than one operation less.
    let keepsRate: Bool = isOfHunt && failureRate >= Self.steadyRate
    guard failsRepeatedly(trial, rateMin ?? (keepsRate ? Self.steadyRate : failureRate / 2)) else {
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
    guard isOfHunt, isGood, earlyDeadline == nil else { return }
    earlyDeadline = MonotonicClock.now.advanced(bySeconds: original.options.shrinkSeconds / 5)
  }

  /// Repeats a run, and records its failure rate if that is at least `rateMin`.
  private mutating func failsRepeatedly(_ trial: Trial, _ rateMin: Double) -> Bool {
    let (failed, judgedCount) = sample(trial.options, count: sampleCount)
    guard Double(failed.count) >= rateMin * Double(max(judgedCount, 1)) else { return false }
    failures = (failed.count + 1, judgedCount + 1)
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
    let count = run.operations.count
    counts.removeAll { $0 < count }
  }

  mutating func accept(_ trial: Trial) {
    smallest = trial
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
    options(run.filtered(nodeCount: smallest?.options.nodeCount ?? 1, isKept))
  }

  /// Whether the nodes sent any messages to each other or to services.
  var hasMessages: Bool { original.network.servers.sent > 0 }

  // MARK: The result

  /// Replays the smallest run with the full waiting times, and measures how often it fails.
  ///
  /// If the latest steps were accepted by chance, the last verified run takes its place. A hunt
  /// then also tries to hold the messages only briefly.
  ///
  /// - Returns: the failed play to report; `nil` if there is none.
  mutating func confirm() -> Trial? {
    guard let smallest else { return nil }
    guard Interrupt.count == 0 else {
      if unverifiedCount > 0 { failures = (1, 1) }
      // A hunt reports no value as lost that may only be late.
      return isOfHunt && (mayBeLate || verified == nil) ? nil : smallest
    }
    let count: Int = confirmationCount
    progress.showStatus("\(SmallRun.path(counts)); replaying it \(count) times")
    let (failed, judgedCount) = sample(
      withFullWaits(smallest.options), count: count, spacingSeconds: Self.confirmationSpacingSeconds
    )
    if Interrupt.count > 0 { return confirm() }
    failures = (failed.count, judgedCount)
    let shown: Trial? =
      failed.first { $0.judgement.outcome.verdictOfMaelstrom == .invalid } ?? failed.first
    let brief: Replay? = shown == nil ? nil : run.withBriefHolds
    let other: Trial? =
      verified !== smallest ? verified : brief.map { Trial(smallest, options: options($0)) }
    guard shown == nil || isOfHunt && failureRate < 0.8, let other else { return shown }
    let first: Failures = failures
    hasFailedVerification = true
    verified = other
    revert(to: other)
    let second: Trial? = confirm()
    if second != nil, failures.count * max(first.of, 1) > first.count * failures.of {
      return second
    }
    failures = first
    return shown
  }

  /// How often the result is replayed: less often if it is long, or if its nodes are slow to start.
  private var confirmationCount: Int {
    let nodeCount: Int = smallest?.options.nodeCount ?? 1
    let countMax: Int = run.operations.count <= Self.startCounts[2] ? 10 : 3
    return min(max(pool.startCount(nodeCount: nodeCount, inSeconds: 5), 3), countMax)
  }

  /// Returns the options of a replay without the shrinker's shorter waits.
  ///
  /// A hunt's replay is then played exactly as `stress --replay` plays it.
  private func withFullWaits(_ options: Options) -> Options {
    var options: Options = options
    if isOfHunt {
      options.trial = TrialSettings(measuresWaits: true)
      options.recoverySeconds = nil
    } else if mayBeLate {
      options.trial = TrialSettings(replyTimeoutNanoseconds: original.trialTimeout)
      options.recoverySeconds =
        original.options.recoverySeconds
        ?? (options.nodeCount == 1 ? Double(original.trialTimeout) / 1e9 : nil)
    }
    return options
  }

  /// The report of a trial that `confirm` has returned.
  func smallRun(_ trial: Trial, violationName: String) -> SmallRun {
    let count: Int = trial.options.replay?.operations.count ?? 0
    // If the violation only follows from another, the report shows that one.
    let shown: Anomaly? = trial.judgement.check.anomaly(explaining: violationName)
    return SmallRun(
      trial: trial, violationName: shown?.kind.rawValue ?? violationName,
      counts: counts.filter { $0 > count } + [count],
      failures: failures)
  }
}
