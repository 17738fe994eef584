import Foundation
import MKPlatform
import TestSupport
import Testing

@testable import LogStore

/// A journal replays what was appended, on the real file system and on a simulated one.
@Suite struct JournalTests {
  private let directory: TemporaryFolder
  private let files = SimulatedFiles()
  private let commit = JournalEntry.commit(key: [], offset: 3)

  init() throws { directory = try TemporaryFolder() }

  /// Opens a journal on the real file system.
  private func open(
    _ options: Journal.Options = Journal.Options(), in path: String? = nil, owner: String = "n0",
    expecting entries: [JournalEntry]? = nil
  ) throws(JournalError) -> Journal {
    var found = JournalCollector()
    let journal = try Journal.open(
      in: path ?? directory.path, owner: owner, options: options, replayingInto: &found)
    if let entries { #expect(found.entries == entries) }
    return journal
  }

  private func error(of body: () throws -> some Any) -> JournalError? {
    #expect(throws: JournalError.self) { _ = try body() }
  }

  @Test(arguments: [Journal.SyncPolicy.always, .never, .every(.milliseconds(1))])
  func appendedEntriesSurviveARestart(policy: Journal.SyncPolicy) throws {
    var random = SeededGenerator("whatWasAppendedIsThereAfterARestart")
    var batches = RandomBatches()
    var sent: [JournalEntry] = []
    let options = Journal.Options(syncPolicy: policy, fileByteCountMax: 2_000)
    for round in 0..<6 {
      let journal = try open(options, expecting: sent)
      for _ in 0..<10 {
        let entries = batches.next(&random)
        try journal.append(entries)
        sent += entries
      }
      // Omitting `close` resembles a kill: releasing the last reference releases the lock. With a
      // periodic sync, its thread may hold that reference for a while.
      if round % 2 == 0 || policy == .every(.milliseconds(1)) { try journal.close() }
    }
    let journal = try open(options, expecting: sent)
    #expect(journal.recovery.tornTail == nil)
    #expect(journal.recovery.fileCount > 3)
    let counts = journal.recovery.counts
    #expect(counts.recordCount + counts.commitCount + counts.otherCount == sent.count)
  }

  @Test func thePeriodicSyncRepeatsAndDoesNotRetainTheJournal() throws {
    do {
      let journal = try open(Journal.Options(syncPolicy: .every(.milliseconds(1))))
      for number: UInt64 in 1...2 {
        try journal.append([commit])
        #expect(eventually { journal.writeState.withLock { $0.durableNumber == number } })
      }
    }
    #expect(eventually { (try? open()) != nil })
  }

  @Test func aJournalWithAnApplicationsEntryIsNotCalledDamaged() throws {
    let entries = [JournalEntry.other(kind: 16, bytes: [1]), commit]
    let journal = try open()
    try journal.append(entries)
    try journal.close()
    var table = LogTable(seed: 1)
    let refusal = error { try Journal.open(in: directory.path, owner: "n0", replayingInto: &table) }
    #expect(
      refusal?.description
        == "\(directory.path)/n0/0000000001.journal cannot be replayed: the visitor does not accept "
        + "an application's entry of kind 16 at byte 86")
    _ = try open(expecting: entries)
  }

  @Test func logsAreFilledFromAJournal() throws {
    let journal = try open()
    try journal.append(
      [
        .record(key: [0x6B], payload: [0x31], offset: 0),
        .record(key: [0x6B], payload: [0x32], offset: 1),
        .record(key: Array("a long key".utf8), payload: Array("\"x\"".utf8), offset: 7),
        .commit(key: [0x6B], offset: 1),
      ])
    try journal.close()
    let logs = Logs(seed: 1)
    let again = try logs.write { table in
      try Journal.open(in: directory.path, owner: "n0", replayingInto: &table)
    }
    #expect(again.recovery.counts == JournalCounts(recordCount: 3, commitCount: 1, otherCount: 0))
    var output: [UInt8] = []
    let key: [UInt8] = [0x6B]
    _ = logs.poll(key.bytes, from: 0, byteLimit: 100, into: &output)
    let longKey = Array("a long key".utf8)
    _ = logs.poll(longKey.bytes, from: 0, byteLimit: 100, into: &output)
    #expect(String(decoding: output, as: UTF8.self) == "[0,1],[1,2][7,\"x\"]")
    #expect(logs.committedOffset(of: key.bytes) == 1)
  }

  @Test func recordsOfOneKeyStoreTheKeyOnce() throws {
    let journal = try open()
    let key = [UInt8](repeating: 0x6B, count: 10_000)
    let payload: [UInt8] = [0x31]
    var batch = JournalBatch()
    for first in [0, 100] as [Int64] {
      batch.beginRecords(of: key.bytes)
      for number in first..<first + 100 { batch.addRecord(payload.bytes, at: Offset(number)) }
      batch.addCommit(Offset(first), of: RawSpan())
    }
    let byteCount = batch.byteCount
    #expect(byteCount < 3 * key.count)
    try journal.append(&batch)
    try journal.close()
    let sent = [0, 100].flatMap { first in
      (first..<first + 100).map { JournalEntry.record(key: key, payload: [0x31], offset: $0) }
        + [JournalEntry.commit(key: [], offset: first)]
    }
    let again = try open(expecting: sent)
    #expect(again.recovery.counts == JournalCounts(recordCount: 200, commitCount: 2, otherCount: 0))
  }

