import Foundation
import LogStore
import TestSupport
import Testing

@testable import Node
@testable import Platform

/// A node in a cluster whose machine lost its power may have forgotten what the others know of it, and does
/// not go on; unless it had synced everything.
///
/// Method: the real binary, ended in each way; another run of the machine is put in by writing its name
/// into the journal.
@Suite(.waiting) struct UnsyncedBootTests {
  private let directory: TemporaryFolder

  init() throws { directory = try TemporaryFolder() }

  /// Takes everything, and remembers the last run.
  private struct RunVisitor: JournalVisitor {
    var runs: [String] = []

    mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
      true
    }
    mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool { true }
    mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
      if kind == .unsyncedBoot { runs.append(bytes.copy.text) }
      return true
    }
  }

  /// Starts a node of two, has it keep a record, and ends it.
  private func run(sync: String, killing: Bool) throws {
    let node = try NodeProcess(["--quiet", "--data-dir", directory.path, "--sync", sync])
    try node.initialized(peers: ["n1"]).write(Turn.send("1", at: 0).requestLine())
    while try !node.readLine().contains(#""type":"send_ok""#) {}
    if killing { try node.crash() } else { try node.end() }
  }

  /// The runs that a journal names, after another one has been noted where it is given.
  private func runs(noting run: String? = nil) throws -> [String] {
    var visitor = RunVisitor()
    let journal = try Journal.open(in: directory.path, owner: "n0", replayingInto: &visitor)
    if let run {
      var batch = JournalBatch()
      batch.add(.unsyncedBoot, Array(run.utf8).bytes)
      try journal.append(&batch)
    }
    try journal.close()
    return visitor.runs
  }

  @Test(arguments: ["never", "0.01"])
  func aNodeWithoutSyncsGoesOnInTheSameRunAlone(sync: String) throws {
    let current = System.bootID.text
    try #require(!current.isEmpty)
    for _ in 0..<2 { try run(sync: sync, killing: true) }
    #expect(try runs() == [current])
    _ = try runs(noting: "another run")
    for sync in [sync, "always"] {
      let node = try NodeProcess(["--data-dir", directory.path, "--sync", sync])
      #expect(
        try node.failureAtInit(peers: ["n1"]).contains(
          "cannot be used: the machine was restarted while n0 had unsynced entries"))
    }
    #expect(try runs() == [current, "another run"])
  }

  @Test func aNodeThatWasEndedGoesOnInAnyRun() throws {
    try run(sync: "never", killing: false)
    #expect(try runs().last == "")
    try run(sync: "never", killing: false)
    #expect(try runs().count == 4)
  }

  @Test func aNodeThatSyncsEachBatchNotesNoRun() throws {
    for killing in [true, false, true] {
      try run(sync: "always", killing: killing)
    }
    #expect(try runs() == [])
    // What was left unsynced by an earlier life is durable when the journal has been opened.
    try run(sync: "never", killing: true)
    try run(sync: "always", killing: true)
    #expect(try runs().last == "")
  }
}
