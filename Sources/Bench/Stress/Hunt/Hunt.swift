import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKPlatform

// A hunt has three steps:
//
// 1. It plays trials side by side until one fails or the time is up. A trial that misses values
//    keeps its nodes running and reads them again, so a failed trial needs no confirmation.
// 2. If none has failed, it repeats alone the trials that could not be judged.
// 3. It shrinks the failed trial.
//
// A harmless violation shows in most trials and would hide all others, so the search goes on after it.

/// Plays many short trials until one shows a violation or the time is up.
struct Hunt {
  /// The recovery time before a trial's first final reads, in seconds.
  private static let firstRecoverySeconds: Double = 0.3
  /// The times that trials allow in turn for the nodes to begin serving requests, in seconds.
  private static let warmUpTimes: [Double] = [0, 1.5, 4, 7]
  /// How many trials with late values a round repeats with a single reading after the full recovery.
  ///
  /// A read may make a node fetch what it lacks, and Maelstrom would not read it a second time.
  private static let singleReadingCountMax: Int = 3
  /// How many trials that could not be judged are repeated alone.
  private static let repeatCountMax: Int = 4
  /// How long the search goes on after a harmless violation, in seconds.
  private static let furtherSearchSeconds: Double = 30

  /// A trial's number and options, and the warm-up that the hunt had reached when it drew them.
  private struct Plan {
    let number: Int
    var options: Options
    let warmUpLevel: Int
    /// Whether an earlier play of it missed values.
    var isSuspect: Bool = false

    var isSingleReading: Bool { options.recoverySeconds == Options.fullRecoverySeconds }
  }

  private let schedule: HuntSchedule
  private let pool: TrialPool
  private let clock: MonotonicClock = MonotonicClock()
  private var progress: Progress
  private var running: [(plan: Plan, ticket: TrialPool.Ticket)] = []
  /// The trials to repeat with a single reading, and how many the current round has had.
  private var singleReadings: [Plan] = []
  private var singleReadingCount: Int = 0
  private var unjudged: [(plan: Plan, doubt: Ruling.Doubt)] = []
  private var failure: (trial: Trial, violation: Ruling.Violation, number: Int)?
  /// The first trial with only harmless violations, which is reported if no other fails.
  private var harmless: (trial: Trial, violation: Ruling.Violation, number: Int)?
  private var timeLimitSeconds: Double
  private var drawnCount: Int = 0
  private var warmUpLevel: Int = 0
  private var result: HuntResult

  init(_ schedule: HuntSchedule, program: String) {
    self.schedule = schedule
    timeLimitSeconds = schedule.base.timeLimitSeconds
    pool = TrialPool(program: program)
    progress = Progress(isQuiet: schedule.base.isQuiet)
    result = HuntResult(seed: schedule.seed, options: schedule.base)
  }

  private var seconds: Double { clock.now().seconds(since: 0) }

  /// Runs the hunt, and shrinks what it finds.
  ///
  /// - Throws: `BenchFailure` if the nodes do not start, or keep data from one trial to the next.
  consuming func run() throws(BenchFailure) -> HuntResult {
    let searched: Result<Void, BenchFailure> = Result { () throws(BenchFailure) in
      try search()
      cancel { _ in true }
      try repeatUnjudged()
    }
    cancel { _ in true }
    progress.finish()
    try searched.get()
    result.seconds = seconds
    result.unjudged = unjudged.map { ($0.doubt, $0.plan.isSuspect) }
    if let (trial, violation, number) = failure ?? harmless {
      progress.showStatus("found \(violation.name) in trial \(number)")
      progress.finish()
      let small: SmallRun = Shrinker.run(
        trial, violation, pool: pool, isQuiet: schedule.base.isQuiet)
      result.finding = HuntFinding(small: small, trialNumber: number)
    }
    result.isInterrupted = Interrupt.count > 0
    return result
  }

  private mutating func search() throws(BenchFailure) {
    var shownSeconds: Int = 0
    while Interrupt.count == 0, failure == nil {
      if let index: Int = running.firstIndex(where: \.ticket.isDone) {
        let (plan, ticket) = running.remove(at: index)
        try collect(plan, ticket)
        continue
      }
      // The time limit spares the trials that may be missing values. It spares all that are running
      // until one has ended and each type of request has succeeded.
      let isTimeUp: Bool = seconds >= timeLimitSeconds && drawnCount > 0
      if isTimeUp, result.trialCount > 0, result.untested.isEmpty {
        cancel { !$0.plan.isSuspect && [.starting, .loading].contains($0.ticket.control.stage) }
      }
      if isTimeUp, running.isEmpty, singleReadings.isEmpty { return }
      if pool.hasRoom(nodeCount: schedule.base.nodeCount),
        let plan: Plan = singleReadings.popLast() ?? (isTimeUp ? nil : drawPlan())
      {
        running.append((plan, pool.start(plan.options, extendsRecovery: true)))
      }
      if Int(seconds) > shownSeconds {
        shownSeconds = Int(seconds)
        let isWaiting: Bool = running.contains { Self.isSuspect($0.plan, $0.ticket) }
        progress.showStatus(
          "\(String(shownSeconds).leftPadded(to: 4)) s  \(result.totals)"
            + (isWaiting ? "; waiting for missing values" : ""))
      }
      pool.sleep()
    }
    guard failure == nil else { return }
    for (var plan, ticket) in running where Self.isSuspect(plan, ticket) {
      plan.isSuspect = true
      unjudged.append((plan, .cutShort))
    }
  }