  @Test func anOpenJournalIsLocked() throws {
    let journal = try open()
    #expect(error { try open() } == .isHeld(lock: directory.path + "/n0/lock"))
    #expect(error { try open() }?.description.contains("this or another process holds") == true)
    // Another owner has another directory.
    _ = try open(owner: "n1")
    try journal.close()
    _ = try open()
  }

  @Test func aJournalThatWasClosedRefusesEverything() throws {
    let journal = try open()
    try journal.close()
    #expect(throws: JournalError.closed) { try journal.append([commit]) }
    #expect(throws: JournalError.closed) { try journal.makeDurable() }
    #expect(throws: JournalError.closed) { try journal.close() }
  }

  @Test func anEmptyBatchWritesNothing() throws {
    let journal = try open()
    try journal.append([])
    try journal.close()
    let report = try Journal.inspect(in: directory.path, owner: "n0")
    #expect(report.files.map(\.frameCount) == [0])
  }

  @Test func manyThreadsLoseNothing() throws {
    let options = Journal.Options(fileByteCountMax: 4_000)
    let journal = try open(options)
    DispatchQueue.concurrentPerform(iterations: 8) { thread in
      for number in 0..<40 {
        let entry = JournalEntry.other(kind: UInt8(16 + thread), bytes: [UInt8(number)])
        do { try journal.append([entry]) } catch { Issue.record(error) }
      }
    }
    try journal.close()
    var found = JournalCollector()
    _ = try Journal.open(in: directory.path, owner: "n0", replayingInto: &found)
    for thread in 0..<8 {
      let own = found.entries.filter { entry in
        if case .other(UInt8(16 + thread), _) = entry { true } else { false }
      }
      #expect(own == (0..<40).map { .other(kind: UInt8(16 + thread), bytes: [$0]) })
    }
  }

  @Test func aFrameLongerThanTheWindowIsRead() throws {
    let large = [UInt8](repeating: 0x37, count: 5 << 18)
    let entries: [JournalEntry] = [
      .record(key: [1], payload: [2], offset: 0), .record(key: [1], payload: large, offset: 1),
    ]
    let journal = try open()
    for entry in entries { try journal.append([entry]) }
    try journal.append(entries)
    try journal.close()
    _ = try open(expecting: entries + entries)
  }

  @Test func reopeningDoesNotWriteAnotherCheckpoint() throws {
    let journal = try open()
    try journal.append([commit])
    try journal.close()
    for _ in 0..<5 { try open().close() }
    let report = try Journal.inspect(in: directory.path, owner: "n0")
    #expect(report.files.map(\.frameCount) == [2])
  }

  // MARK: Failures to open

  @Test func aMissingOrInvalidDirectoryIsReported() throws {
    let path = directory.path
    try #require(FileManager.default.createFile(atPath: path + "/n0", contents: nil))
    for (parent, text) in [
      ("/missing", "/missing: No such file or directory"), ("/n0", "/n0: Not a directory"),
      ("", "/n0: Not a directory"),
    ] {
      let error = error { try open(in: path + parent) }
      #expect(error?.description == "cannot use the directory \(path)\(text)")
    }
  }

  @Test(.enabled(if: geteuid() != 0, "root may write anywhere"))
  func aReadOnlyDirectoryIsReported() throws {
    try FileManager.default.setAttributes([.posixPermissions: 0o555], ofItemAtPath: directory.path)
    let text = error { try open() }?.description
    #expect(text == "cannot create the directory \(directory.path)/n0: Permission denied")
  }

  @Test(arguments: [
    SimulatedFiles.Call.makeDirectory, .syncDirectory, .open, .lock, .names, .write, .sync,
    .rename, .size, .read,
  ])
  func aFailedCallWhileOpeningIsReportedAndLeavesNothingOpen(call: SimulatedFiles.Call) throws {
    var disk = SimulatedDisk()
    for isNew in [true, false] {
      let files = SimulatedFiles(disk)
      files.fault = (call, 0, 13)
      // Opening a new journal reads nothing, and opening an existing one renames nothing.
      if isNew ? call != .size && call != .read : call != .rename {
        #expect(error { try Journal.open(files) }?.kind == "system 13")
      }
      #expect(files.openFileCount == 0)
      let good = SimulatedFiles(disk)
      try Journal.open(good).append([commit])
      disk = good.disk
    }
  }

  // MARK: Failures to write

  @Test func aFullDiskRefusesABatchUntilThereIsRoom() throws {
    let journal = try Journal.open(files)
    var batch = JournalBatch()
    batch.add(.record(key: [1], payload: [UInt8](repeating: 7, count: 300), offset: 0))
    files.capacity = 200
    for _ in 0..<3 {
      let error = error { try journal.append(&batch) }
      #expect(error?.kind == "noRoom" && error?.isDefinite == true)
      #expect(batch.entryCount == 1)
    }
    files.capacity = .max
    try journal.append(&batch)
    #expect(batch.isEmpty == true)
    try journal.close()
    let found = files.disk.recover()
    #expect(found.error == nil && found.entries.count == 1)
  }

