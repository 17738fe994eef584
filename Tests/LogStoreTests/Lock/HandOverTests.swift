import Foundation
import MKPlatform
import Synchronization
import TestSupport
import Testing

@testable import LogStore

/// The order in which waiting threads get the lock.
///
/// Method: each step ends in a state that only the test can change, so no result depends on a clock. Where a real
/// head would leave a state at once, the test's thread acts as that head.
@Suite(.waiting) struct HandOverTests {
  enum Side: CaseIterable {
    case reader, writer

    var other: Side { self == .reader ? .writer : .reader }
  }

  private final class Shared: Sendable {
    let lock = ReaderWriterLock()

    var state: UInt32 { lock.state.load(ordering: .acquiring) }
    func queue(_ side: Side) -> WaitQueue { side == .reader ? lock.readers : lock.writers }
    func isQueued(_ side: Side) -> Bool { state & queue(side).flag != 0 }
    func acquire(_ side: Side) { side == .reader ? lock.lockShared() : lock.lock() }
    func release(_ side: Side) { side == .reader ? lock.unlockShared() : lock.unlock() }

    /// Sets the flag of a side, as its head does.
    func setFlag(_ side: Side) {
      #expect(lock.acquireOrQueue(for: queue(side), mayJoinReaders: false) == false)
    }
  }

  /// A thread that acquires the lock, and holds it until `leave` is called.
  private final class Holder: Sendable {
    /// The thread's number in /proc (proc(5)); 0 until it is about to acquire the lock.
    private let id = Atomic(0)
    private let hasEntered = Atomic(false)
    private let mayLeave = DispatchSemaphore(value: 0)
    private let hasLeft = DispatchSemaphore(value: 0)

    init(_ side: Side, of shared: Shared) {
      Thread.detachNewThread { [self] in
        let name = Paths.resolved("/proc/thread-self")?.split(separator: "/").last
        id.store(name.flatMap { Int($0) } ?? 0, ordering: .relaxed)
        shared.acquire(side)
        hasEntered.store(true, ordering: .releasing)
        mayLeave.wait()
        shared.release(side)
        hasLeft.signal()
      }
    }

    var isInside: Bool { hasEntered.load(ordering: .acquiring) }

    /// Waits until the thread sleeps, and returns whether it does so without the lock.
    func isKeptOut() -> Bool {
      let sleeps = eventually {
        let path = "/proc/self/task/\(id.load(ordering: .relaxed))/stat"
        return (try? String(contentsOfFile: path, encoding: .utf8))?.contains(") S ") == true
      }
      return sleeps && !isInside
    }

    /// Waits until the thread has the lock, and makes it release it.
    func leave() throws {
      try #require(eventually { isInside })
      mayLeave.signal()
      hasLeft.wait()
    }
  }

  private let shared = Shared()

  /// Starts a thread, and waits until it sleeps as the queued head of its side.
  private func queued(_ side: Side) throws -> Holder {
    let holder = Holder(side, of: shared)
    try #require(eventually { shared.isQueued(side) || holder.isInside })
    try #require(holder.isKeptOut())
    return holder
  }

  // MARK: Flags and hand-overs

  /// The state has only a flag, so nothing else can keep the new thread out.
  @Test(arguments: Side.allCases, Side.allCases)
  func aQueuedThreadKeepsNewThreadsOut(queuedSide: Side, newSide: Side) throws {
    var newcomer: Holder?
    shared.queue(newSide).asHead {
      let flag = shared.queue(queuedSide).flag
      shared.lock.state.store(flag, ordering: .releasing)
      newcomer = Holder(newSide, of: shared)
      #expect(newcomer?.isKeptOut() == true)
      shared.lock.state.bitwiseAnd(~flag, ordering: .releasing)
    }
    try newcomer?.leave()
    #expect(shared.state == 0)
  }

