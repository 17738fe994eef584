import LogStore
import MKPlatform
import TestSupport
import Testing

/// A table that has records before the replay is not mistaken for damage to the journal.
@Suite struct ReusedTableTests {
  private let folder: TemporaryFolder
  private let key = Array("k1".utf8)
  private let payload = Array("17".utf8)

  init() throws { folder = try TemporaryFolder() }

  /// Writes a journal with a record at each of these offsets.
  private func write(offsets: [Offset]) throws {
    var table = LogTable()
    let journal = try Journal.open(in: folder.path, owner: "n0", replayingInto: &table)
    var batch = JournalBatch()
    for offset in offsets { batch.addRecord(payload.bytes, to: key.bytes, at: offset) }
    try journal.append(&batch)
    try journal.close()
  }

  private func replay(into logs: Logs, onlyInspecting: Bool) -> JournalError? {
    logs.write { table in
      do throws(JournalError) {
        if onlyInspecting {
          return try Journal.inspect(in: folder.path, owner: "n0", handingTo: &table).refusal
        }
        try Journal.open(in: folder.path, owner: "n0", replayingInto: &table).close()
        return nil
      } catch {
        return error
      }
    }
  }

  @Test(arguments: [false, true])
  func aSecondReplayIntoOneTableNamesTheTable(onlyInspecting: Bool) throws {
    try write(offsets: [0, 1])
    let logs = Logs()
    #expect(replay(into: logs, onlyInspecting: onlyInspecting) == nil)
    let error = try #require(replay(into: logs, onlyInspecting: onlyInspecting))
    if case .damaged = error {} else { Issue.record("the case has changed: \(error)") }
    #expect("\(error)".contains("the table was not empty") && !"\(error)".contains("damaged"))
    #expect(replay(into: Logs(), onlyInspecting: onlyInspecting) == nil)
  }

  @Test func aTableWithOtherKeysAcceptsTheJournal() throws {
    try write(offsets: [0, 1])
    let logs = Logs()
    _ = logs.append(payload.bytes, to: payload.bytes)
    #expect(replay(into: logs, onlyInspecting: false) == nil)
    #expect(logs.statistics.recordCount == 3)
  }

  @Test(arguments: [false, true])
  func aJournalThatContradictsItselfIsStillDamaged(onlyInspecting: Bool) throws {
    try write(offsets: [1, 0])
    let error = try #require(replay(into: Logs(), onlyInspecting: onlyInspecting))
    #expect("\(error)".contains("is damaged") && "\(error)".contains("contradicts"))
  }
}
