import Checking
import Cluster
import Driving
import Explaining
import Libc
import Platform
import Synchronization

// Each trial runs on a thread of its own. Starting nodes costs processor time, whereas a running trial mostly
// waits, so only as many trials start at once as there are processors, and many more run side by side.
//
// Trials begin with a short recovery time. If one then misses a value, three things happen at once:
//
// 1. Several copies of it are played with the full recovery time. Only they can confirm the violation.
// 2. It is shrunk, so that the smallest run is ready soon after the confirmation.
// 3. The hunt continues with a longer recovery time, because the node may just be slow to converge.

/// Plays many short trials until one shows a violation or the time is up.
struct Hunt {
  /// The recovery times that trials use in turn, in seconds.
  private static let recoveryTimes: [Double] = [0.3, 1, 3, HuntViolation.fullRecoverySeconds]
  /// The times that trials allow in turn for the nodes to begin serving requests, in seconds.
  private static let warmUpTimes: [Double] = [0, 1.5, 4, 7]
  /// The limits on the trials that run at once, and on their nodes.
  private static let trialCountMax: Int = 48
  private static let nodeCountMax: Int = 150

  /// A trial that is running, with the settings that the hunt had reached when it began.
  private struct Running {
    let number: Int
    let recoveryLevel: Int
    let warmUpLevel: Int
    let control: TrialControl
    let task: BackgroundTask<Result<Trial, BenchFailure>>
  }

  private final class Flag: Sendable {
    let value: Atomic<Bool> = Atomic(false)
  }

  private let schedule: HuntSchedule
  private let program: String
  private let clock: MonotonicClock = MonotonicClock()
  private var progress: Progress
  private var running: [Running] = []
  /// The missing values that await confirmation, each with the repetitions of its trial.
  private var suspicions: [(finding: HuntFinding, repetitions: BackgroundTask<[Trial]>)] = []
  /// The shrinking of the latest suspicion that found no other shrinking in progress.
  private var earlyShrinking: (suspicion: HuntFinding, task: BackgroundTask<SmallRun?>)?
  /// Whether that shrinking has reproduced its violation.
  private var isReproduced: Flag = Flag()
  /// Cancels the repetitions and the early shrinking.
  private let followUps: TrialControl = TrialControl()
  private var nextIndex: Int = 0
  private var recoveryLevel: Int = 0
  private var warmUpLevel: Int = 0
  private var nodeCountLimit: Int = Hunt.nodeCountMax
  private var result: HuntResult

  init(_ schedule: HuntSchedule, program: String) {
    self.schedule = schedule
    self.program = program
    progress = Progress(isQuiet: schedule.base.isQuiet)
    result = HuntResult(seed: schedule.seed)
    _ = OpenDescriptors.raiseLimit(to: 32 * Self.nodeCountMax)
  }

  private var seconds: Double { clock.now().seconds(since: 0) }

  /// Runs the hunt, and shrinks what it finds.
  ///
  /// - Throws: `BenchFailure` if the nodes do not start, or keep data from one trial to the next.
  consuming func run() throws(BenchFailure) -> HuntResult {
    do {
      try search()
    } catch {
      cancelTrials()
      cancelFollowUps()
      progress.finish()
      throw error
    }
    cancelTrials()
    result.seconds = seconds
    result.isInterrupted = Interrupt.count > 0
    result.unconfirmedCount += suspicions.count
    if let finding: HuntFinding = result.finding {
      let small: SmallRun = shrink(finding)
      result.finding?.small = small
    }
    cancelFollowUps()
    progress.finish()
    return result
  }

  // MARK: Searching