  @Test func aWriterHandsOverToAQueuedReaderBeforeAQueuedWriter() throws {
    shared.acquire(.writer)
    let writer = try queued(.writer)
    let reader = try queued(.reader)
    shared.release(.writer)
    try #require(eventually { reader.isInside || writer.isInside })
    try #require(!writer.isInside)
    try reader.leave()
    try writer.leave()
    #expect(shared.state == 0)
  }

  @Test func theLastReaderHandsOverToTheQueuedWriterBeforeAQueuedReader() throws {
    shared.acquire(.reader)
    shared.acquire(.reader)
    let writer = try queued(.writer)
    let reader = try queued(.reader)
    let before = shared.state
    shared.release(.reader)
    try #require(shared.state == before - ReaderWriterLock.reader)
    shared.release(.reader)
    try #require(shared.state & ReaderWriterLock.writer != 0)
    #expect(!reader.isInside)
    try writer.leave()
    try reader.leave()
    #expect(shared.state == 0)
  }

  // MARK: The beginning of a turn

  @Test(arguments: Side.allCases)
  func aHeadThatFollowsTheOtherSideClearsItsFlag(side: Side) throws {
    shared.acquire(side.other)
    let head = try queued(side)
    shared.setFlag(side.other)
    shared.release(side.other)
    try #require(eventually { head.isInside })
    try #require(!shared.isQueued(side.other))
    try head.leave()
    #expect(shared.state == 0)
  }

  @Test(arguments: Side.allCases)
  func aHeadWhoseFlagWasClearedQueuesAgainAndGetsTheLock(side: Side) throws {
    shared.acquire(side.other)
    let first = try queued(side)
    let second = try queued(side.other)
    shared.release(side.other)
    try #require(eventually { first.isInside })
    try #require(eventually { shared.isQueued(side.other) || second.isInside })
    try #require(!second.isInside)
    try first.leave()
    try second.leave()
    #expect(shared.state == 0)
  }

  /// The reader queues after the hand-over, and before the new holder runs.
  @Test func aWriterThatFollowsAWriterLeavesAQueuedReaderQueued() throws {
    shared.acquire(.writer)
    shared.setFlag(.writer)
    shared.release(.writer)
    shared.setFlag(.reader)
    shared.lock.beginTurn(of: shared.queue(.writer))
    #expect(shared.state == ReaderWriterLock.writer | ReaderWriterLock.readerQueued)
  }

  // MARK: Joining

  @Test func aReaderThatWaitedBehindTheHeadJoinsInSpiteOfAQueuedWriter() throws {
    shared.acquire(.writer)
    var follower: Holder?
    var writer: Holder?
    shared.queue(.reader).asHead {
      shared.setFlag(.reader)
      follower = Holder(.reader, of: shared)
      #expect(follower?.isKeptOut() == true)
      // This hands the lock over to the test's own thread, as a reader.
      shared.release(.writer)
      writer = try? queued(.writer)
    }
    try #require(eventually { follower?.isInside == true || shared.isQueued(.reader) })
    try #require(follower?.isInside == true && shared.isQueued(.writer))

    let newReader = try queued(.reader)
    shared.release(.reader)
    try follower?.leave()
    try #require(writer).leave()
    try newReader.leave()
    #expect(shared.state == 0)
  }

  /// The readers have left by the time that the follower becomes the head.
  @Test func aReaderThatWaitedBehindTheHeadDoesNotJoinAWriter() throws {
    shared.acquire(.writer)
    var follower: Holder?
    shared.queue(.reader).asHead {
      shared.setFlag(.reader)
      follower = Holder(.reader, of: shared)
      #expect(follower?.isKeptOut() == true)
      shared.release(.writer)
      shared.release(.reader)
      shared.acquire(.writer)
    }
    try #require(eventually { follower?.isInside == true || shared.isQueued(.reader) })
    try #require(follower?.isInside == false)
    shared.release(.writer)
    try follower?.leave()
    #expect(shared.state == 0)
  }
}
