/// The result of reading one node's records.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
public struct OwnRecords: Equatable, Sendable {
  /// All of the node's records from the start of the read up to this offset were read.
  public var end: Offset
  /// The number of records read.
  public var recordCount: Int
  /// The number of bytes read, including all commas.
  public var byteCount: Int
}

extension ReplicatedLogs {
  /// Passes this node's records of a log, starting at `offset`, to `body` in contiguous ranges.
  ///
  /// Each range ends with a comma: `[5,"a"],[7,"b"],`. The ranges total at most `byteLimit` bytes,
  /// except that the first record is always included.
  ///
  /// - Complexity: O(n) in the records of all nodes from `offset` on.
  public func forEachOwnRange(
    of log: LogIndex, from offset: Offset, byteLimit: Int, of table: borrowing LogTable,
    _ body: (RawSpan) -> Void
  ) -> OwnRecords {
    forEachRange(of: log, writtenBy: own.node, from: offset, byteLimit: byteLimit, of: table, body)
  }

  /// Returns whether this node has a record in a log at or above `offset`.
  ///
  /// - Complexity: O(1) if `offset` is at or above the high watermark, and otherwise that of
  ///   `forEachOwnRange`.
  package func hasOwnRecords(
    in log: LogIndex, from offset: Offset, of table: borrowing LogTable
  ) -> Bool {
    guard log.index < states.count else { return false }
    let index: Int = progressIndex(log, own.node)
    guard offset <= states[log.index].highWatermark else {
      return progress[index].waiting.lastOffset.map { $0 >= offset } ?? false
    }
    if progress[index].waiting.footprint > 0 { return true }
    return offset < states[log.index].highWatermark
      && forEachOwnRange(of: log, from: offset, byteLimit: 0, of: table) { _ in }.recordCount > 0
  }

  /// Passes the records that `node` wrote, starting at `offset`, to `body` in contiguous ranges, up
  /// to `byteLimit` bytes.
  package func forEachRange(
    of log: LogIndex, writtenBy node: Int, from offset: Offset, byteLimit: Int,
    of table: borrowing LogTable, _ body: (RawSpan) -> Void
  ) -> OwnRecords {
    guard log.index < states.count else {
      return OwnRecords(end: max(offset, floor(of: node, in: log)), recordCount: 0, byteCount: 0)
    }
    var reading = ReadProgress(byteLimit: byteLimit)
    if offset < states[log.index].highWatermark {
      let share: NodeShare = NodeShare(of: node, among: own.nodeCount)
      table.forEachRange(of: log, from: offset, writtenBy: share, reading: &reading, body)
    }
    let index = progressIndex(log, node)
    if !reading.isTruncated {
      progress[index].waiting.forEachRange(from: offset, reading: &reading, body)
    }
    return OwnRecords(
      end: reading.isTruncated ? reading.end : progress[index].floor,
      recordCount: reading.recordCount, byteCount: reading.byteCount)
  }
}