  private mutating func search() throws(BenchFailure) {
    var shownSeconds: Int = 0
    while Interrupt.count == 0 {
      for trial in running where trial.task.isDone && result.finding == nil { try collect(trial) }
      collectRepetitions()
      if result.finding != nil { return }
      // The time limit spares the first trial and the confirmations.
      let isTimeUp: Bool = seconds >= schedule.base.timeLimitSeconds && result.trialCount > 0
      if isTimeUp {
        cancelTrials()
        if suspicions.isEmpty, !isShrinkingPromising { return }
      } else if mayStartTrial {
        startTrial()
      }
      if Int(seconds) > shownSeconds {
        shownSeconds = Int(seconds)
        progress.showStatus(
          "\(String(shownSeconds).leftPadded(to: 4)) s  \(result.totals)"
            + (suspicions.isEmpty ? "" : "; repeating one with 10 s of recovery"))
      }
      usleep(2000)
    }
  }

  private var isShrinkingPromising: Bool {
    earlyShrinking?.task.isDone == false && isReproduced.value.load(ordering: .relaxed)
  }

  private var mayStartTrial: Bool {
    if isShrinkingPromising, !suspicions.isEmpty { return false }
    let isShrinking: Bool = earlyShrinking?.task.isDone == false
    return running.isEmpty
      || running.count < min(Self.trialCountMax, nodeCountLimit / schedule.base.nodeCount)
        && running.count { !$0.control.hasLoadBegun }
          < (isShrinking ? 1 : System.availableProcessorCount)
  }

  private mutating func startTrial() {
    let control: TrialControl = TrialControl()
    let drawn: Options = schedule.options(
      ofTrial: nextIndex, warmUpSeconds: Self.warmUpTimes[warmUpLevel])
    // The longer a fault lasts, the longer a node may back off.
    let backOff: Double = drawn.faults.kinds.isEmpty ? 0 : drawn.timeLimitSeconds / 2
    let options: Options = drawn.recovering(
      seconds: max(Self.recoveryTimes[recoveryLevel], backOff), control)
    nextIndex += 1
    let task: BackgroundTask<Result<Trial, BenchFailure>> = BackgroundTask { [program] in
      Result { () throws(BenchFailure) in try Trial(options, program: program) }
    }
    running.append(
      Running(
        number: nextIndex, recoveryLevel: recoveryLevel, warmUpLevel: warmUpLevel, control: control,
        task: task))
  }

  private mutating func collect(_ ended: Running) throws(BenchFailure) {
    running.removeAll { $0.number == ended.number }
    let trial: Trial
    do {
      trial = try ended.task.wait().get()
    } catch {
      // If the first trial has started, the program works, and a later failure to start is overload.
      if ended.number == 1, Interrupt.count == 0 { throw error }
      result.unstartedCount += 1
      return
    }
    guard !trial.isAborted else { return }
    if trial.judgement.check.anomalies.contains(where: {
      $0.kind as? KafkaAnomaly == .earlierRecords
    }) {
      throw BenchFailure(
        "the node has records from an earlier run, but each trial must start empty")
    }
    result.count(trial)
    adapt(to: trial, ended)
    guard let violation: HuntViolation = HuntViolation.all(in: trial).first else { return }
    let finding: HuntFinding = HuntFinding(
      violation: violation, trial: trial, trialNumber: ended.number, seconds: seconds)
    if !violation.isMissingValue || trial.options.trial?.waitsForMissing == true {
      result.finding = finding
    } else if ended.recoveryLevel == recoveryLevel {
      investigate(finding)
    }
  }

  /// Adjusts later trials to the nodes' memory use and warm-up time.
  private mutating func adapt(to trial: Trial, _ ended: Running) {
    if let byteCount: Int = trial.result.usage.peakMemoryByteCount, byteCount > 0 {
      nodeCountLimit = min(nodeCountLimit, MemoryLimit.byteCount / 4 / byteCount)
    }
    let figures: LoadFigures = trial.result.figures
    if figures.counts.ok == 0, figures.operationCount > 0, trial.result.injectedFaults.isEmpty {
      warmUpLevel = max(warmUpLevel, min(ended.warmUpLevel + 1, Self.warmUpTimes.count - 1))
    }
  }

  // MARK: Following up

