import MKPlatform
import Synchronization

// A job is the part of an asynchronous function between two suspension points. Jobs are queued, and the
// node's thread runs them one at a time in FIFO order, after each message and each timer. A task that keeps
// yielding never lets the queue become empty, so the thread stops after a number of rounds. It then handles the
// rest of its messages or timers without running jobs, and returns to the pipeline, which treats the remaining
// jobs like a timer that is due.
//
// This is both the executor of the node's actor and the preferred executor of its handlers' tasks (SE-0417).
// Child tasks, nonisolated functions and other actors therefore run here too, never in parallel and in a
// deterministic order.

/// Runs a node's jobs serially on one thread.
final class NodeExecutor: SerialExecutor, TaskExecutor {
  private struct State {
    var jobs: [UnownedJob] = []
    /// Whether jobs are no longer run.
    var isClosed = false
  }

  /// The most rounds of `runJobs`; a round runs the jobs that were queued when it began.
  ///
  /// The handlers in the tests and the examples need about 50 at most, so they run as if there were no limit.
  static var roundCountMax: Int { 256 }

  private let state = Mutex(State())
  private let jobCount = Atomic(0)
  /// The identifier of the node's thread; 0 until a thread adopts the executor.
  private let thread = Atomic<UInt>(0)
  /// Wakes the node's thread if it is waiting for input.
  private let wake: @Sendable () -> Void

  init(wake: @escaping @Sendable () -> Void) {
    self.wake = wake
  }

  var hasJobs: Bool { jobCount.load(ordering: .acquiring) > 0 }

  /// Makes the calling thread the node's thread.
  func adopt() {
    thread.store(SystemThread.current.word, ordering: .releasing)
  }

  /// Discards all current and future jobs, so that suspended tasks never resume.
  func close() {
    state.withLock {
      $0.isClosed = true
      $0.jobs = []
    }
    jobCount.store(0, ordering: .releasing)
  }

  /// Runs jobs, including those enqueued meanwhile, until the queue is empty or `roundCountMax` is reached.
  ///
  /// It must be called on the node's thread.
  ///
  /// - Returns: whether the queue has become empty within the limit.
  @discardableResult
  func runJobs() -> Bool {
    for _ in 0..<Self.roundCountMax {
      guard hasJobs else { return true }
      let jobs = state.withLock { state in
        jobCount.store(0, ordering: .releasing)
        return exchange(&state.jobs, with: [])
      }
      for job in jobs {
        // SAFETY: each job was enqueued here and is run once.
        unsafe job.runSynchronously(
          isolatedTo: asUnownedSerialExecutor(), taskExecutor: asUnownedTaskExecutor())
      }
    }
    return false
  }

  // MARK: SerialExecutor, TaskExecutor

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    let isAccepted = state.withLock { state in
      guard !state.isClosed else { return false }
      state.jobs.append(job)
      jobCount.add(1, ordering: .releasing)
      return true
    }
    if isAccepted, thread.load(ordering: .acquiring) != SystemThread.current.word { wake() }
  }

  func asUnownedSerialExecutor() -> UnownedSerialExecutor {
    // SAFETY: the node retains its executor, and tasks retain the node.
    unsafe UnownedSerialExecutor(ordinary: self)
  }

  func asUnownedTaskExecutor() -> UnownedTaskExecutor {
    // SAFETY: the node retains its executor, and tasks retain the node.
    unsafe UnownedTaskExecutor(ordinary: self)
  }

  func isIsolatingCurrentContext() -> Bool? {
    thread.load(ordering: .acquiring) == SystemThread.current.word
  }

  func checkIsolated() {
    precondition(
      isIsolatingCurrentContext() == true, "the node must be used on its own thread")
  }
}
