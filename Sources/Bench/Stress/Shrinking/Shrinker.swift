import Checking
import Driving
import Platform

// The search, as QuickCheck and delta debugging do it (Zeller and Hildebrandt, "Simplifying and Isolating
// Failure-Inducing Input", 2002), on runs of real processes:
//
// 1. Any smaller run that fails the same way is the start: a new one of few operations and clients, without
//    faults and latency if possible, or else the one that failed (Shrinker+Start.swift).
// 2. Its operations are written down. It is made simpler: one client, one node, one key, one request at a
//    time, fewer and shorter faults (Shrinker+Steps.swift).
// 3. Operations are left out: all of a kind, halves, quarters, and so on down to single ones, as long as it
//    helps. In the end any few that stand together are tried, or of many some by chance: a node that goes
//    wrong with every fifth poll may need five less at once.
// 4. It is played a few times with more patience. Only what fails then is told.
//
// Several runs are tried at once. Nodes are not deterministic: a run that fails only sometimes is
// repeated, and kept if it goes on failing. While every run has failed, a step is accepted after one
// trial, and a few such steps are then proven together.

/// Looks for the smallest run that fails as a run did.
struct Shrinker {
  /// The lengths of the new runs that are tried first.
  static let startCounts = [30, 100, 300, 1000, 3000]
  /// How often a run is tried at most to see whether it fails.
  private static let tryCountMax = 60
  /// How often the result is replayed, depending on its length.
  private static let confirmationCount = (short: 10, long: 3)
  /// So many steps are taken at most before they are proven.
  private static let unprovenCountMax = 5
  /// How often they have to fail then.
  private static let steadyShare = 0.75

  let original: RunResult
  /// The anomaly or protocol fault to reproduce.
  let complaint: String
  /// Whether the complaint is that something is missing or late, which more time might cure.
  ///
  /// A wrong reply stays wrong.
  let mayBeLateness: Bool
  private let deadline: Instant
  let width: Int
  private var progress: Progress
  /// How many operations there were, from the original run on.
  private var counts: [Int]
  var smallest: Trial?
  /// In how many of how many runs the smallest one failed.
  var failures = (count: 1, of: 1)
  /// The latest run that failed repeatedly, and the number of steps taken since.
  private var proven: Trial?
  private var unprovenCount = 0
  /// Whether a proof has failed; from then on each step is proven by itself.
  private(set) var hasFaltered = false
  /// How long nodes get to tell each other everything.
  var restSeconds = 0.05
  var random: SplitMix64

  private init(_ judgement: RunJudgement, complaint: String, startedAt: Instant) {
    let result = judgement.result
    original = result
    self.complaint = complaint
    mayBeLateness =
      judgement.check.anomalies.first { $0.kind.rawValue == complaint }?.kind.isOfTheEnd ?? true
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
      // It only looked wrong, since it was given too little time.
      restSeconds *= 10
      smallest = nil
      proven = nil
      failures = (1, 1)
    }
    return nil
  }

  // MARK: Trying

  var isOver: Bool { Interrupt.count > 0 || MonotonicClock.now > deadline }

  /// The run that is the smallest so far.
  var run: WrittenRun { smallest?.options.written ?? WrittenRun() }

  /// Whether a run fails as the original did; one that was interrupted says nothing.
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

  /// How often the smallest run fails: 1 for always.
  var share: Double { Double(failures.count) / Double(failures.of) }

  /// Tries some runs, and takes the first that fails, and does so about as often as the smallest so far.
  ///
  /// - Parameter least: the required failure rate; if given, it is checked at once.
  /// - Returns: its place.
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

  /// Accepts a failed run if it goes on failing, which is assumed for a run of one client.
  private mutating func verify(_ trial: Trial?, _ least: Double?) -> Bool {
    guard let trial, fails(trial) else { return false }
    if trial.options.clientCount == 1 || trial.options.written == nil {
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
    // What was held back by chance is held back again.
    if case .some? = trial.options.held {
      trial.options.held = .these(trial.holding.messages { _ in true })
    }
    let count = trial.options.written?.operations.count ?? trial.result.figures.operationCount
    guard count < counts.last ?? 0 else { return }
    counts.append(count)
    progress.note(SmallRun.path(counts))
  }

  /// The smallest run so far with other operations.
  func options(_ run: WrittenRun) -> Options {
    (smallest?.options ?? original.options).playing(run)
  }

  /// The smallest run so far with some of its operations.
  func options(keeping isKept: (Int, WrittenRun.Operation) -> Bool) -> Options {
    let nodeCount = smallest?.options.nodeCount ?? 1
    var options = options(run.keeping(nodeCount: nodeCount, isKept))
    if let smallest, case .these(let messages)? = smallest.options.held, !messages.isEmpty {
      let operations = run.operations
      options.held = .these(
        smallest.holding.messages { $0 < operations.count && isKept($0, operations[$0]) })
    }
    return options
  }

  /// Whether nodes said anything to each other, or to services.
  var hasMessages: Bool { original.network.servers.sent > 0 }

  // MARK: The result

  /// Plays the smallest run with more patience, and says how often it fails.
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
        options.haste = Haste(
          replyTimeoutNanoseconds: original.patience, waitsForMissing: true)
        options.recoverySeconds =
          original.options.recoverySeconds
          ?? (options.nodeCount == 1 ? Double(original.patience) / 1e9 : nil)
      }
      let trials = failingTrials(of: options, count: count)
      if Interrupt.count > 0 { return confirm() }
      failures = (trials.count, count)
      guard let trial = trials.first else {
        // The latest steps were taken by luck.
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
