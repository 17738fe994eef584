import Foundation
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

    /// Acquires the lock as the readers' head, which may have waited behind an earlier head.
    func acquireAsReadersHead(wasFollower: Bool) {
      let count = lock.readers.turnCount.load(ordering: .relaxed)
      lock.acquireAsHead(for: lock.readers, turnCountOnArrival: wasFollower ? count &- 1 : count)
    }
  }

  /// A thread that acquires the lock, and holds it until `leave` is called.
  private final class Holder: Sendable {
    private let thread = ObservedThread()
    private let hasEntered = Atomic(false)
    private let mayLeave = DispatchSemaphore(value: 0)

    init(_ side: Side, of shared: Shared) {
      thread.start { [self] in
        shared.acquire(side)
        hasEntered.store(true, ordering: .releasing)
        mayLeave.wait()
        shared.release(side)
      }
    }

    var isInside: Bool { hasEntered.load(ordering: .acquiring) }

    /// Waits until the thread sleeps, and returns whether it does so without the lock.
    func isKeptOut() -> Bool { thread.eventuallySleeps() && !isInside }

    /// Waits until the thread has the lock, and makes it release it.
    func leave() throws {
      try #require(eventually { isInside })
      mayLeave.signal()
      thread.join()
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

  // MARK: The end of a hand-over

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
    shared.lock.finishHandOver(to: shared.queue(.writer))
    #expect(shared.state == ReaderWriterLock.writer | ReaderWriterLock.readerQueued)
  }

  // MARK: Joining

  /// The ways in which a head can get the lock.
  enum Acquisition {
    case firstAttempt, retry, handOver
  }

  /// Passes the lock from a writer to the test's thread, which is the readers' head.
  private func beginReadersTurn(by acquisition: Acquisition, wasFollower: Bool = false) {
    if acquisition == .firstAttempt {
      shared.release(.writer)
    } else {
      Thread.detachNewThread { [shared] in
        _ = eventually { shared.isQueued(.reader) }
        if acquisition == .handOver { return shared.release(.writer) }
        // The writer clears the flag by rule 4, and leaves before the head runs.
        shared.lock.state.store(0, ordering: .releasing)
        shared.queue(.reader).wakeHead()
      }
    }
    shared.acquireAsReadersHead(wasFollower: wasFollower)
    let handOverCount = shared.queue(.reader).handOverCount.load(ordering: .relaxed)
    #expect(handOverCount == (acquisition == .handOver ? 1 : 0))
  }

  @Test(arguments: [
    (Acquisition.firstAttempt, false), (.retry, false), (.handOver, false), (.retry, true),
    (.handOver, true),
  ])
  func aReaderThatWaitedBehindTheHeadJoinsInSpiteOfAQueuedWriter(
    acquisition: Acquisition, headWasFollower: Bool
  ) throws {
    shared.acquire(.writer)
    var follower: Holder?
    var writer: Holder?
    shared.queue(.reader).asHead {
      follower = Holder(.reader, of: shared)
      #expect(follower?.isKeptOut() == true)
      beginReadersTurn(by: acquisition, wasFollower: headWasFollower)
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

  @Test func aReaderThatJoinsDoesNotAdmitANewReaderBehindIt() throws {
    shared.acquire(.reader)
    let writer = try queued(.writer)
    var newReader: Holder?
    shared.queue(.reader).asHead {
      newReader = Holder(.reader, of: shared)
      #expect(newReader?.isKeptOut() == true)
      shared.acquireAsReadersHead(wasFollower: true)
    }
    try #require(eventually { newReader?.isInside == true || shared.isQueued(.reader) })
    try #require(newReader?.isInside == false)
    shared.release(.reader)
    shared.release(.reader)
    try writer.leave()
    try newReader?.leave()
    #expect(shared.state == 0)
  }

  /// The readers have left by the time that the follower becomes the head.
  @Test func aReaderThatWaitedBehindTheHeadDoesNotJoinAWriter() throws {
    shared.acquire(.writer)
    var follower: Holder?
    shared.queue(.reader).asHead {
      follower = Holder(.reader, of: shared)
      #expect(follower?.isKeptOut() == true)
      beginReadersTurn(by: .handOver)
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
