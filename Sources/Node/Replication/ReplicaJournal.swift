import FastJSON
import LogStore
import MKPlatform

// After a restart, a node with a journal continues as if it had only been paused. For the others to see no
// difference, every change is persisted before a line leaves that depends on it: a reply, an acknowledgement,
// a record or a floor. The journal holds the sequence of changes, and a restart replays them.
//
// | persisted                      | reason                                                      |
// |--------------------------------|-------------------------------------------------------------|
// | records and commits of clients | they were acknowledged to the clients                       |
// | updates of peers               | they were acknowledged, so the peers do not repeat them     |
// | acknowledgements of peers      | otherwise everything is sent again; their loss is harmless  |
// | this node's incarnation        | the peers rely on what this incarnation has acknowledged    |
// | the incarnations of peers      | a new one lacks what an earlier one has acknowledged        |
// | the membership                 | it decides whether sends are accepted and floors are raised |
//
// This node's floors follow from these entries. Messages in flight, held messages and unsent
// acknowledgements are forgotten, as if the network had lost them. Message numbers continue far
// above those of earlier starts, so a late acknowledgement cannot be taken for a current one.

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

  mutating func addRaiseOfOwnFloors() {
    if isEnabled { entries.add(.raiseOfOwnFloors, RawSpan()) }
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

  /// The node has raised its floor in every log to those of its peers; the entry is empty.
  static var raiseOfOwnFloors: JournalEntryKind { JournalEntryKind(23) }
}
