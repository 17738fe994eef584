import MKCluster
import MKDriving
import MKLibc
import MKPlatform

// Starting nodes costs processor time, whereas a running trial mostly waits. Many trials therefore
// run side by side, but only a few start at once: as many as the processors can start in a quarter
// of a second, and at least one. Otherwise slow runtimes would miss the deadline for `init`, and
// would disturb the timing of the trials that are running.
//
// If the processors are congested all the same, further trials would only slow down the others. The
// pool notices that by how late its own sleeps end.

/// Runs trials on threads of their own, as many at once as the machine can afford.
///
/// Only one thread may use a pool.
final class TrialPool {
  /// A trial that has been started and not collected.
  struct Ticket {
    let control: TrialControl
    fileprivate let nodeCount: Int
    fileprivate let task: BackgroundTask<Result<Trial, BenchFailure>>

    var isDone: Bool { task.isDone }
  }

  /// The limits on the trials that run at once, and on their nodes.
  private static let trialCountMax: Int = 48
  private static let nodeCountMax: Int = 250
  /// The address space for the bench with its libraries, and for the stack and the buffers of each trial.
  ///
  /// A trial reserves about 21 MiB, most of which it never touches. The rest is for its history.
  private static let programByteCount: Int = 96 << 20
  private static let trialByteCount: Int = 32 << 20
  /// The processor time that each processor may owe to nodes that are starting.
  private static let startingSecondsMax: Double = 0.25
  /// How long to sleep between two looks at the running trials.
  private static let pollSeconds: Double = 0.002
  /// The processors are congested if sleeps end later than this on average.
  private static let oversleepSecondsMax: Double = 0.001

  private let program: String
  private let trialCountLimit: Int
  private var running: [Ticket] = []
  /// The least processor time that a node has used in a whole trial, as a bound on its start-up.
  private var startSecondsPerNode: Double?
  /// A moving average of how late `sleep` has ended.
  private var oversleepSeconds: Double = 0
  private var hasFailedToStart: Bool = false
  private var nodeCountLimit: Int = TrialPool.nodeCountMax

  init(program: String, addressSpaceByteCount: Int? = MemoryLimit.addressSpaceByteCount) {
    self.program = program
    let freeByteCount: Int = (addressSpaceByteCount ?? .max) - Self.programByteCount
    trialCountLimit = min(Self.trialCountMax, freeByteCount / Self.trialByteCount)
    _ = OpenDescriptors.raiseLimit(to: 32 * Self.nodeCountMax)
  }

  /// How many clusters the processors can start in a given time; 1 until that has been measured.
  func startCount(nodeCount: Int, inSeconds seconds: Double) -> Int {
    guard let startSecondsPerNode, !hasFailedToStart else { return 1 }
    let cost: Double = max(startSecondsPerNode, 0.001) * Double(nodeCount)
    return Int(Double(System.availableProcessorCount) * seconds / cost)
  }

  /// Whether another trial may start now.
  func hasRoom(nodeCount: Int) -> Bool {
    let active: [Ticket] = running.filter { !$0.isDone }
    if active.isEmpty { return true }
    let busyCountMax: Int = 2 * System.availableProcessorCount
    let startingCountMax: Int = min(
      max(startCount(nodeCount: nodeCount, inSeconds: Self.startingSecondsMax), 1), busyCountMax)
    let stages: [TrialControl.Stage] = active.map(\.control.stage)
    let isCongested: Bool =
      oversleepSeconds > Self.oversleepSecondsMax
      && stages.count { $0 == .starting || $0 == .loading } >= busyCountMax
    return active.count < trialCountLimit
      && active.reduce(nodeCount) { $0 + $1.nodeCount } <= nodeCountLimit
      && stages.count { $0 == .starting } < startingCountMax && !isCongested
      && !stages.contains(.rereading)
  }

  /// Waits a moment for the running trials to advance.
  func sleep() {
    let start: Instant = MonotonicClock.now
    usleep(UInt32(Self.pollSeconds * 1e6))
    let late: Double = MonotonicClock.now.seconds(since: start) - Self.pollSeconds
    oversleepSeconds += (late - oversleepSeconds) / 32
  }

  /// Starts a trial, whether or not there is room; see `Trial.init` for `extendsRecovery`.
  func start(_ options: Options, extendsRecovery: Bool = false) -> Ticket {
    let control: TrialControl = TrialControl()
    var controlled: Options = options
    controlled.trial?.control = control
    let task: BackgroundTask<Result<Trial, BenchFailure>> = BackgroundTask {
      [controlled, program] in
      Result { () throws(BenchFailure) in
        try Trial(controlled, program: program, extendsRecovery: extendsRecovery)
      }
    }
    let ticket: Ticket = Ticket(control: control, nodeCount: options.nodeCount, task: task)
    running.append(ticket)
    return ticket
  }

  /// Waits for a trial to end, and adapts the limits to its nodes' use of processors and memory.
  ///
  /// - Throws: `BenchFailure` if a node did not start.
  func collect(_ ticket: Ticket) throws(BenchFailure) -> Trial {
    running.removeAll { $0.control == ticket.control }
    let outcome: Result<Trial, BenchFailure> = ticket.task.wait()
    switch outcome {
    case .failure: if !ticket.control.isCancelled { hasFailedToStart = true }
    case .success(let trial) where !trial.isAborted:
      let usage: NodeProcess.Usage = trial.result.usage
      let seconds: Double = (usage.userSeconds + usage.systemSeconds) / Double(ticket.nodeCount)
      startSecondsPerNode = min(startSecondsPerNode ?? .infinity, seconds)
      if let byteCount: Int = usage.peakMemoryByteCount, byteCount > 0 {
        nodeCountLimit = min(nodeCountLimit, MemoryLimit.byteCount / 4 / byteCount)
      }
    case .success: break
    }
    return try outcome.get()
  }

  /// Plays runs side by side; a run's result is `nil` if its nodes did not start.
  ///
  /// - Parameter spacingSeconds: the least time between two starts.
  func playAll(_ runs: [Options], spacingSeconds: Double = 0) -> [Trial?] {
    var nextStart: Instant = 0
    return runs.map { options -> Ticket? in
      while MonotonicClock.now < nextStart || !hasRoom(nodeCount: options.nodeCount) { sleep() }
      nextStart = MonotonicClock.now.advanced(bySeconds: spacingSeconds)
      return Interrupt.count == 0 ? start(options) : nil
    }.map { ticket in ticket.flatMap { try? collect($0) } }
  }
}
