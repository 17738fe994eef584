import Foundation
import MKLibc
import Synchronization
import TestSupport
import Testing

@testable import LogStore

/// Three promises hold under any interleaving of appends, closes and failures.
///
/// 1. Under `SyncPolicy.always`, an append that succeeds is durable.
/// 2. A batch with a definite error is never replayed.
/// 3. A `close` that succeeds has recorded the end of the journal.
@Suite(.waiting) struct ConcurrentOutcomeTests {
  private let commit = JournalEntry.commit(key: [], offset: 3)

  @Test(arguments: [false, true])
  func anAppendDuringARollbackFailsOnlyIfItsWritebackDoes(writebackFails: Bool) throws {
    let files = SharedFiles()
    let journal = try Journal.open(files)
    let isFirstSync = Atomic(true)
    files.pause = { [unowned files, unowned journal, commit] call in
      guard call == .sync, isFirstSync.exchange(false, ordering: .relaxed) else { return }
      files.withLock { $0.capacity = 0 }
      #expect(error { try journal.append([commit]) }?.isDefinite == true)
    }
    if writebackFails { files.withLock { $0.fault = (.sync, after: 0, code: EIO) } }
    #expect(error { try journal.append([commit]) }?.isDefinite == (writebackFails ? false : nil))
  }

  @Test func aWrittenBatchHasNoDefiniteErrorAfterAFailedSyncAndAClose() throws {
    let files = SimulatedFiles()
    let journal = try Journal.open(files)
    var batch = JournalBatch()
    batch.add(commit)
    let number = try journal.write(&batch)
    files.fault = (.sync, after: 0, code: EIO)
    #expect(error { try journal.close() }?.isDefinite == false)

    #expect(files.disk.recover().entries == [commit])
    #expect(error { try journal.makeDurable(through: number) }?.isDefinite == false)
    #expect(error { try journal.makeDurable() }?.isDefinite == false)
    #expect(error { try journal.append([commit]) } == .closed)
    #expect(error { try journal.close() } == .closed)
  }

  /// The second call begins during the first one's sync.
  ///
  /// Each later pause lets it get as far as it can.
  @Test(arguments: [false, true])
  func aSecondCloseWaitsForTheFirstAndThrowsClosed(checkpointFails: Bool) throws {
    let files = SharedFiles()
    let journal = try Journal.open(files, .init(syncPolicy: .never))
    try journal.append([commit])
    if checkpointFails { files.withLock { $0.fault = (.sync, after: 1, code: EIO) } }
    let isFirstCloseRunning = Atomic(false)
    files.pause = { _ in
      isFirstCloseRunning.store(true, ordering: .relaxed)
      usleep(30_000)
    }
    let results = onThreads(2) { thread in
      if thread == 1 { _ = eventually { isFirstCloseRunning.load(ordering: .relaxed) } }
      return (error: error { try journal.close() }, openCount: files.withLock { $0.openFileCount })
    }
    #expect((results[0].error != nil) == checkpointFails)
    #expect(results[1].error == .closed && results[1].openCount == 0)
    #expect(try files.withLock { $0.disk }.hasRecordedItsEnd == !checkpointFails)
  }

  /// The seed determines the batches, the faults and the pauses, but not the order of the threads.
  @Test func thePromisesHoldWithSeveralWritersAndClosers() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(400) {
      let files = SharedFiles()
      let policy = random.pick([Journal.SyncPolicy.always, .always, .never, .every(.zero)])
      let journal = try Journal.open(
        files, .init(syncPolicy: policy, fileByteCountMax: random.pick([2_000, 64 << 20])))
      injectFaults(into: files, seed: random.next())
      let entries = (0..<4).map { (thread: UInt8) in
        (0..<UInt8.random(in: 2...6, using: &random)).map { index in
          let bytes = [UInt8](repeating: index, count: .random(in: 1...1_200, using: &random))
          return JournalEntry.other(kind: 16 + thread, bytes: bytes)
        }
      }

      let results = onThreads(entries.count) { thread in
        let appends = entries[thread].map { entry in (entry, error { try journal.append([entry]) })
        }
        return (appends: appends, closeError: error { try journal.close() })
      }

      let appends = results.flatMap(\.appends)
      let acknowledged = Set(appends.filter { $1 == nil }.map(\.0))
      let refused = Set(appends.filter { $1?.isDefinite == true }.map(\.0))
      let isClosedCleanly = results.contains { $0.closeError == nil }
      let afterKill = files.withLock { $0.disk }
      for disk in [afterKill] + afterKill.powerCuts(limit: 3, &random) {
        let found = disk.recover()
        try #require(found.error == nil)
        if policy == .always || isClosedCleanly {
          try #require(acknowledged.subtracting(found.entries).count == 0)
        }
        try #require(refused.intersection(found.entries).count == 0)
        if isClosedCleanly { try #require(try disk.hasRecordedItsEnd) }
      }
      try #require(results.count { $0.closeError != .closed } == 1)
    }
  }

  /// Makes writes and syncs slow, and some of them fail.
  ///
  /// A write may fail after a part of its frame.
  private func injectFaults(into files: SharedFiles, seed: UInt64) {
    let generator = PlainMutex(SeededGenerator(seed: seed))
    files.withLock { $0.pieceByteCount = 700 }
    files.pause = { [unowned files] _ in
      let (choice, microseconds) = generator.withLock { ($0.next() % 64, $0.pick([0, 50, 500])) }
      files.withLock { files in
        switch choice {
        case 0: files.fault = (.write, after: 0, code: EIO)
        case 1: files.fault = (.truncate, after: 0, code: EIO)
        case 2..<5: files.fault = (.sync, after: 0, code: EIO)
        case 5..<20: files.fault = (.write, after: 0, code: ENOSPC)
        default: break
        }
      }
      usleep(UInt32(microseconds))
    }
  }

  /// The error that a call throws; nil if it succeeds.
  private func error(of call: () throws -> Void) -> JournalError? {
    do { try call() } catch { return error as? JournalError }
    return nil
  }

  /// Runs `body` on several threads at once, and returns the result of each.
  private func onThreads<Result: Sendable>(
    _ count: Int, _ body: @escaping @Sendable (Int) -> Result
  ) -> [Result] {
    let results = PlainMutex<[Int: Result]>([:])
    let threads = DispatchGroup()
    for thread in 0..<count {
      threads.enter()
      Thread.detachNewThread {
        let result = body(thread)
        results.withLock { $0[thread] = result }
        threads.leave()
      }
    }
    threads.wait()
    return results.withLock { results in (0..<count).compactMap { results[$0] } }
  }
}

extension SimulatedDisk {
  /// Whether the recorded end of the journal is the end of its last file.
  fileprivate var hasRecordedItsEnd: Bool {
    get throws {
      let files = SimulatedFiles(self)
      let directory = JournalDirectory(in: "data", of: Array("n".utf8))
      let names = JournalNames(try files.names(in: directory.path))
      let number = try #require(names.numbers.last)
      let byteCount = try files.byteCount(of: files.open(directory.filePath(number), .reading))
      return names.recordedEnds.last == DurableEnd(fileNumber: number, byteCount: byteCount)
    }
  }
}
