// The nodes of a cluster store the same records in different layouts, because they receive them in
// different orders, and a replay of the journal gives yet another one. So the memory that one node
// has allocated does not tell whether the same data fits on another. The *charge* of the data does:
// it depends only on the keys and the records, and no layout needs more.
//
// A record is charged its bytes and its slot, and a quarter more:
//
// - A segment has at most a fifth more space than it needs (`Segment.Growth.tight`).
// - The remaining twentieth covers the overhead of each sealed segment, because a segment is sealed
//   only when it is full, when a large record follows, or after 64 Ki offsets.
// - A queue does not keep the space of records that have moved on (`WaitingRecords.compact`).
//
// A log is charged its entries in the tables, and the overhead of its last segment in the log and
// in each queue.

extension ReplicatedLogs {
  /// Returns the charge of records that have this total size in wire form.
  ///
  /// It is at least the sum of their single charges.
  package static func charge(ofRecordBytes byteCount: Int, recordCount: Int = 1) -> Int {
    byteCount + byteCount / 4 + (Segment.sparseSlotByteCount + 2) * recordCount
  }

  /// Returns the charge of logs without records, given the total size of their keys over 8 bytes.
  package func charge(ofLogCount count: Int, longKeyByteCount: Int) -> Int {
    let entries: Int =
      MemoryLayout<Log>.stride + Self.indexChargePerLog + MemoryLayout<LogState>.stride
      + own.nodeCount * MemoryLayout<NodeProgress>.stride
    // Up to a quarter of each chunk of the arena stays unused.
    return count * (entries + segmentChargePerLog) + 2 * longKeyByteCount
  }

  /// Returns the charge of all keys and records.
  ///
  /// It omits what even one log needs: the cache of keys, and the unused parts of the last pages.
  package func charge(with table: borrowing LogTable) -> Int {
    recordCharge + charge(ofLogCount: table.logs.count, longKeyByteCount: table.arena.byteCount)
  }

  /// An upper bound for `KeyIndex.peakFootprint` and the directories of pages, for each log.
  ///
  /// It is generous, so that the charge of a log is the same in all releases that may share a cluster.
  private static var indexChargePerLog: Int { 56 }

  /// The overhead of the last segment of a log and of each of its queues.
  var segmentChargePerLog: Int { (own.nodeCount + 1) * Segment.overheadByteCountMax }
}
