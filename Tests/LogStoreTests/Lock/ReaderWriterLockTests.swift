import Foundation
import Synchronization
import Testing

@testable import LogStore

/// A writer excludes all other threads, readers do not exclude each other, and no thread starves.
@Suite struct ReaderWriterLockTests {
  /// A lock and two counters, which differ only while a writer holds the lock.
  final class Protected: @unchecked Sendable {
    let lock = ReaderWriterLock()
    var first = 0
    var second = 0
    let readersInside = Atomic<Int>(0)
    let violations = Atomic<Int>(0)

    /// Repeats a step until it returns true; reaching the deadline first is a violation.
    func repeating(until deadline: Date, _ step: () -> Bool) {
      while Date.now < deadline {
        if step() { return }
      }
      violations.add(1, ordering: .relaxed)
    }
  }

  /// Runs `body` on `count` threads, and fails unless all of them finish.
  ///
  /// A thread that loops must stop at the deadline, which `body` receives with the thread's index.
  static func onThreads(_ count: Int, _ body: @escaping @Sendable (Int, Date) -> Void) throws {
    let done = DispatchSemaphore(value: 0)
    let deadline = Date.now + 60
    for index in 0..<count {
      Thread.detachNewThread {
        body(index, deadline)
        done.signal()
      }
    }
    let end = DispatchTime.now() + 120
    for _ in 0..<count { try #require(done.wait(timeout: end) == .success, "a thread is blocked") }
  }

  @Test(arguments: [(1, 1), (1, 3), (3, 1), (4, 4), (0, 4), (4, 0)])
  func readersNeverSeeAPartialWrite(writers: Int, readers: Int) throws {
    let protected = Protected()
    let rounds = 20_000
    try Self.onThreads(writers + readers) { index, _ in
      for round in 0..<rounds {
        if index < writers {
          protected.lock.lock()
          if protected.readersInside.load(ordering: .relaxed) != 0 {
            protected.violations.add(1, ordering: .relaxed)
          }
          protected.first += 1
          // Occasionally hold the lock long enough for the other threads to sleep.
          if round % 4_000 == 0 { usleep(200) }
          protected.second += 1
          protected.lock.unlock()
        } else {
          protected.lock.lockShared()
          protected.readersInside.add(1, ordering: .relaxed)
          if protected.first != protected.second {
            protected.violations.add(1, ordering: .relaxed)
          }
          protected.readersInside.subtract(1, ordering: .relaxed)
          protected.lock.unlockShared()
        }
      }
    }
    #expect(protected.violations.load(ordering: .relaxed) == 0)
    #expect(protected.first == writers * rounds)
    #expect(protected.lock.state.load(ordering: .relaxed) == 0)
  }

  @Test func readersHoldTheLockConcurrently() throws {
    let protected = Protected()
    try Self.onThreads(3) { _, deadline in
      protected.lock.lockShared()
      protected.readersInside.add(1, ordering: .sequentiallyConsistent)
      // Each reader waits for the others while it holds the lock.
      protected.repeating(until: deadline) {
        usleep(50)
        return protected.readersInside.load(ordering: .sequentiallyConsistent) == 3
      }
      protected.lock.unlockShared()
    }
    #expect(protected.violations.load(ordering: .relaxed) == 0)
    #expect(protected.lock.state.load(ordering: .relaxed) == 0)
  }

  @Test func overlappingReadersDoNotStarveAWriter() throws {
    let protected = Protected()
    // The two readers overlap, so the lock is rarely free unless a writer is queued.
    try Self.onThreads(3) { index, deadline in
      if index == 2 {
        usleep(2_000)
        protected.lock.lock()
        protected.first = 1
        return protected.lock.unlock()
      }
      protected.repeating(until: deadline) {
        protected.lock.lockShared()
        defer { protected.lock.unlockShared() }
        usleep(300)
        return protected.first == 1
      }
    }
    #expect(protected.violations.load(ordering: .relaxed) == 0)
  }

  @Test func writersDoNotStarveAReader() throws {
    let protected = Protected()
    let reads = Atomic<Int>(0)
    try Self.onThreads(3) { index, deadline in
      if index == 2 {
        for _ in 0..<20 {
          protected.lock.lockShared()
          reads.add(1, ordering: .sequentiallyConsistent)
          protected.lock.unlockShared()
        }
        return
      }
      protected.repeating(until: deadline) {
        protected.lock.lock()
        defer { protected.lock.unlock() }
        usleep(100)
        return reads.load(ordering: .sequentiallyConsistent) == 20
      }
    }
    #expect(protected.violations.load(ordering: .relaxed) == 0)
  }
}
