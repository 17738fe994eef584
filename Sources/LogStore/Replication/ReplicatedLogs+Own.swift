/// How far the reading of own records came.
public struct OwnRecords: Equatable, Sendable {
  /// All own records from where the reading began up to here were handed out.
  public var end: Offset
  /// The number of records handed out.
  public var recordCount: Int
  /// Bytes handed out, all commas counted.
  public var byteCount: Int
}

extension ReplicatedLogs {
  /// Hands out this node's own records of a log from `offset` on, range by range, each with a comma
  /// at its end: `[5,"a"],[7,"b"],`.
  ///
  /// They take up to `byteLimit` bytes, but the first one is handed out whatever its size.
  ///
  /// - Complexity: O(n) in the records of all nodes from `offset` on.
  public func forEachOwnRange(
    of log: LogIndex, from offset: Offset, byteLimit: Int, of table: borrowing LogTable,
    _ body: (RawSpan) -> Void
  ) -> OwnRecords {
    forEachRange(of: log, writtenBy: own.node, from: offset, byteLimit: byteLimit, of: table, body)
  }

  /// Hands out the records of any one node, as `forEachOwnRange` does for this node.
  package func forEachRange(
    of log: LogIndex, writtenBy node: Int, from offset: Offset, byteLimit: Int,
    of table: borrowing LogTable, _ body: (RawSpan) -> Void
  ) -> OwnRecords {
    guard log.index < states.count else {
      return OwnRecords(end: max(offset, floor(of: node, in: log)), recordCount: 0, byteCount: 0)
    }
    var reading = OwnReading(byteLimit: byteLimit)
    if offset < states[log.index].visibleEnd {
      let share: NodeShare = NodeShare(of: node, among: own.nodeCount)
      table.forEachRange(of: log, from: offset, givenBy: share, reading: &reading, body)
    }
    let place = place(log, node)
    if !reading.isCut {
      standings[place].waiting.forEachRange(from: offset, reading: &reading, body)
    }
    return OwnRecords(
      end: reading.isCut ? reading.end : standings[place].floor,
      recordCount: reading.recordCount, byteCount: reading.byteCount)
  }
}