  /// The missing bytes of a batch may be zeros, and a power failure leaves zeros where a file was
  /// extended but not written.
  @Test(arguments: 1...11)
  func aRefusedBatchIsNotCompletedByAPowerCut(missingByteCount: Int) throws {
    let journal = try Journal.open(files, Journal.Options(syncPolicy: .never))
    let persisted = [JournalEntry.commit(key: [0x6B], offset: 1)]
    try journal.append(persisted)
    try journal.makeDurable()

    // It ends in seven zeros of the offset and four of the length of its key.
    var refused = JournalBatch()
    refused.add(.record(key: [], payload: [], offset: 0x7F))
    let frameByteCount = FrameHeader.byteCount + refused.byteCount
    let used = files.disk.files.reduce(0) { $0 + $1.cached.count }
    files.capacity = used + frameByteCount - missingByteCount
    let error = error { try journal.write(&refused) }
    #expect(error?.kind == "noRoom")

    files.capacity = .max
    let later = [JournalEntry.other(kind: 16, bytes: [UInt8](repeating: 7, count: 100))]
    try journal.append(later)
    var random = SeededGenerator(seed: 1)
    let disks = files.disk.powerCuts(limit: 10_000, &random)
    for disk in disks {
      let found = disk.recover()
      #expect(found.error == nil)
      #expect(found.entries == persisted || found.entries == persisted + later)
    }
    #expect(disks.count > 1)
  }

  @Test func aFailedSyncIsNotRetried() throws {
    let journal = try Journal.open(files)
    files.fault = (.sync, 0, 5)
    let before = files.syncCount
    #expect(error { try journal.append([commit]) }?.isDefinite == false)
    for _ in 0..<3 {
      // Later batches are not written at all, so their failure is definite.
      #expect(error { try journal.append([commit]) }?.isDefinite == true)
      #expect(error { try journal.makeDurable() }?.isDefinite == false)
    }
    #expect(throws: JournalError.self) { try journal.close() }
    #expect(files.syncCount == before)
    #expect(files.openFileCount == 0)
  }

  @Test(arguments: [SimulatedFiles.Call.write, .truncate])
  func anIOErrorStopsAllWriting(call: SimulatedFiles.Call) throws {
    let journal = try Journal.open(files)
    files.capacity = call == .truncate ? 0 : .max
    files.fault = (call, 0, 5)
    for _ in 0..<2 {
      #expect(error { try journal.append([commit]) }?.kind == "notWritten")
      files.capacity = .max
    }
  }

  @Test(arguments: [SimulatedFiles.Call.open, .write, .sync, .rename, .syncDirectory], [5, 28])
  func aFailureToStartAFileLosesNothing(call: SimulatedFiles.Call, code: Int32) throws {
    let options = Journal.Options(fileByteCountMax: 100)
    let journal = try Journal.open(files, options)
    var sent: [JournalEntry] = []
    for number in 0..<6 {
      if number == 3 {
        // The sync of the full file succeeds, that of the new one fails.
        files.fault = (call, call == .sync ? 1 : 0, code)
      }
      let entry = JournalEntry.other(kind: 16, bytes: [UInt8](repeating: UInt8(number), count: 80))
      do throws(JournalError) {
        try journal.append([entry])
        sent.append(entry)
      } catch {
        #expect(error.isDefinite)
      }
    }
    #expect(sent.count >= 3)
    try? journal.close()
    #expect(files.openFileCount == 0)
    let found = files.disk.recover()
    #expect(found.error == nil && found.entries == sent)
  }

  @Test func aFullDiskCanStillBeRead() throws {
    let journal = try Journal.open(files)
    try journal.append([commit])
    let full = SimulatedFiles(files.disk)
    full.capacity = 0
    var found = JournalCollector()
    let again = try found.open(full)
    try again.close()
    #expect(found.entries == [commit])
  }

  @Test func anInvalidEntryTraps() async {
    await #expect(processExitsWith: .failure) { _ = JournalEntryKind(15) }
    await #expect(processExitsWith: .failure) {
      var batch = JournalBatch()
      batch.add(.record, RawSpan())
    }
    await #expect(processExitsWith: .failure) {
      var batch = JournalBatch()
      batch.addRecord(RawSpan(), toWord: 0, byteCount: 9, at: 0)
    }
    await #expect(processExitsWith: .failure) {
      var batch = JournalBatch()
      batch.beginRecords(of: RawSpan())
      batch.addCommit(0, of: RawSpan())
      batch.addRecord(RawSpan(), at: 0)
    }
  }
}

extension JournalError {
  /// The case without its path.
  fileprivate var kind: String {
    switch self {
    case .system(let failure): "system \(failure.code)"
    case .noRoom: "noRoom"
    case .notWritten: "notWritten"
    default: description
    }
  }
}
