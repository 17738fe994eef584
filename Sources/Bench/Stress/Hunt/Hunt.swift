import Checking
import Cluster
import Driving
import Explaining
import Libc
import Platform

// Each trial runs on a thread of its own. Starting nodes costs processor time, whereas a running trial mostly
// waits, so only as many trials start at once as there are processors, and many more run side by side.
//
// Trials begin with a short recovery time. If one then misses a value, an `Investigation` finds out whether the
// value is lost. Meanwhile the hunt continues with a longer recovery time, because the node may just be slow
// to converge.

/// Plays many short trials until one shows a violation or the time is up.
struct Hunt {
  /// The recovery times that trials use in turn, in seconds.
  private static let recoveryTimes: [Double] = [0.3, 1, 3, Trial.fullRecoverySeconds]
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

  private let schedule: HuntSchedule
  private let program: String
  private let clock: MonotonicClock = MonotonicClock()
  private var progress: Progress
  private var running: [Running] = []
  private var investigations: [Investigation] = []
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
    let searched: Result<Void, BenchFailure> = Result { () throws(BenchFailure) in try search() }
    cancelTrials()
    result.seconds = seconds
    result.unconfirmedCount = investigations.count
    if let confirmed: Investigation = investigations.first(where: \.isConfirmed) {
      progress.showStatus(
        "found \(confirmed.violation.name) in trial \(confirmed.trialNumber); shrinking it")
      progress.finish()
      for other in investigations where other !== confirmed { other.cancel() }
      result.finding = confirmed.finding()
    }
    for investigation in investigations { investigation.cancel() }
    progress.finish()
    try searched.get()
    result.isInterrupted = Interrupt.count > 0
    return result
  }

  private mutating func search() throws(BenchFailure) {
    var shownSeconds: Int = 0
    while Interrupt.count == 0 {
      if let ended: Running = running.first(where: \.task.isDone) { try collect(ended) }
      if investigations.contains(where: \.isConfirmed) { return }
      if let index: Int = investigations.firstIndex(where: \.isDismissed), Interrupt.count == 0 {
        investigations.remove(at: index).cancel()
        result.dismissedCount += 1
      }
      // The time limit spares the first trial and the confirmations.
      let isTimeUp: Bool = seconds >= schedule.base.timeLimitSeconds && result.trialCount > 0
      if isTimeUp {
        cancelTrials()
        if investigations.isEmpty { return }
      } else if mayStartTrial {
        startTrial()
      }
      if Int(seconds) > shownSeconds {
        shownSeconds = Int(seconds)
        progress.showStatus(
          "\(String(shownSeconds).leftPadded(to: 4)) s  \(result.totals)"
            + (investigations.isEmpty ? "" : "; repeating one with 10 s of recovery"))
      }
      usleep(2000)
    }
  }

  private var mayStartTrial: Bool {
    if investigations.contains(where: \.isPromising) { return false }
    return running.isEmpty
      || running.count < min(Self.trialCountMax, nodeCountLimit / schedule.base.nodeCount)
        && running.count { !$0.control.hasLoadBegun }
          < (investigations.isEmpty ? System.availableProcessorCount : 1)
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
    if violation.isMissingValue, trial.options.trial?.waitsForMissing == false {
      // One investigation is enough for all trials that had the same recovery time.
      guard ended.recoveryLevel == recoveryLevel else { return }
      recoveryLevel += 1
    }
    investigations.append(
      Investigation(violation, in: trial, number: ended.number, seconds: seconds))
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

  private mutating func cancelTrials() {
    for trial in running { trial.control.cancel() }
    for trial in running { _ = trial.task.wait() }
    running = []
  }
}
