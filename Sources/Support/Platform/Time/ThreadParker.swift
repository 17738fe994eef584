import MKLibc
import Synchronization

/// Lets one thread sleep until another wakes it or a deadline passes.
///
/// A wake-up before the sleep is not lost. Unlike `Alarm`, it needs no descriptors, and its deadline is not
/// rounded to milliseconds.
@safe
package struct ThreadParker: ~Copyable, @unchecked Sendable {
  /// These are heap-allocated, because pthread objects must have stable addresses.
  private let mutex: UnsafeMutablePointer<pthread_mutex_t> = .allocate(capacity: 1)
  private let condition: UnsafeMutablePointer<pthread_cond_t> = .allocate(capacity: 1)
  /// Whether `unpark` was called since `park` last returned; it is accessed only under the mutex.
  private let isWoken: Atomic<Bool> = Atomic(false)

  package init() {
    // SAFETY: both are initialised here, before they are shared, and live until `deinit`.
    unsafe pthread_mutex_init(mutex, nil)
    unsafe System.initializeCondition(condition)
  }

  deinit {
    // SAFETY: no thread is parked, because it would still borrow this value.
    unsafe pthread_cond_destroy(condition)
    unsafe condition.deallocate()
    unsafe pthread_mutex_destroy(mutex)
    unsafe mutex.deallocate()
  }

  /// Sleeps until `unpark` is called, or until a time of `MonotonicClock.now`.
  ///
  /// It may return earlier, so call it in a loop that checks the awaited condition.
  package func park(until deadline: Instant = .distantFuture) {
    // SAFETY: the mutex and the condition live as long as this value, and the wait holds the mutex.
    unsafe pthread_mutex_lock(mutex)
    if !isWoken.load(ordering: .relaxed) {
      unsafe System.wait(on: condition, mutex, until: deadline)
    }
    isWoken.store(false, ordering: .relaxed)
    unsafe pthread_mutex_unlock(mutex)
  }

  /// Ends the current call of `park`, or else the next one.
  package func unpark() {
    // SAFETY: the mutex and the condition live as long as this value.
    unsafe pthread_mutex_lock(mutex)
    isWoken.store(true, ordering: .relaxed)
    unsafe pthread_mutex_unlock(mutex)
    // A thread that was woken under the mutex would have to wait for it at once.
    unsafe pthread_cond_signal(condition)
  }
}
