// The jobs of a message or a timer run to their end before the next one is handled. A task that never waits
// would then block the node for ever, and it cannot be told from finite work by its jobs: a yield, a call of an
// actor and a child task all enqueue one. So only far more work than a typical handler does counts as an
// endless task.
//
// From then on, until the queue is empty again, each message and timer is followed by one slice of jobs, which
// is about 128 calls of an actor or 85 yields, and enough for a short handler. The pipeline treats the remaining
// jobs like a timer that is due. Longer handlers accumulate, so they can keep the queue from becoming empty after
// the task that exceeded the limit has ended.
//
// The clock of a simulation stands still while jobs run. Only the counts apply there, so it stays deterministic.

import MKPlatform

/// Decides how many jobs a node runs after a message or a timer.
struct JobLimiter {
  /// Jobs count as endless after this many slices, which are 262,144 rounds, or after the time below.
  ///
  /// That is about 130,000 calls of an actor or 87,000 yields. A small count would make ordinary handlers interleave.
  private static var finiteSliceCountMax: Int { 1_024 }
  /// This is well below a client's timeout of five seconds, and includes any time for which the process is stopped.
  ///
  /// It counts from the end of the first slice, and is checked only between slices, so slow steps can far exceed it.
  private static var finiteNanosecondsMax: UInt64 { 1_000_000_000 }
  /// The time for slices within one batch of messages or timers, after which the rest of it gets none.
  ///
  /// Without it, an endless task with slow steps would delay a batch once for each of its messages.
  private static var batchNanosecondsMax: UInt64 { 100_000_000 }

  /// Whether jobs have exceeded a limit, and the queue has not been empty since.
  private var hasEndlessTask: Bool = false
  /// The time that slices beside an endless task have taken in this batch.
  private var batchNanoseconds: UInt64 = 0

  /// Runs the jobs that are queued after a message or a timer.
  mutating func runJobs(of executor: NodeExecutor, clock: () -> Instant) {
    if !hasEndlessTask {
      hasEndlessTask = !Self.runJobsToTheirEnd(of: executor, clock: clock)
    } else if batchNanoseconds < Self.batchNanosecondsMax {
      let start: Instant = clock()
      hasEndlessTask = !executor.runSlice()
      batchNanoseconds += clock().since(start)
    }
  }

  mutating func endBatch() {
    batchNanoseconds = 0
  }

  /// Returns whether the queue has become empty within the limits for finite work.
  private static func runJobsToTheirEnd(of executor: NodeExecutor, clock: () -> Instant) -> Bool {
    // Most handlers end within the first slice, so they need no clock.
    if executor.runSlice() { return true }
    let deadline: Instant = clock() + finiteNanosecondsMax
    for _ in 1..<finiteSliceCountMax {
      if executor.runSlice() { return true }
      if clock() >= deadline { break }
    }
    return false
  }
}
