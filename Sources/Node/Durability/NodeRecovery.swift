import LogStore
import Platform

/// Rebuilds the logs of a node from the entries of its journal.
struct NodeRecovery: JournalVisitor, ~Copyable {
  /// The logs; swapped in before the journal is read, and out after it.
  var table = LogTable(seed: 0)
  /// The state of replication; nil if the node is alone.
  var replica: Replica?
  /// The nodes that `init` names.
  private let members: NodeMembers
  /// Whether the first entry, which lists the members, has been read.
  private(set) var hasMembers = false
  /// The last entry of the kind `unsyncedRun`.
  private(set) var unsyncedRun: [UInt8] = []
  /// Why the journal is not this node's, in words; nil if it is.
  private(set) var problem: String?

  init(members: NodeMembers) {
    self.members = members
  }

  mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
    guard hasMembers else { return refuseWithoutMembers() }
    return replica?.logs.restore(payload, at: offset, of: table.logIndex(creating: key), of: &table)
      ?? table.takeRecord(payload, of: key, at: offset)
  }

  mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool {
    guard hasMembers else { return refuseWithoutMembers() }
    guard replica != nil else { return table.takeCommit(offset, of: key) }
    _ = replica?.logs.commit(offset, of: table.logIndex(creating: key), of: &table)
    return true
  }

  mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
    guard kind == .members else {
      guard hasMembers else { return refuseWithoutMembers() }
      guard kind == .unsyncedRun else {
        return replica?.restore(kind, bytes, of: &table) ?? false
      }
      unsyncedRun = bytes.copy
      return true
    }
    guard !hasMembers, let found = NodeMembers(bytes.copy) else { return false }
    guard found == members else {
      problem = "it is of a node of \(found), and \"init\" names \(members)"
      return false
    }
    hasMembers = true
    return true
  }

  /// The first entry of a new journal; empty if the journal has one.
  var opening: JournalBatch {
    var batch = JournalBatch()
    if !hasMembers { batch.add(.members, members.bytes.bytes) }
    return batch
  }

  private mutating func refuseWithoutMembers() -> Bool {
    problem = "it was not written by this program: it does not begin with the names of nodes"
    return false
  }
}

extension JournalEntryKind {
  /// The `NodeMembers`; the first entry of a journal.
  static var members: JournalEntryKind { JournalEntryKind(16) }

  /// The name of the machine's run (from boot to shutdown) in which the node does not sync each batch.
  ///
  /// A node in a cluster must not forget what it has told its peers. A kill loses nothing that was written, but
  /// the end of the machine's run may lose unsynced data. So a node that finds the name of another run refuses
  /// to start. The last such entry counts; an empty one says that everything is durable.
  static var unsyncedRun: JournalEntryKind { JournalEntryKind(21) }
}
