import MKLibc
import MKPlatform
import Synchronization

/// Runs jobs one at a time and in order, on another thread if one can be started.
///
/// The thread starts with the first job, and ends after a second without one. If it cannot be started, as under
/// `ulimit -u` or `ulimit -v`, the caller runs the jobs. `DispatchQueue` would retry forever instead.
final class SerialQueue: Sendable {
  typealias Job = @Sendable () -> Void

  private struct State {
    /// The jobs that have not begun.
    var jobs: [Job] = []
    /// The number of jobs that have not ended.
    var unfinishedCount: Int = 0
    /// Whether a thread has undertaken to run the jobs, including those that are added meanwhile.
    var hasRunner: Bool = false
  }

  private static let idleNanosecondsMax: UInt64 = 1_000_000_000

  /// No job runs while this lock is held.
  private let state: Mutex<State> = Mutex(State())
  private let parker: ThreadParker = ThreadParker()
  private let stackByteCount: Int

  init(stackByteCount: Int = SystemThread.smallStackByteCount) {
    self.stackByteCount = stackByteCount
  }

  /// Adds a job; any thread may call it.
  func submit(_ job: @escaping Job) {
    let hasRunner: Bool = state.withLock { state in
      state.jobs.append(job)
      state.unfinishedCount += 1
      return exchange(&state.hasRunner, with: true)
    }
    if hasRunner {
      parker.unpark()
    } else if !startThread() {
      runJobs(idleNanoseconds: 0)
    }
  }

  /// Waits until all jobs that were submitted before have ended; a job must not call it.
  func wait() {
    guard state.withLock({ $0.unfinishedCount > 0 }) else { return }
    let completion: Completion = Completion()
    submit { completion.signal() }
    completion.wait()
  }

  private func startThread() -> Bool {
    // The thread inherits the mask, so that signals interrupt the threads that wait for them.
    let mask: sigset_t = SignalMask.change(SIG_BLOCK, Interrupt.signals)
    defer { SignalMask.restore(mask) }
    let thread: SystemThread? = try? SystemThread.start(stackByteCount: stackByteCount) { [self] in
      runJobs(idleNanoseconds: Self.idleNanosecondsMax)
    }
    thread?.detach()
    return thread != nil
  }

  /// Runs jobs until there has been none for this long.
  private func runJobs(idleNanoseconds: UInt64) {
    var end: Instant = MonotonicClock.now + idleNanoseconds
    while let jobs: [Job] = takeJobs(orResign: MonotonicClock.now >= end) {
      guard !jobs.isEmpty else {
        parker.park(until: end)
        continue
      }
      for job in jobs { job() }
      state.withLock { $0.unfinishedCount -= jobs.count }
      end = MonotonicClock.now + idleNanoseconds
    }
  }

  /// Removes and returns the waiting jobs; nil if there are none and the caller has ceased to be the runner.
  private func takeJobs(orResign resigns: Bool) -> [Job]? {
    state.withLock { state in
      state.hasRunner = !(state.jobs.isEmpty && resigns)
      return state.hasRunner ? exchange(&state.jobs, with: []) : nil
    }
  }
}

/// An event that one thread waits for.
private final class Completion: Sendable {
  private let hasOccurred: Atomic<Bool> = Atomic(false)
  private let parker: ThreadParker = ThreadParker()

  func signal() {
    hasOccurred.store(true, ordering: .releasing)
    parker.unpark()
  }

  func wait() {
    while !hasOccurred.load(ordering: .acquiring) { parker.park() }
  }
}
