import Foundation
import MKPlatform
import Synchronization
import TestSupport
import Testing

@testable import LogStore

/// New readers let a writer go first that waits for readers, even before it has queued.
///
/// Method: a writer needs the lock's mutex to queue. A test that holds the mutex therefore keeps the
/// writer from queueing for as long as it likes.
@Suite(.waiting) struct WaitingWriterTests {
  private final class Shared: Sendable {
    let lock = ReaderWriterLock()
    /// The writer's number in /proc (proc(5)); 0 until it runs.
    let writerID = Atomic(0)
    let wasFlagSetInTheLock = Atomic(true)

    var state: UInt32 { lock.state.load(ordering: .relaxed) }
    var isFlagSet: Bool { lock.isWriterWaiting.load(ordering: .relaxed) }

    /// Starts a thread that acquires and releases the lock, and waits until it has stopped spinning.
    func startBlockedWriter() throws -> SystemThread {
      let thread = try SystemThread.start { [self] in
        let name = Paths.resolved("/proc/thread-self")?.split(separator: "/").last
        writerID.store(name.flatMap { Int($0) } ?? 0, ordering: .relaxed)
        lock.lock()
        wasFlagSetInTheLock.store(isFlagSet, ordering: .relaxed)
        lock.unlock()
      }
      #expect(
        eventually {
          let path = "/proc/self/task/\(writerID.load(ordering: .relaxed))/stat"
          return (try? String(contentsOfFile: path, encoding: .utf8))?.contains(") S ") == true
        })
      return thread
    }

    /// Returns whether a new reader enters at its first attempt; it leaves again.
    func admitsReader(deferring: Bool) -> Bool {
      guard lock.tryLockShared(defersToWriter: deferring) else { return false }
      lock.unlockShared()
      return true
    }
  }

  private let shared = Shared()

  @Test func aNewReaderLeavesTheFastPathWhileAWriterWaitsWithoutHavingQueued() throws {
    shared.lock.lockShared()
    #expect(shared.admitsReader(deferring: true))
    pthread_mutex_lock(shared.lock.mutex)
    let writer = try shared.startBlockedWriter()
    #expect(eventually { shared.isFlagSet })
    #expect(shared.state == ReaderWriterLock.reader)
    #expect(!shared.admitsReader(deferring: true))
    #expect(shared.admitsReader(deferring: false))
    pthread_mutex_unlock(shared.lock.mutex)
    shared.lock.unlockShared()
    writer.join()
    #expect(shared.admitsReader(deferring: true))
  }

  /// The reader cannot queue either, so it would block if it deferred for longer.
  @Test func aReaderIgnoresTheFlagBeforeItWouldQueue() {
    shared.lock.isWriterWaiting.store(true, ordering: .relaxed)
    pthread_mutex_lock(shared.lock.mutex)
    Thread.detachNewThread { [shared] in shared.lock.lockShared() }
    #expect(eventually { shared.state == ReaderWriterLock.reader })
    pthread_mutex_unlock(shared.lock.mutex)
  }

  @Test func aWriterThatWaitsForAnotherWriterDoesNotSetTheFlag() throws {
    shared.lock.lock()
    let writer = try shared.startBlockedWriter()
    #expect(!shared.isFlagSet)
    shared.lock.unlock()
    writer.join()
  }

  enum Acquisition: CaseIterable {
    case onTheFastPath, whileSpinning, whileQueueing, byHandOver
  }

  @Test(arguments: Acquisition.allCases)
  func theFlagIsClearOnceAWriterHasTheLock(_ acquisition: Acquisition) throws {
    switch acquisition {
    case .onTheFastPath:
      shared.lock.lock()
      #expect(!shared.isFlagSet)
      shared.lock.unlock()
    case .whileSpinning:
      // The readers have left since an earlier attempt set the flag.
      shared.lock.isWriterWaiting.store(true, ordering: .relaxed)
      shared.lock.lockSlowly()
      #expect(!shared.isFlagSet)
      shared.lock.unlock()
    case .whileQueueing:
      shared.lock.lockShared()
      pthread_mutex_lock(shared.lock.mutex)
      let writer = try shared.startBlockedWriter()
      #expect(eventually { shared.isFlagSet })
      shared.lock.unlockShared()
      pthread_mutex_unlock(shared.lock.mutex)
      writer.join()
      #expect(shared.wasFlagSetInTheLock.load(ordering: .relaxed) == false)
    case .byHandOver:
      shared.lock.lockShared()
      let writer = try shared.startBlockedWriter()
      #expect(eventually { shared.state & ReaderWriterLock.queued != 0 })
      #expect(shared.isFlagSet)
      shared.lock.unlockShared()
      writer.join()
      #expect(shared.wasFlagSetInTheLock.load(ordering: .relaxed) == false)
    }
    #expect(shared.state == 0 && !shared.isFlagSet)
  }
}
