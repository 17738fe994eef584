import FastJSON
import LogStore
import Platform

// After a restart, a node with a journal continues as if it had only been paused. For the others to see no
// difference, every change is persisted before a line leaves that depends on it: a reply, an acknowledgement,
// a record or a floor. The journal holds the sequence of changes, and a restart replays them.
//
// | persisted                         | reason                                                       |
// |-----------------------------------|--------------------------------------------------------------|
// | records and commits of clients    | they were acknowledged to the clients                        |
// | updates of peers                  | they were acknowledged to the peers, which do not repeat them |
// | acknowledgements of peers         | otherwise everything is sent again; their loss is harmless   |
// | this node's incarnation           | the peers rely on what this incarnation has acknowledged     |
// | the incarnations of peers         | a new one lacks what an earlier one has acknowledged         |
// | a recovery or a conflict          | the node must not assign offsets until it has ended          |
//
// This node's floors follow from the records, unless a peer has returned them. Messages in flight, held
// messages and unsent acknowledgements are forgotten, as if the network had lost them. Message numbers
// continue far above those of earlier starts, so a late acknowledgement cannot be taken for a current one.

/// The journal entries of a replica that have not been handed to the pipeline yet.
struct ReplicaJournal: ~Copyable {
  /// Whether the node has a journal; otherwise all additions are ignored.
  var isEnabled: Bool = false
  private var entries: JournalBatch = JournalBatch()
  /// A reused buffer.
  private var key: [UInt8] = []

  /// Swaps the entries with those of a batch.
  mutating func exchangeEntries(with batch: inout JournalBatch) { swap(&entries, &batch) }

  mutating func addRecord(_ payload: RawSpan, at offset: Offset, of key: RawSpan) {
    if isEnabled { entries.addRecord(payload, to: key, at: offset) }
  }

  mutating func addCommit(_ offset: Offset, of key: RawSpan) {
    if isEnabled { entries.addCommit(offset, of: key) }
  }

  mutating func add(_ entry: ReplicationEntry) {
    if isEnabled { entries.add(entry) }
  }

  mutating func add(_ membership: Membership) {
    if isEnabled { entries.add(.membership, [membership.rawValue].bytes) }
  }

  /// Adds the new records of a received update, and the floor and commit of their author.
  mutating func addUpdate(
    _ records: ArraySlice<ReceivedRecord>, in body: RawSpan, floor: Offset, commit: Offset?,
    by author: Int, of key: RawSpan
  ) {
    guard isEnabled else { return }
    if !records.isEmpty {
      // The key is stored once, as in the message. Otherwise a long key could multiply the size.
      entries.beginRecords(of: key)
      for record in records { entries.addRecord(record.payload(in: body), at: record.offset) }
    }
    entries.add(
      ReplicationEntry(.received, node: author, value: floor.rawValue, commit: commit), of: key)
  }

  mutating func addAcknowledgement(
    of part: SentMessage.Part, by node: Int, of table: borrowing LogTable
  ) {
    guard isEnabled else { return }
    key.removeAll(keepingCapacity: true)
    table.appendKey(of: part.log, to: &key)
    let entry: ReplicationEntry = ReplicationEntry(
      .acknowledged, node: node, value: part.floor.rawValue, commit: part.commit)
    let bytes: [UInt8] = key
    entries.add(entry, of: bytes.bytes)
  }
}

extension JournalEntryKind {
  /// A change of the node's `Membership`, in one byte.
  static var membership: JournalEntryKind { JournalEntryKind(22) }
}

// MARK: Replaying

extension Replica {
  /// How many message numbers are reserved for each start.
  private static var messageCountPerStart: Int64 { 1 << 32 }

  /// Replays a journal entry that is neither a record nor a commit.
  ///
  /// - Returns: false if the entry is unknown, or contradicts earlier ones.
  mutating func replay(_ kind: JournalEntryKind, _ bytes: RawSpan, of table: inout LogTable) -> Bool
  {
    if kind == .membership {
      guard bytes.byteCount == 1, let found: Membership = Membership(rawValue: bytes.byte(at: 0))
      else {
        return false
      }
      membership = found
      return true
    }
    guard let entry: ReplicationEntry = ReplicationEntry(kind, bytes) else { return false }
    let key: RawSpan = ReplicationEntry.key(in: bytes)
    if let index: Int = peers.firstIndex(where: { $0.node == entry.node }) {
      return replay(entry, of: key, aboutPeer: index, of: &table)
    }
    guard entry.node == logs.own.node else { return false }
    switch entry.subject {
    case .ownIncarnation:
      guard startCount == 0 || local.incarnation == entry.value else { return false }
      local.incarnation = entry.value
      startCount += 1
      return true
    case .received: return replayFloor(entry, of: key, of: &table)
    default: return false
    }
  }

  private mutating func replay(
    _ entry: ReplicationEntry, of key: RawSpan, aboutPeer index: Int, of table: inout LogTable
  ) -> Bool {
    switch entry.subject {
    case .ownIncarnation: return false
    case .peerIncarnation:
      if peers[index].incarnation != entry.value { peers[index].adopt(entry.value, logCount: 0) }
      return true
    default:
      // Updates are exchanged only after the peer's records have been returned.
      if peers[index].mode == .returning { peers[index].begin(.replicating, logCount: 0) }
    }
    if entry.subject == .received {
      if membership == .joining { membership = .member }
      return replayFloor(entry, of: key, of: &table)
    }
    let log: LogIndex = table.logIndex(creating: key)
    let floor: Offset = Offset(entry.value)
    guard floor <= logs.ownFloor(in: log) else { return false }
    // A log may have had no entry yet, so that the peer has acknowledged only its initial floor.
    guard log.number < logs.logCount else { return true }
    peers[index].progress[log].markAcknowledged(
      SentMessage.Part(log: log, floor: floor, commit: entry.commit))
    return true
  }

  private mutating func replayFloor(
    _ entry: ReplicationEntry, of key: RawSpan, of table: inout LogTable
  ) -> Bool {
    logs.replay(
      floor: Offset(entry.value), commit: entry.commit, of: entry.node,
      in: table.logIndex(creating: key), of: &table)
  }

  /// Starts journaling after the replay, which may have been empty.
  ///
  /// - Parameter batch: receives the entry that records this start.
  mutating func finishReplay(addingTo batch: inout JournalBatch) {
    precondition(startCount < 1 << 30, "the message numbers are exhausted")
    journal.isEnabled = true
    batch.add(ReplicationEntry(.ownIncarnation, node: logs.own.node, value: local.incarnation))
    for index in peers.indices {
      // Logs without an update are skipped when the next message is built.
      peers[index].progress.markAllDirty(logCount: logs.logCount)
      peers[index].nextNumber = Int64(startCount) * Self.messageCountPerStart + 1
    }
    guard membership == .conflicted else { return }
    haltAllPeers()
    errors.append(Self.conflictDescription)
  }
}
