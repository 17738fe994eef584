import Foundation
import MKPlatform
import TestSupport
import Testing

@testable import LogStore

/// A journal detects that other programs have removed or changed its files, and leaves their files alone.
@Suite struct JournalLossTests {
  private let directory: TemporaryFolder
  private let commit = JournalEntry.commit(key: [], offset: 3)
  private var path: String { directory.path + "/n0" }
  private var names: [String] { get throws { try Paths.names(in: path).sorted() } }

  init() throws { directory = try TemporaryFolder() }

  /// Opens a journal in which each batch starts a new file, and appends batches to it.
  private func open(
    appending count: Int = 0, _ options: Journal.Options = .init(fileByteCountMax: 50)
  ) throws -> Journal {
    var found = JournalCollector()
    let journal = try Journal.open(
      in: directory.path, owner: "n0", options: options, replayingInto: &found)
    for _ in 0..<count { try journal.append([commit]) }
    return journal
  }

  private func run(_ command: String) throws {
    let shell = try Process.run(
      URL(filePath: "/bin/sh"), arguments: ["-c", "cd '\(directory.path)' && \(command)"])
    shell.waitUntilExit()
    try #require(shell.terminationStatus == 0)
  }

  private static let changes = [
    "rm -r n0", "mv n0 moved", "mv n0 old && cp -R old n0", "rm n0/*.journal",
    ": > n0/0000000001.journal", "rm -r n0 && touch n0",
  ]

  @Test(arguments: changes, [Journal.SyncPolicy.always, .never])
  func nothingIsWrittenAfterTheLastFileWasChanged(change: String, policy: Journal.SyncPolicy) throws
  {
    let journal = try open(appending: 1, .init(syncPolicy: policy))
    try run(change)
    let failure = FileFailure(changed: path + "/0000000001.journal")
    #expect(throws: JournalError.notWritten(failure)) { try journal.append([commit]) }
  }

  @Test(arguments: changes)
  func closingReportsThatTheLastFileWasChanged(change: String) throws {
    let journal = try open(.init())
    try run(change)
    let failure = FileFailure(changed: path + "/0000000001.journal")
    #expect(throws: JournalError.notDurable(failure)) { try journal.close() }
  }

  @Test func aMissingEarlierFileIsDetectedWhenTheNextOneIsStarted() throws {
    let journal = try open(appending: 2)
    try run("rm n0/0000000001.journal")
    let failure = FileFailure(changed: path + "/0000000001.journal")
    #expect(throws: JournalError.notWritten(failure)) { try journal.append([commit]) }
  }

  @Test(arguments: 1...3)
  func missingNewestFilesAreRefusedUntilTheRecordedEndIsRemoved(first: Int) throws {
    try open(appending: 3).close()
    for number in first...3 { try run("rm n0/000000000\(number).journal") }
    let refusal = JournalError.damaged(
      file: path + "/000000000\(first).journal", position: 0,
      reason: "the file is missing; restore it, or move \(path)/newest-* aside to continue "
        + "without its records")
    #expect(try Journal.inspect(in: directory.path, owner: "n0").refusal == refusal)
    #expect(throws: refusal) { try open() }
    try run("mv n0/newest-* .")
    #expect(try open().recovery.counts.commitCount == first - 1)
  }

  @Test(arguments: [
    "rm n0/newest-*", "touch n0/newest-0000000001", "mv n0/newest-* n0/newest-0000000001",
  ])
  func openingRecordsTheNewestFile(change: String) throws {
    try open(appending: 2).close()
    try run(change)
    try open().close()
    #expect(
      try names == ["0000000001.journal", "0000000002.journal", "lock", "newest-0000000002-139"])
  }

  @Test func aTruncatedClosedJournalIsRefusedUntilTheRecordedEndIsRemoved() throws {
    try open(appending: 2, .init()).close()
    try run("head -c 99 n0/0000000001.journal > short && mv short n0/0000000001.journal")
    let refusal = JournalError.damaged(
      file: path + "/0000000001.journal", position: 99,
      reason:
        "the file ends there, although newest-0000000001-192 shows that 192 bytes were durable"
    )
    #expect(try Journal.inspect(in: directory.path, owner: "n0").refusal == refusal)
    #expect(throws: refusal) { try open() }
    try run("mv n0/newest-* .")
    #expect(try open().recovery.counts.commitCount == 1)
  }

  /// An earlier release keeps the existing `newest-` file, appends, and records only the number of
  /// its last file.
  @Test(arguments: [1, 3])
  func aJournalThatAnEarlierReleaseHasContinuedOpens(fileCount: Int) throws {
    try open(appending: 1, .init()).close()
    try run("cp n0/newest-* .")
    try open(appending: 2, .init(fileByteCountMax: fileCount == 1 ? 1_000 : 50)).close()
    try run("rm n0/newest-* && mv newest-* n0 && touch n0/newest-000000000\(fileCount)")
    #expect(try open().recovery.counts.commitCount == 3)
    #expect(try names.count { $0.hasPrefix("newest-") } == 1)
  }

  @Test func openingRemovesOnlyItsOwnUnfinishedFiles() throws {
    try open().close()
    try run("touch n0/notes.new n0/newest-notes n0/0000000002.journal.new")
    try open().close()
    #expect(
      try names == [
        "0000000001.journal", "lock", "newest-0000000001-46", "newest-notes", "notes.new",
      ])
  }

  /// After a failed write, `close` has nothing to sync itself and goes straight to closing the files.
  @Test func closingWaitsForASyncOfAnotherThread() throws {
    let files = SimulatedFiles()
    let journal = try Journal.open(files, .init(syncPolicy: .never))
    try journal.append([commit])
    let closed = DispatchGroup()
    files.beforeSync = { [unowned journal, unowned files] in
      files.fault = (.write, after: 0, code: EIO)
      try? journal.append([commit])
      closed.enter()
      Thread.detachNewThread { [journal] in
        try? journal.close()
        closed.leave()
      }
      #expect(closed.wait(timeout: .now() + 0.1) == .timedOut)
    }
    try journal.makeDurable()
    closed.wait()
    #expect(files.openFileCount == 0)
  }
}
