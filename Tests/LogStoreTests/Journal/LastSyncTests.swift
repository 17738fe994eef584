import Foundation
import TestSupport
import Testing

@testable import LogStore

/// What is durable after a journal was closed or released.
@Suite struct LastSyncTests {
  private static let hourly = Journal.SyncPolicy.every(.seconds(3_600))

  private let files = SimulatedFiles()
  private let commit = JournalEntry.commit(key: [], offset: 3)

  /// The number of entries that survive the worst power failure.
  private var durableEntryCount: Int? {
    var random = SeededGenerator()
    return files.disk.powerCuts(limit: 16, &random).map { $0.recover().entries.count }.min()
  }

  @Test(arguments: [(hourly, 1), (.never, 0)])
  func releasingSyncsOnlyUnderThePeriodicPolicy(policy: Journal.SyncPolicy, count: Int) throws {
    try Journal.open(files, .init(syncPolicy: policy)).append([commit])
    #expect(durableEntryCount == count)
    #expect(files.openFileCount == 0)
  }

  @Test(arguments: [false, true])
  func releasingDoesNotRetryAFailedSync(failsBeforeTheRelease: Bool) throws {
    var syncCount = 0
    do {
      let journal = try Journal.open(files, .init(syncPolicy: Self.hourly))
      try journal.append([commit])
      files.beforeSync = { syncCount += 1 }
      files.fault = (.sync, after: 0, code: EIO)
      if failsBeforeTheRelease { #expect(throws: JournalError.self) { try journal.makeDurable() } }
    }
    #expect(syncCount == 1)
    #expect(files.openFileCount == 0)
  }

  /// Writes continue during a sync, which does not cover them.
  @Test(arguments: [hourly, .never, .always])
  func aWriteDuringTheSyncsOfCloseIsRefused(policy: Journal.SyncPolicy) throws {
    let journal = try Journal.open(files, .init(syncPolicy: policy))
    try journal.append([commit])
    var batch = JournalBatch()
    var errors: [JournalError?] = []
    files.beforeSync = { [unowned journal, commit] in
      batch.add(commit)
      errors.append(#expect(throws: JournalError.self) { try journal.write(&batch) })
    }
    try journal.close()
    #expect(!errors.isEmpty && errors.allSatisfy { $0 == .closed })
    #expect(durableEntryCount == 1)
  }

  @Test(.waiting, arguments: [hourly, .every(.zero), .never, .always], [500, 64 << 20])
  func closingSyncsEveryAppendOfOtherThreads(policy: Journal.SyncPolicy, fileByteCountMax: Int)
    throws
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    for round in 0..<Effort.rounds(8) {
      var found = JournalCollector()
      let journal = try Journal.open(
        in: folder.path, owner: "n\(round)",
        options: .init(syncPolicy: policy, fileByteCountMax: fileByteCountMax),
        replayingInto: &found)
      let writers = DispatchGroup()
      for _ in 0..<2 {
        writers.enter()
        Thread.detachNewThread { [commit] in
          while (try? journal.append([commit])) != nil { usleep(50) }
          writers.leave()
        }
      }
      #expect(eventually { journal.writeState.withLock { $0.lastNumber > 2 } })
      try journal.close()
      writers.wait()
      #expect(journal.writeState.withLock { $0.durableNumber == $0.lastNumber })
    }
  }
}
