import Foundation
import LogStore
import TestSupport
import Testing

@testable import Node
@testable import Platform

/// A node of several whose machine lost its power may have forgotten what the others know of it, and does
/// not go on; unless it had synced everything.
///
/// Method: the real binary, ended in each way; another run of the machine is put in by writing its name
/// into the journal.
@Suite(.waiting) struct UnsyncedRunTests {
  private static let initLine = ServerTests.initLine.replacingOccurrences(
    of: #"["n0"]"#, with: #"["n0","n1"]"#)

  /// Takes everything, and remembers the last run.
  private struct RunVisitor: JournalVisitor {
    var runs: [String] = []

    mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
      true
    }
    mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool { true }
    mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
      if kind == .unsyncedRun { runs.append(String(decoding: bytes.copy, as: UTF8.self)) }
      return true
    }
  }

  /// Starts a node of two, has it keep a record, and ends it.
  private func run(_ directory: String, sync: String, killing: Bool) throws {
    let node = try NodeProcess(["--quiet", "--data-dir", directory, "--sync", sync])
    try node.write(Self.initLine + "\n")
    #expect(try node.readLine().contains(#""type":"init_ok""#))
    try node.write(ServerTests.send("1", number: 1))
    while try !node.readLine().contains(#""type":"send_ok""#) {}
    if killing { node.send(SIGKILL) } else { node.closeInput() }
    #expect(try node.waitForExit() == (killing ? 128 + SIGKILL : 0))
  }

  /// The runs that a journal names, after another one has been noted where it is given.
  private func runs(_ directory: String, noting run: String? = nil) throws -> [String] {
    var visitor = RunVisitor()
    let journal = try Journal.open(in: directory, owner: "n0", replayingInto: &visitor)
    if let run {
      var batch = JournalBatch()
      batch.add(.unsyncedRun, Array(run.utf8).bytes)
      try journal.append(&batch)
    }
    try journal.close()
    return visitor.runs
  }

  private func problem(_ directory: String, sync: String) throws -> String {
    let node = try NodeProcess(["--data-dir", directory, "--sync", sync])
    try node.write(Self.initLine + "\n")
    #expect(try node.readToEnd().isEmpty)
    #expect(try node.waitForExit() == 1)
    return try node.readErrors()
  }

  @Test(arguments: ["never", "0.01"])
  func aNodeWithoutSyncsGoesOnInTheSameRunAlone(sync: String) throws {
    let directory = try TemporaryFolder()
    let current = String(decoding: System.machineRunName, as: UTF8.self)
    try #require(!current.isEmpty)
    for _ in 0..<2 { try run(directory.path, sync: sync, killing: true) }
    #expect(try runs(directory.path) == [current])
    _ = try runs(directory.path, noting: "another run")
    for sync in [sync, "always"] {
      #expect(
        try problem(directory.path, sync: sync).contains(
          "cannot be used: n0 was not ended before its machine was switched off or lost its power"))
    }
    #expect(try runs(directory.path) == [current, "another run"])
  }

  @Test func aNodeThatWasEndedGoesOnInAnyRun() throws {
    let directory = try TemporaryFolder()
    try run(directory.path, sync: "never", killing: false)
    #expect(try runs(directory.path).last == "")
    try run(directory.path, sync: "never", killing: false)
    #expect(try runs(directory.path).count == 4)
  }

  @Test func aNodeThatSyncsEachBatchNotesNoRun() throws {
    let directory = try TemporaryFolder()
    for killing in [true, false, true] {
      try run(directory.path, sync: "always", killing: killing)
    }
    #expect(try runs(directory.path) == [])
    // What was left unsynced by an earlier life is durable when the journal has been opened.
    try run(directory.path, sync: "never", killing: true)
    try run(directory.path, sync: "always", killing: true)
    #expect(try runs(directory.path).last == "")
  }
}
