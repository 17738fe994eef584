import MKLibc

/// A mutex that goes to the threads that wait for it before its holder can acquire it again.
///
/// It is a pthread mutex with priority inheritance. Linux hands such a mutex directly to a waiting thread, in
/// the order of arrival among threads of equal priority. Swift's `Mutex` promises no order.
///
/// On other systems, and where Linux lacks priority inheritance, it guarantees only mutual exclusion. A sandbox
/// that forbids the futex calls for priority inheritance can end the process, or break the exclusion.
@safe
struct FairMutex: ~Copyable, @unchecked Sendable {
  /// This is heap-allocated, because a pthread object must have a stable address.
  private let mutex: UnsafeMutablePointer<pthread_mutex_t> = .allocate(capacity: 1)

  init() {
    var attributes = pthread_mutexattr_t()
    // SAFETY: `attributes` is initialised here, and lives through all calls that use it. The mutex is
    // initialised before it is shared.
    unsafe pthread_mutexattr_init(&attributes)
    defer { unsafe pthread_mutexattr_destroy(&attributes) }
    // If the system lacks priority inheritance, one of the next two calls fails, and the mutex is an ordinary one.
    unsafe pthread_mutexattr_setprotocol(&attributes, Int32(PTHREAD_PRIO_INHERIT))
    if unsafe pthread_mutex_init(mutex, &attributes) != 0 { unsafe pthread_mutex_init(mutex, nil) }
  }

  deinit {
    // SAFETY: no thread holds the mutex or waits for it, because that thread would borrow this value.
    unsafe pthread_mutex_destroy(mutex)
    unsafe mutex.deallocate()
  }

  /// Calls `body` while the mutex is held; `body` must not acquire it again.
  func withLock<Result, Failure>(_ body: () throws(Failure) -> Result) throws(Failure) -> Result {
    // SAFETY: the mutex lives as long as this value, and the thread that locks it also unlocks it.
    unsafe pthread_mutex_lock(mutex)
    defer { unsafe pthread_mutex_unlock(mutex) }
    return try body()
  }
}
