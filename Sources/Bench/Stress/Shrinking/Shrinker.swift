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
  private static let tryCountMax = 60
  /// How often the result is replayed, depending on its length.
  private static let confirmationCount = (short: 10, long: 3)
  /// The maximum number of accepted steps before they are verified.
  private static let unprovenCountMax = 5
  /// The failure rate that this verification requires.
  private static let steadyShare = 0.75

  let original: RunResult
  /// The anomaly or protocol violation to reproduce.
  let complaint: String
  /// Whether the complaint is that something is missing or late, which more time might cure.
  ///
  /// A wrong reply stays wrong.
  let mayBeLateness: Bool
  private let deadline: Instant
  let width: Int
  private var progress: Progress
  /// The operation counts of the successively smaller runs, starting with the original.
  private var counts: [Int]
  var smallest: Trial?
  /// The number of failures of the smallest run, and the number of its trials.
  var failures = (count: 1, of: 1)
  /// The latest run that failed repeatedly, and the number of steps taken since.
  private var proven: Trial?
  private var unprovenCount = 0
  /// Whether a verification has failed; from then on, each step is verified individually.
  private(set) var hasFaltered = false
  /// How long the nodes are given to converge, in seconds.
  var restSeconds = 0.05
  var random: SplitMix64

  private init(_ judgement: RunJudgement, complaint: String, startedAt: Instant) {
    let result = judgement.result
    original = result
    self.complaint = complaint
    mayBeLateness =
      judgement.check.anomalies.first { $0.kind.rawValue == complaint }?.kind.needsFinalRead ?? true
    counts = [result.figures.operationCount]
    // Time is reserved for the confirmation, in which nodes get longer to deliver missing values.
    let lastSeconds =
      if mayBeLateness, result.workload.finalSubject != nil {
        result.options.nodeCount > 1 ? 11 : 4 * Double(result.patience) / 1e9
      } else { 1.0 }
    deadline =
      startedAt
      + .nanoseconds(
        inSeconds: result.options.shrinkSeconds
          - min(result.options.shrinkSeconds / 2, lastSeconds))
    random = SplitMix64(seed: result.seed)
    let processors = System.availableProcessorCount
    // While one node starts, another one answers.
    width = max(1, min(2 * processors, Options.nodeCountMax / result.options.nodeCount))
    progress = Progress(isQuiet: result.options.isQuiet)
  }

  /// - Returns: `nil` if there is no complaint to reproduce, or no smaller run was found.
  static func run(
    _ judgement: RunJudgement, _ record: RunRecord, start: Instant = MonotonicClock.now
  ) -> SmallRun? {
    guard judgement.result.crash == nil, !judgement.result.isInterrupted else { return nil }
    // If one complaint appears only by luck, another may be reproducible.
    for complaint in judgement.complaints {
      var shrinker = Shrinker(judgement, complaint: complaint, startedAt: start)
      if let small = shrinker.search(record) { return small }
    }
    return nil
  }

  private mutating func search(_ record: RunRecord) -> SmallRun? {
    defer { progress.finish() }
    progress.note("looking for a smaller run that fails in the same way")
    while !isOver {
      guard begin(with: record) else { return nil }
      if findRestTime() {
        var count = 0
        repeat {
          count = run.operations.count
          leaveOut(max(count / 2, 1))
          simplify()
          leaveOutKinds()
          shorten()
          weakenFaults()
          shortenTransactions()
          adjustHeldMessages()
          if run.operations.count == count { leaveOutAnyGroup() }
          if run.operations.count == count { leaveOutByChance() }
          prove()
        } while run.operations.count < count && !isOver
      }
      if let small = confirm() { return small }
      // The failure was spurious, because the nodes had too little time to converge.
      restSeconds *= 10
      smallest = nil
      proven = nil
      failures = (1, 1)
    }
    return nil
  }

  // MARK: Trying

  var isOver: Bool { Interrupt.count > 0 || MonotonicClock.now > deadline }

  /// The smallest run so far.
  var run: Replay { smallest?.options.replay ?? Replay() }

  /// Whether a trial fails like the original; an interrupted trial does not count.
  func fails(_ trial: Trial?) -> Bool {
    guard let trial, !trial.result.isInterrupted else { return false }
    return trial.judgement.complaints.contains(complaint)
  }

  /// Plays a run several times at once, and returns the trials that fail.
  func failingTrials(of options: Options, count: Int) -> [Trial] {
    Trial.playAll(Array(repeating: options, count: count), program: original.program)
      .filter(fails).compactMap(\.self)
  }

  /// How many times a run is played to estimate how often it fails.
  var sampleCount: Int { max(width, 4) }

  /// The failure rate of the smallest run, from 0 to 1.
  var share: Double { Double(failures.count) / Double(failures.of) }

  /// Tries the candidates, and accepts the first that fails about as often as the smallest run so far.
  ///
  /// - Parameter least: the required failure rate; if given, it is checked at once.
  /// - Returns: the index of the accepted candidate, if any.
  mutating func take(_ candidates: [Options], least: Double? = nil) -> Int? {
    if share > 0.9 {
      let trials = Trial.playAll(candidates, program: original.program)
      return trials.indices.first { verify(trials[$0], least) }
    }
    let tryCount = min(Int(2 / share), Self.tryCountMax)
    return candidates.indices.first { place in
      for _ in stride(from: 0, to: tryCount, by: width) where !isOver {
        let trials = failingTrials(of: candidates[place], count: width)
        if let trial = trials.first { return verify(trial, least) }
      }
      return false
    }
  }

  /// Accepts a failed run if it fails repeatedly, which is assumed for a run with one client.
  private mutating func verify(_ trial: Trial?, _ least: Double?) -> Bool {
    guard let trial, fails(trial) else { return false }
    if trial.options.clientCount == 1 || trial.options.replay == nil {
      accept(trial)
      markProven(trial)
      return true
    }
    let isSteady = !hasFaltered && failures.of > 1 && failures.count == failures.of
    if least == nil, isSteady, unprovenCount < Self.unprovenCountMax {
      accept(trial)
      unprovenCount += 1
      return true
    }
    guard goesOnFailing(trial, least ?? share / 2) else {
      prove()
      return false
    }
    accept(trial)
    markProven(trial)
    return true
  }

  private mutating func markProven(_ trial: Trial) {
    proven = trial
    unprovenCount = 0
  }

  /// Repeats a run, and records its failure rate if that is at least `least`.
  private mutating func goesOnFailing(_ trial: Trial, _ least: Double) -> Bool {
    let count = failingTrials(of: trial.options, count: sampleCount).count
    guard Double(count) >= least * Double(sampleCount) else { return false }
    failures = (count + 1, sampleCount + 1)
    return true
  }

  /// Checks the steps that were accepted after one trial each, and undoes them if they do not hold.
  mutating func prove() {
    guard unprovenCount > 0, let trial = smallest, !isOver else { return }
    if goesOnFailing(trial, Self.steadyShare) { return markProven(trial) }
    hasFaltered = true
    if let proven { goBack(to: proven) }
  }

  private mutating func goBack(to proven: Trial) {
    smallest = proven
    unprovenCount = 0
    let count = run.operations.count
    counts.removeAll { $0 < count }
  }

  mutating func accept(_ trial: Trial) {
    smallest = trial
    // Turn the randomly held messages into a fixed list, so that they are held again.
    if case .some? = trial.options.held {
      trial.options.held = .these(trial.holding.messages { _ in true })
    }
    let count = trial.options.replay?.operations.count ?? trial.result.figures.operationCount
    guard count < counts.last ?? 0 else { return }
    counts.append(count)
    progress.note(SmallRun.path(counts))
  }

  /// The options of the smallest run so far, with another replay.
  func options(_ run: Replay) -> Options {
    (smallest?.options ?? original.options).playing(run)
  }

  /// The options of the smallest run so far, with a subset of its operations.
  func options(keeping isKept: (Int, Replay.Operation) -> Bool) -> Options {
    let nodeCount = smallest?.options.nodeCount ?? 1
    var options = options(run.keeping(nodeCount: nodeCount, isKept))
    if let smallest, case .these(let messages)? = smallest.options.held, !messages.isEmpty {
      let operations = run.operations
      options.held = .these(
        smallest.holding.messages { $0 < operations.count && isKept($0, operations[$0]) })
    }
    return options
  }

  /// Whether the nodes sent any messages to each other or to services.
  var hasMessages: Bool { original.network.servers.sent > 0 }

  // MARK: The result

  /// Replays the smallest run with longer timeouts, and measures how often it fails.
  private mutating func confirm() -> SmallRun? {
    guard let smallest else { return nil }
    var told = smallest
    if Interrupt.count == 0 {
      let isShort = run.operations.count <= Self.startCounts[2]
      let count = min(
        isShort ? Self.confirmationCount.short : Self.confirmationCount.long,
        Options.nodeCountMax / smallest.options.nodeCount)
      progress.note("\(SmallRun.path(counts)); is played \(count) times")
      var options = smallest.options
      if mayBeLateness {
        options.trial = TrialSettings(
          replyTimeoutNanoseconds: original.patience, waitsForMissing: true)
        options.recoverySeconds =
          original.options.recoverySeconds
          ?? (options.nodeCount == 1 ? Double(original.patience) / 1e9 : nil)
      }
      let trials = failingTrials(of: options, count: count)
      if Interrupt.count > 0 { return confirm() }
      failures = (trials.count, count)
      guard let trial = trials.first else {
        // The latest steps were accepted by chance.
        guard unprovenCount > 0, let proven else { return nil }
        hasFaltered = true
        goBack(to: proven)
        return confirm()
      }
      told = trial
    } else if unprovenCount > 0 {
      failures = (1, 1)
    }
    return SmallRun(trial: told, complaint: complaint, counts: counts, failures: failures)
  }
}
