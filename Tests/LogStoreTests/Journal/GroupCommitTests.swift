import MKLibc
import MKPlatform
import Synchronization
import TestSupport
import Testing

@testable import LogStore

/// Threads that wait during a sync share the next one, and get the journal's sync lock in turn.
///
/// The tests of the order make several rounds, because an unfair lock can give the right order by chance.
@Suite(.waiting) struct GroupCommitTests {
  private let commit = JournalEntry.commit(key: [], offset: 3)

  @Test func appendsThatArriveDuringASyncShareTheNextOne() throws {
    let files = SharedFiles()
    let journal = try Journal.open(files)
    let threads = (0..<8).map { _ in ObservedThread() }
    let syncCount = Atomic(0)
    files.pause = { [unowned journal] call in
      guard call == .sync, syncCount.add(1, ordering: .relaxed).oldValue == 0 else { return }
      for thread in threads {
        thread.start { #expect(throws: Never.self) { try journal.append([commit]) } }
      }
      #expect(eventually { journal.writeState.withLock { $0.lastNumber } == 9 })
    }
    try journal.append([commit])
    for thread in threads { thread.join() }
    #expect(syncCount.load(ordering: .relaxed) == 2)
    #expect(journal.writeState.withLock { $0.durableNumber } == 9)
  }

  @Test(.needsPriorityInheritance)
  func sleepingThreadsGetAFairMutexBeforeAHolderThatAsksAgain() throws {
    for _ in 0..<20 {
      let mutex = FairMutex()
      let threads = (0..<4).map { _ in ObservedThread() }
      let servedCount = Atomic(0)
      mutex.withLock {
        for thread in threads {
          thread.start { mutex.withLock { _ = servedCount.add(1, ordering: .relaxed) } }
          #expect(thread.eventuallySleeps())
        }
        #expect(servedCount.load(ordering: .relaxed) == 0)
      }
      let countBeforeHolder = mutex.withLock { servedCount.load(ordering: .relaxed) }
      for thread in threads { thread.join() }
      try #require(countBeforeHolder == threads.count)
    }
  }

  /// Both threads want the second frame, so the one that gets the lock first syncs it.
  @Test(.needsPriorityInheritance)
  func aThreadThatHasJustSyncedDoesNotOvertakeAWaitingOne() throws {
    for _ in 0..<20 {
      let files = SharedFiles()
      let journal = try Journal.open(files, .init(syncPolicy: .never))
      let waiter = ObservedThread()
      let testThread = SystemThread.current
      let ownSyncCount = Atomic(0)
      files.pause = { [unowned journal] call in
        guard call == .sync, SystemThread.current == testThread,
          ownSyncCount.add(1, ordering: .relaxed).oldValue == 0
        else { return }
        #expect(throws: Never.self) { try journal.append([commit]) }
        waiter.start { try? journal.makeDurable(through: 2) }
        #expect(waiter.eventuallySleeps())
      }
      try journal.append([commit])
      try journal.makeDurable(through: 1)
      try journal.makeDurable(through: 2)
      waiter.join()
      try #require(ownSyncCount.load(ordering: .relaxed) == 1)
    }
  }
}

extension Trait where Self == ConditionTrait {
  /// This asks the system and not `FairMutex`, so that a bug in that type cannot skip its tests.
  fileprivate static var needsPriorityInheritance: Self {
    .enabled("the system refuses a mutex with priority inheritance") {
      var attributes = pthread_mutexattr_t()
      var mutex = pthread_mutex_t()
      pthread_mutexattr_init(&attributes)
      defer { pthread_mutexattr_destroy(&attributes) }
      return pthread_mutexattr_setprotocol(&attributes, Int32(PTHREAD_PRIO_INHERIT)) == 0
        && pthread_mutex_init(&mutex, &attributes) == 0 && pthread_mutex_destroy(&mutex) == 0
    }
  }
}
