#if os(Linux)
  /// A replacement for `Mutex`, for the locks that a user's threads can contend for.
  ///
  /// On Linux, Swift 6.3's `Mutex` is a priority-inheritance futex, which hands the lock to a sleeping thread.
  /// With more threads than cores, every call then waits for a wake-up. A running thread can acquire a
  /// `pthread_mutex_t` as soon as it is free, so that lock keeps its speed, but it is not fair.
  @safe
  @usableFromInline
  package struct PlainMutex<Value: ~Copyable>: ~Copyable, @unchecked Sendable {
    /// The start of an allocation that also holds the value; a pthread object must not move.
    @usableFromInline let mutex: UnsafeMutablePointer<pthread_mutex_t>
    @usableFromInline let value: UnsafeMutablePointer<Value>

    @inlinable
    package init(_ initialValue: consuming sending Value) {
      // SAFETY: the mutex and the value are aligned, do not overlap, and lie within the allocation. Both are
      // initialised before they are shared.
      let alignment: Int = unsafe max(
        MemoryLayout<pthread_mutex_t>.alignment, MemoryLayout<Value>.alignment)
      let position: Int = unsafe (MemoryLayout<pthread_mutex_t>.size + alignment - 1) & -alignment
      let start: UnsafeMutableRawPointer = .allocate(
        byteCount: position + MemoryLayout<Value>.size, alignment: alignment)
      unsafe mutex = start.bindMemory(to: pthread_mutex_t.self, capacity: 1)
      unsafe value = (start + position).bindMemory(to: Value.self, capacity: 1)
      // On Linux, zeros are `PTHREAD_MUTEX_INITIALIZER`, and such a mutex holds no resource to destroy.
      unsafe mutex.initialize(to: pthread_mutex_t())
      unsafe value.initialize(to: initialValue)
    }

    @inlinable
    deinit {
      // SAFETY: no thread holds the mutex or waits for it, because that thread would borrow this value.
      unsafe value.deinitialize(count: 1)
      unsafe UnsafeMutableRawPointer(mutex).deallocate()
    }

    /// Calls `body` with exclusive access to the value; `body` must not acquire this lock again.
    @inlinable
    package borrowing func withLock<Result: ~Copyable, Failure: Error>(
      _ body: (inout sending Value) throws(Failure) -> sending Result
    ) throws(Failure) -> sending Result {
      // SAFETY: both pointers are valid until `deinit`, and the value is accessed only while the mutex is held.
      unsafe pthread_mutex_lock(mutex)
      defer { unsafe pthread_mutex_unlock(mutex) }
      return unsafe try body(&value.pointee)
    }
  }
#else
  import Synchronization

  /// The lock for a user's threads; only Linux needs a replacement for `Mutex`.
  package typealias PlainMutex = Mutex
#endif
