import MKPlatform
import Synchronization

/// Decides when the thread of `Journal.SyncPolicy.every` syncs: at the end of each interval that had a write.
///
/// The thread sleeps through the other intervals, so an idle journal costs nothing, however short they are.
final class SyncTimer: Sendable {
  private let intervalNanoseconds: UInt64
  private let parker = ThreadParker()
  /// Whether a frame was written since `waitUntilSyncIsDue` last returned.
  private let hasWrites: Atomic<Bool> = Atomic(false)
  private let isCancelled: Atomic<Bool> = Atomic(false)

  init(interval: Duration) {
    intervalNanoseconds = max(interval.nanoseconds, 1)
  }

  /// Requests a sync at the end of the current interval.
  func recordWrite() {
    if !hasWrites.exchange(true, ordering: .acquiringAndReleasing) { parker.unpark() }
  }

  /// Ends the current wait and all later ones.
  func cancel() {
    isCancelled.store(true, ordering: .releasing)
    parker.unpark()
  }

  /// Sleeps until the next sync is due, counting the intervals from this call.
  ///
  /// - Returns: false if the timer was cancelled.
  func waitUntilSyncIsDue() -> Bool {
    let start: Instant = MonotonicClock.now
    while isActive, !hasWrites.load(ordering: .acquiring) { parker.park() }
    let idleIntervalCount: UInt64 = MonotonicClock.now.since(start) / intervalNanoseconds
    let due: Instant = start + idleIntervalCount * intervalNanoseconds + intervalNanoseconds
    while isActive, MonotonicClock.now < due { parker.park(until: due) }
    // The flag is cleared before the sync, so a write that the sync misses requests the next one.
    _ = hasWrites.exchange(false, ordering: .acquiringAndReleasing)
    return isActive
  }

  private var isActive: Bool { !isCancelled.load(ordering: .acquiring) }
}
