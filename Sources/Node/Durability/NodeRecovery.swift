import LogStore
import MKPlatform

/// Rebuilds the logs of a node from the entries of its journal.
struct NodeRecovery: JournalVisitor, ~Copyable {
  /// The logs; swapped in before the journal is read, and out after it.
  var table: LogTable = LogTable(seed: 0)
  /// The replication state; nil on a single node.
  var replica: Replica?
  /// The nodes that `init` names.
  private let members: NodeMembers
  /// Whether the first entry, which lists the members, has been read.
  private(set) var hasMembers: Bool = false
  /// The last entry of the kind `unsyncedBoot`.
  private var unsyncedBoot: [UInt8] = []
  /// Why an intact journal cannot be used; nil if it can.
  private(set) var problem: String?

  /// Recorded in place of a boot ID that cannot be read; no later start takes it for its own.
  private static var unknownBootID: [UInt8] { Array("unknown".utf8) }

  init(members: NodeMembers) {
    self.members = members
  }

  mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
    // A large record must be checked before it is allocated; it never fits into memory that is in use.
    guard requireMembers(), payload.byteCount < 1 << 20 || requireRoom(for: payload.byteCount)
    else {
      return false
    }
    let isConsistent: Bool =
      replica?.replay(payload, at: offset, of: key, of: &table)
      ?? table.takeRecord(payload, of: key, at: offset)
    return isConsistent && requireRoom()
  }

  mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool {
    guard requireMembers() else { return false }
    let log: LogIndex = table.logIndex(creating: key)
    if replica?.state.commit(offset, of: log, of: &table) == nil { table.commit(offset, of: log) }
    return requireRoom()
  }

  mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
    guard kind == .members else {
      guard requireMembers() else { return false }
      guard kind == .unsyncedBoot else {
        return replica?.replay(kind, bytes, of: &table) == true && requireRoom()
      }
      unsyncedBoot = bytes.copy
      return true
    }
    guard !hasMembers, let found = NodeMembers(bytes.copy) else { return false }
    guard found == members else {
      problem = "it was written in the cluster \(found), but \"init\" names \(members)"
      return false
    }
    hasMembers = true
    return true
  }

  /// Ends the replay, and returns the entries that must be durable before the node serves.
  ///
  /// - Parameter bootID: empty if the system does not report one.
  mutating func finish(syncPolicy: Journal.SyncPolicy, bootID: [UInt8]) -> JournalBatch {
    var batch: JournalBatch = JournalBatch()
    if !hasMembers { batch.add(.members, members.bytes.bytes) }
    guard replica != nil else { return batch }
    let recordedID: [UInt8] = bootID.isEmpty ? Self.unknownBootID : bootID
    let unsynced: [UInt8] = syncPolicy == .always ? [] : recordedID
    if unsynced != unsyncedBoot { batch.add(.unsyncedBoot, unsynced.bytes) }
    let isIntact: Bool = unsyncedBoot.isEmpty || unsyncedBoot == bootID
    replica?.finishReplay(isIntact: isIntact, of: table, addingTo: &batch)
    return batch
  }

  private mutating func requireMembers() -> Bool {
    if hasMembers { return true }
    problem = "it was not written by this program: it does not begin with the list of nodes"
    return false
  }

  /// Returns whether the logs are within their limit, with this many bytes more.
  private mutating func requireRoom(for byteCount: Int = 0) -> Bool {
    let used: Int = replica?.byteCount(with: table) ?? table.chargedByteCount
    if used + byteCount <= table.byteCountMax { return true }
    problem = "its logs need more memory than the \(table.byteCountMax) bytes of --max-log-bytes"
    return false
  }
}

extension JournalEntryKind {
  /// The `NodeMembers`; the first entry of a journal.
  static var members: JournalEntryKind { JournalEntryKind(16) }

  /// The boot ID of the machine while the node does not sync each batch.
  ///
  /// A node in a cluster must not forget what it has sent to its peers. A kill loses nothing that
  /// was written, but a shutdown or a power failure may lose unsynced data. So a node that finds
  /// another boot ID starts a recovery, and so does one that cannot compare the two. The last such
  /// entry counts; an empty one means that everything is durable.
  static var unsyncedBoot: JournalEntryKind { JournalEntryKind(21) }
}
