// This is the layout of a replicated node's journal entries other than records and commits. The
// records of all nodes are stored alike, since an offset identifies its node. All integers are
// little-endian:
//
//      0   4   a node's index; the highest bit is set if there is a committed offset
//      4   8   a floor, or an incarnation number
//     12   8   a committed offset, or 0
//     20   …   the key, if there is one

import MKPlatform

/// A journal entry that records replication progress, from which a restarted node resumes.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
public struct ReplicationEntry: Equatable, Sendable {
  /// The kind of a replication entry; the raw value is its `JournalEntryKind`.
  public enum Subject: UInt8, CaseIterable, Sendable {
    /// This node has started; the entry's value is its incarnation number.
    case life = 17
    /// All of a node's records below this floor have been received and persisted, along with its
    /// commit.
    case heard = 18
    /// A peer has reported its current incarnation number.
    case met = 19
    /// A peer has acknowledged this node's records below this floor, and a commit.
    case acknowledged = 20
  }

  /// The kind of the entry.
  public var subject: Subject
  /// The index of the node that the entry is about.
  public var node: Int
  /// A floor or an incarnation number, depending on `subject`.
  public var value: Int64
  /// The committed offset, if the entry has one.
  public var commit: Offset?

  /// Creates a replication entry from its fields.
  public init(_ subject: Subject, node: Int, value: Int64, commit: Offset? = nil) {
    self.subject = subject
    self.node = node
    self.value = value
    self.commit = commit
  }

  /// The number of bytes before the key.
  static var prefixByteCount: Int { 20 }
  fileprivate static var hasCommit: UInt32 { 1 << 31 }

  /// Decodes a journal entry, or returns nil if it is not a replication entry.
  public init?(_ kind: JournalEntryKind, _ bytes: RawSpan) {
    guard let subject = Subject(rawValue: kind.rawValue), bytes.byteCount >= Self.prefixByteCount
    else { return nil }
    let nodeField = bytes.load32(at: 0)
    let commit = Offset(Int64(bitPattern: bytes.load64(at: 12)))
    self.init(
      subject, node: Int(nodeField & ~Self.hasCommit),
      value: Int64(bitPattern: bytes.load64(at: 4)),
      commit: nodeField & Self.hasCommit == 0 ? nil : commit)
  }

  /// Returns the key of an encoded replication entry.
  ///
  /// - Precondition: `bytes` is the body of a valid replication entry.
  @_lifetime(copy bytes)
  public static func key(in bytes: RawSpan) -> RawSpan {
    bytes.extracting(prefixByteCount..<bytes.byteCount)
  }
}

// The cases of a public enum cannot be renamed compatibly, so the node uses these aliases.
extension ReplicationEntry.Subject {
  package static var ownIncarnation: Self { .life }
  package static var received: Self { .heard }
  package static var peerIncarnation: Self { .met }
}

extension JournalBatch {
  /// Adds a replication entry about the log of `key`.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  public mutating func add(_ entry: ReplicationEntry, of key: RawSpan) {
    let body = openEntry(
      JournalEntryKind(entry.subject.rawValue),
      byteCount: ReplicationEntry.prefixByteCount + key.byteCount)
    let hasCommit = entry.commit == nil ? 0 : ReplicationEntry.hasCommit
    block.store(UInt32(entry.node) | hasCommit, at: body)
    block.store(entry.value, at: body + 4)
    block.store(entry.commit?.rawValue ?? 0, at: body + 12)
    block.copy(key, to: body + ReplicationEntry.prefixByteCount)
  }

  /// Adds a replication entry without a key.
  ///
  /// - Precondition: the batch stays within `byteCountMax` bytes.
  public mutating func add(_ entry: ReplicationEntry) {
    add(entry, of: RawSpan())
  }
}