  private static func isSuspect(_ plan: Plan, _ ticket: TrialPool.Ticket) -> Bool {
    plan.isSuspect || [.extended, .rereading].contains(ticket.control.stage)
  }

  /// Repeats alone the suspect trials that were not judged, and then those that suggest overload.
  private mutating func repeatUnjudged() throws(BenchFailure) {
    for _ in 0..<Self.repeatCountMax {
      guard failure == nil, Interrupt.count == 0, result.untested.isEmpty,
        let index: Int = unjudged.firstIndex(where: \.plan.isSuspect)
          ?? unjudged.firstIndex(where: \.doubt.suggestsOverload)
      else { return }
      let plan: Plan = unjudged.remove(at: index).plan
      let count: Int = unjudged.count
      progress.showStatus("repeating trial \(plan.number) alone, because it could not be judged")
      try collect(plan, pool.start(plan.options, extendsRecovery: true), isAlone: true)
      // If running alone does not help this trial, it will not help the others.
      if unjudged.count > count { return }
    }
  }

  private mutating func drawPlan() -> Plan {
    var options: Options = schedule.options(
      ofTrial: drawnCount, warmUpSeconds: Self.warmUpTimes[warmUpLevel])
    options.recoverySeconds = Self.firstRecoverySeconds
    options.trial = TrialSettings(measuresWaits: true)
    drawnCount += 1
    return Plan(number: drawnCount, options: options, warmUpLevel: warmUpLevel)
  }

  /// Waits for a trial to end, and records its outcome.
  private mutating func collect(_ plan: Plan, _ ticket: TrialPool.Ticket, isAlone: Bool = false)
    throws(BenchFailure)
  {
    let trial: Trial
    do {
      trial = try pool.collect(ticket)
    } catch {
      // If the first trial has started, the program works, and a later failure to start is overload.
      if plan.number == 1, result.trialCount == 0, Interrupt.count == 0 { throw error }
      return unjudged.append((plan, .notStarted))
    }
    var plan: Plan = plan
    plan.isSuspect = plan.isSuspect || trial.hasReadAgain || trial.ruling.doubt == .missingEcho
    guard !trial.isAborted else {
      if plan.isSuspect { unjudged.append((plan, .cutShort)) }
      return
    }
    let anomalies: [Anomaly] = trial.judgement.check.anomalies
    if anomalies.contains(where: { $0.kind as? KafkaAnomaly == .earlierRecords }) {
      throw BenchFailure(
        "the node has records from an earlier run, but each trial must start empty")
    }
    result.count(trial)
    let figures: LoadFigures = trial.result.figures
    if figures.counts.ok == 0, figures.operationCount > 0, trial.result.injectedFaults.isEmpty {
      warmUpLevel = max(warmUpLevel, min(plan.warmUpLevel + 1, Self.warmUpTimes.count - 1))
    }
    switch trial.ruling {
    case .failed(let violations)
    where violations[0].isMissingValue && plan.isSingleReading && !isAlone:
      // A single reading cannot tell whether the other trials kept its nodes from converging. Those
      // that are missing values run to their end.
      cancel { !Self.isSuspect($0.plan, $0.ticket) }
      while !running.allSatisfy(\.ticket.isDone) { pool.sleep() }
      try collect(plan, pool.start(plan.options, extendsRecovery: true), isAlone: true)
    case .failed(let violations) where violations[0].severity == .harmless:
      harmless = harmless ?? (trial, violations[0], plan.number)
      timeLimitSeconds = min(timeLimitSeconds, seconds + Self.furtherSearchSeconds)
    case .failed(let violations): failure = (trial, violations[0], plan.number)
    case .notJudged(let doubt): unjudged.append((plan, doubt))
    case .passed:
      guard trial.hasReadAgain, trial.result.workload.hasSingleFinalRead else { return }
      // A round of repetitions may pass by chance, so another follows if it fits into the time limit.
      let hasEnded: Bool = singleReadings.isEmpty && !running.contains { $0.plan.isSingleReading }
      let hasTime: Bool = seconds + Options.fullRecoverySeconds < timeLimitSeconds
      if hasEnded, hasTime { singleReadingCount = 0 }
      guard singleReadingCount < Self.singleReadingCountMax else { return }
      singleReadingCount += 1
      plan.options.recoverySeconds = Options.fullRecoverySeconds
      singleReadings.append(plan)
    }
  }

  /// Ends some of the running trials, and waits until their nodes have exited.
  private mutating func cancel(where isEnded: ((plan: Plan, ticket: TrialPool.Ticket)) -> Bool) {
    let ended: [TrialPool.Ticket] = running.filter(isEnded).map(\.ticket)
    for ticket in ended { ticket.control.cancel() }
    for ticket in ended { _ = try? pool.collect(ticket) }
    running.removeAll(where: \.ticket.control.isCancelled)
  }
}
