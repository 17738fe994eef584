import MKLibc
import MKPlatform
import Synchronization

// A job is the part of an asynchronous function between two suspension points. Jobs are queued, and the
// node's thread runs them one at a time in FIFO order, after each message and each timer. `JobLimiter` decides
// when it stops before the queue is empty.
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

  /// The number of rounds in a slice; a round runs the jobs that were queued when it began.
  ///
  /// A call of an actor takes two rounds, and a yield three.
  static var sliceRoundCount: Int { 256 }

  private let state = PlainMutex(State())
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

  /// Runs jobs, including those enqueued meanwhile, until the queue is empty or `sliceRoundCount` is reached.
  ///
  /// It must be called on the node's thread.
  ///
  /// - Returns: whether the queue is empty.
  @discardableResult
  func runSlice() -> Bool {
    for _ in 0..<Self.sliceRoundCount {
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
    return !hasJobs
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
