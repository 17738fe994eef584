import Foundation
import LogStore
import TestSupport
import Testing

@testable import MKNode
@testable import MKPlatform

/// After a power failure, a cluster node may have lost data that its peers rely on.
///
/// It keeps its journal and starts a recovery, unless it had synced everything.
///
/// Method: the real binary is stopped in each way. A reboot is simulated by writing another boot ID
/// into the journal.
@Suite(.waiting) struct UnsyncedBootTests {
  private let directory: TemporaryFolder

  init() throws { directory = try TemporaryFolder() }

  /// Accepts all entries and collects the boot IDs.
  private struct BootIDVisitor: JournalVisitor {
    var bootIDs: [String] = []

    mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
      true
    }
    mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool { true }
    mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
      if kind == .unsyncedBoot { bootIDs.append(bytes.copy.text) }
      return true
    }
  }

  /// Starts one node of two, has it persist a record, and stops it.
  private func run(sync: String, killing: Bool) throws {
    let node = try NodeProcess(["--quiet", "--data-dir", directory.path, "--sync", sync])
    try node.initialized(peers: ["n1"]).write(Turn.send("1", at: 0).requestLine())
    while try !node.readLine().contains(#""type":"send_ok""#) {}
    if killing { try node.crash() } else { try node.end() }
  }

  /// Returns the boot IDs in the journal, and then appends `bootID` if it is given.
  private func bootIDs(appending bootID: String? = nil) throws -> [String] {
    var visitor = BootIDVisitor()
    let journal = try Journal.open(in: directory.path, owner: "n0", replayingInto: &visitor)
    if let bootID {
      var batch = JournalBatch()
      batch.add(.unsyncedBoot, Array(bootID.utf8).bytes)
      try journal.append(&batch)
    }
    try journal.close()
    return visitor.bootIDs
  }

  @Test(arguments: ["never", "0.01"])
  func aNodeWithUnsyncedEntriesRecoversInAnotherBoot(sync: String) throws {
    let current = System.bootID.text
    try #require(!current.isEmpty)
    for _ in 0..<2 { try run(sync: sync, killing: true) }
    #expect(try bootIDs() == [current])
    _ = try bootIDs(appending: "another boot")
    // The recovery continues after a clean exit.
    for (sync, reason) in [(sync, "the machine was restarted"), ("always", "has not finished")] {
      let node = try NodeProcess(["--data-dir", directory.path, "--sync", sync])
      try node.initialized(peers: ["n1"]).write(Turn.send("1", at: 0).requestLine())
      var reply = ""
      while !reply.contains(#""dest":"c1""#) { reply = try node.readLine() }
      #expect(reply.contains("is fetching its records from the other nodes"))
      node.closeInput()
      _ = try node.readLines()
      let errors = try node.end()
      #expect(errors.contains("n0 recovered 2 records") && errors.contains(reason))
    }
    #expect(try bootIDs() == [current, "another boot", current, ""])
  }

  @Test func aNodeThatShutDownCleanlyRestartsInAnyBoot() throws {
    try run(sync: "never", killing: false)
    #expect(try bootIDs().last == "")
    try run(sync: "never", killing: false)
    #expect(try bootIDs().count == 4)
  }

  @Test func aNodeThatSyncsEachBatchRecordsNoBootID() throws {
    for killing in [true, false, true] {
      try run(sync: "always", killing: killing)
    }
    #expect(try bootIDs() == [])
    // Opening the journal syncs whatever an earlier process left unsynced.
    try run(sync: "never", killing: true)
    try run(sync: "always", killing: true)
    #expect(try bootIDs().last == "")
  }

  /// Opens the journal of one node of two, as at `init`, and returns the node's state.
  private func start(bootID: String, sync: Journal.SyncPolicy = .never) throws -> Membership? {
    let names = [Array("n0".utf8), Array("n1".utf8)]
    var recovery = NodeRecovery(members: NodeMembers(names))
    recovery.replica = Replica(names: names, own: 0, incarnation: 1, options: ReplicationOptions())
    let journal = try Journal.open(in: directory.path, owner: "n0", replayingInto: &recovery)
    var opening = recovery.finish(syncPolicy: sync, bootID: Array(bootID.utf8))
    try journal.append(&opening)
    try journal.close()
    return recovery.replica?.membership
  }

  @Test(arguments: [("", ""), ("", "a boot"), ("a boot", "")])
  func anUnknownBootCountsAsAnotherBoot(first: String, second: String) throws {
    #expect(try start(bootID: first) == .joining)
    #expect(try start(bootID: second) == .recovering)
  }

  @Test func withoutABootIDANodeThatHasSyncedEverythingNeedsNoRecovery() throws {
    for _ in 0..<2 { #expect(try start(bootID: "", sync: .always) == .joining) }
    try run(sync: "never", killing: false)
    #expect(try start(bootID: "") == .joining)
  }
}
