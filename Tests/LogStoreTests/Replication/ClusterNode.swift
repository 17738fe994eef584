import Testing

@testable import LogStore

private let key: [UInt8] = [0x6B]

/// One node of a cluster in a test.
struct ClusterNode: ~Copyable {
  var table = LogTable(seed: 1)
  var logs: ReplicatedLogs
  /// The only log.
  let log = LogIndex(0)
  /// The journal entries from which the node can be restored.
  private var journal = JournalBatch()

  init(_ node: Int, of nodeCount: Int) {
    logs = ReplicatedLogs(own: NodeShare(of: node, among: nodeCount))
    _ = table.logIndex(creating: key.span.bytes)
  }

  mutating func send(_ payload: [UInt8]) -> Int64? {
    let offset = logs.send(payload.span.bytes, to: log, of: &table)?.offset.rawValue
    if let offset { journal.add(.record(key: key, payload: payload, offset: offset)) }
    return offset
  }

  mutating func commit(_ offset: Int64) -> Bool {
    journal.add(.commit(key: key, offset: offset))
    return logs.commit(Offset(offset), of: log, of: &table)
  }

  /// Returns the segment that this node would send to a peer.
  func segment(from offset: Int64, byteLimit: Int = .max) -> SentSegment {
    var text: [UInt8] = []
    let own = logs.forEachOwnRange(
      of: log, from: Offset(offset), byteLimit: byteLimit, of: table
    ) { range in
      text += range.array
    }
    #expect(logs.hasOwnRecords(in: log, from: Offset(offset), of: table) == !text.isEmpty)
    return SentSegment(text: text, from: offset, end: own.end.rawValue)
  }

  /// Returns whether the segment was applied, or nil if it is invalid.
  mutating func receive(_ sent: SentSegment, commit: Int64?, of sender: Int) -> Bool? {
    let segment = ReceivedSegment(
      from: Offset(sent.from), floor: Offset(sent.end), commit: commit.map { Offset($0) })
    let records = sent.records
    guard logs.isValid(segment, with: records[...], by: sender) else { return nil }
    let known = logs.floor(of: sender, in: log)
    let isApplied = logs.apply(
      segment, with: records[...], in: sent.text.span.bytes, by: sender, of: log, of: &table)
    guard isApplied else { return false }
    for record in records where record.offset >= known {
      let digitCount = String(record.offset.rawValue).count
      let payload = Array(sent.text[(record.start + 2 + digitCount)..<record.end - 1])
      journal.add(.record(key: key, payload: payload, offset: record.offset.rawValue))
    }
    let floor = logs.floor(of: sender, in: log).rawValue
    let entry = ReplicationEntry(.received, node: sender, value: floor, commit: segment.commit)
    journal.add(entry, of: key.span.bytes)
    return true
  }

  /// Returns this node after a restart, by replaying its journal entries.
  func restored() throws -> ClusterNode {
    var recovery = Recovery(node: ClusterNode(logs.own.node, of: logs.own.nodeCount))
    var reader = EntryReader()
    let start = FrameHeader.byteCount
    try reader.read(
      journal.block.bytes(from: start, to: start + journal.byteCount), into: &recovery)
    return recovery.node
  }

  mutating func restore(at offset: Int64) -> Bool {
    let payload: [UInt8] = [0x31]
    return logs.restore(payload.span.bytes, at: Offset(offset), of: log, of: &table)
  }

  mutating func restore(floor: Int64, of node: Int) -> Bool {
    logs.restore(floor: Offset(floor), commit: nil, of: node, in: log, of: &table)
  }

  private struct Recovery: JournalVisitor, ~Copyable {
    var node: ClusterNode

    mutating func takeRecord(_ payload: RawSpan, of key: RawSpan, at offset: Offset) -> Bool {
      let log = node.table.logIndex(creating: key)
      return node.logs.restore(payload, at: offset, of: log, of: &node.table)
    }

    mutating func takeCommit(_ offset: Offset, of key: RawSpan) -> Bool {
      _ = node.logs.commit(offset, of: node.table.logIndex(creating: key), of: &node.table)
      return true
    }

    mutating func take(_ kind: JournalEntryKind, _ bytes: RawSpan) -> Bool {
      guard let entry = ReplicationEntry(kind, bytes), entry.subject == .received else {
        return false
      }
      let log = node.table.logIndex(creating: ReplicationEntry.key(in: bytes))
      return node.logs.restore(
        floor: Offset(entry.value), commit: entry.commit, of: entry.node, in: log,
        of: &node.table)
    }
  }
}

/// A node's records in wire form, each with its comma, that cover the offsets `from..<end`.
struct SentSegment {
  var text: [UInt8]
  var from: Int64
  var end: Int64

  /// The position of each record; the payloads of these tests contain no "]".
  var records: [ReceivedRecord] {
    var records: [ReceivedRecord] = []
    var start = 0
    for end in text.indices where text[end] == UInt8(ascii: "]") {
      let digits = text[(start + 1)...].prefix { $0 != 0x2C }
      let offset = Int64(String(decoding: digits, as: UTF8.self)) ?? -1
      records.append(ReceivedRecord(offset: Offset(offset), start: start, end: end + 1))
      start = end + 2
    }
    return records
  }
}
