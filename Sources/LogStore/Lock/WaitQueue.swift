import MKLibc
import MKPlatform
import Synchronization

/// The threads of one side, readers or writers, that wait for a `ReaderWriterLock`.
///
/// Only one of them, the head, competes for the lock. The others sleep until the head has acquired it.
final class WaitQueue: Sendable {
  /// What one holder of this side adds to the lock's state.
  let share: UInt32
  /// The bit of the state that the head sets to ask for a hand-over.
  let flag: UInt32
  /// The bits of the state that keep this side out.
  let blockers: UInt32

  /// The number of hand-overs to this side.
  ///
  /// A hand-over stores this and `followsOtherSide` before it clears `flag`, which publishes both.
  let handOverCount: Atomic<UInt32> = Atomic(0)
  /// Whether the latest hand-over came from the other side.
  let followsOtherSide: Atomic<Bool> = Atomic(false)
  /// The number of turns that the heads of this side have begun; only the head changes it.
  let turnCount: Atomic<UInt32> = Atomic(0)

  /// The thread that holds this mutex is the head; the system decides which thread gets it next.
  private let headPosition: PlainMutex<Void> = PlainMutex(())
  private let parker: ThreadParker = ThreadParker()

  init(share: UInt32, flag: UInt32, blockers: UInt32) {
    self.share = share
    self.flag = flag
    self.blockers = blockers
  }

  /// Waits until the calling thread is the head, which it remains while `body` runs.
  func asHead(_ body: () -> Void) {
    headPosition.withLock { _ in body() }
  }

  /// Spins and then sleeps until `isDone` returns true; only the head calls this.
  func wait(spinningFor nanoseconds: UInt64, until isDone: () -> Bool) {
    let deadline: Instant = MonotonicClock.now + nanoseconds
    while !isDone() {
      if MonotonicClock.now >= deadline { parker.park() }
    }
  }

  /// Wakes the head; call it after the head's condition has become true.
  func wakeHead() {
    parker.unpark()
  }
}