  private mutating func investigate(_ suspicion: HuntFinding) {
    recoveryLevel += 1
    let options: Options = suspicion.trial.repeatingOptions.recovering(
      seconds: HuntViolation.fullRecoverySeconds, followUps)
    let count: Int = repetitionCount
    suspicions.append(
      (suspicion, BackgroundTask { [program] in suspicion.reproduce(options, count, program) }))
    guard earlyShrinking?.task.isDone != false else { return }
    _ = earlyShrinking?.task.wait()
    isReproduced = Flag()
    let task: BackgroundTask<SmallRun?> = BackgroundTask { [followUps, isReproduced] in
      Shrinker.run(suspicion, followUps, isQuiet: true) {
        isReproduced.value.store(true, ordering: .relaxed)
      }
    }
    earlyShrinking = (suspicion, task)
  }

  /// How many copies of a trial are played to reproduce its violation.
  private var repetitionCount: Int { min(max(40 / schedule.base.nodeCount, 2), 8) }

  private mutating func collectRepetitions() {
    while result.finding == nil,
      let index: Int = suspicions.firstIndex(where: \.repetitions.isDone)
    {
      var (finding, repetitions): (HuntFinding, BackgroundTask<[Trial]>) = suspicions.remove(
        at: index)
      let failed: [Trial] = repetitions.wait()
      guard let trial: Trial = failed.first else {
        if Interrupt.count > 0 { result.unconfirmedCount += 1 }
        continue
      }
      finding.trial = trial
      finding.failures = (failed.count, repetitionCount)
      result.finding = finding
    }
    // The shrinker confirms its result with the full recovery time too, and may have been luckier.
    if result.finding == nil, let earlyShrinking, earlyShrinking.task.isDone,
      earlyShrinking.task.wait() != nil
    {
      result.finding = earlyShrinking.suspicion
    }
  }

  /// Returns the smallest run with the violation, or else the trial itself.
  private mutating func shrink(_ finding: HuntFinding) -> SmallRun {
    progress.showStatus(
      "found \(finding.violation.name) in trial \(finding.trialNumber); shrinking it")
    progress.finish()
    if finding.violation.isMissingValue, let small: SmallRun = earlyShrinking?.task.wait() {
      return small
    }
    cancelFollowUps()
    let control: TrialControl = TrialControl()
    if earlyShrinking?.suspicion.trialNumber != finding.trialNumber,
      let small: SmallRun = Shrinker.run(finding, control, isQuiet: schedule.base.isQuiet)
    {
      return small
    }
    var failures: (count: Int, of: Int) = finding.failures
    if failures.of == 1, Interrupt.count == 0 {
      let options: Options = finding.trial.repeatingOptions.recovering(
        seconds: finding.trial.options.recoverySeconds ?? 0, control)
      let count: Int = finding.reproduce(options, repetitionCount, program).count
      if Interrupt.count == 0 { failures = (count + 1, repetitionCount + 1) }
    }
    finding.trial.options = finding.trial.replayOptions
    return SmallRun(
      finding.trial, finding.violation, counts: [finding.trial.result.figures.operationCount],
      failures: failures)
  }

  private mutating func cancelTrials() {
    for trial in running { trial.control.cancel() }
    for trial in running { _ = trial.task.wait() }
    running = []
  }

  private mutating func cancelFollowUps() {
    followUps.cancel()
    for suspicion in suspicions { _ = suspicion.repetitions.wait() }
    _ = earlyShrinking?.task.wait()
  }
}

/// A trial with a violation.
struct HuntFinding {
  let violation: HuntViolation
  /// The trial; for a missing value that has been confirmed, a repetition with the full recovery time.
  var trial: Trial
  let trialNumber: Int
  /// When the violation first showed, from the start of the hunt.
  let seconds: Double
  /// How many plays of the trial showed the violation.
  var failures: (count: Int, of: Int) = (1, 1)
  /// The run to report, once the trial has been shrunk.
  var small: SmallRun?

  /// Plays a run several times at once, and returns the trials that show this violation.
  func reproduce(_ options: Options, _ count: Int, _ program: String) -> [Trial] {
    Trial.playAll(Array(repeating: options, count: count), program: program).compactMap(\.self)
      .filter { HuntViolation.all(in: $0).contains(where: violation.matches) }
  }
}
