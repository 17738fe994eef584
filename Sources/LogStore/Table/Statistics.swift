/// The size of a table's contents.
public struct Statistics: Equatable, Sendable {
  /// The number of logs, including those that have only a committed offset.
  public var logCount: Int
  /// The number of records in all logs.
  public var recordCount: Int
  /// The size of all records in wire form, including commas.
  public var recordByteCount: Int
  /// Bytes allocated for all structures, including malloc's overhead.
  public var allocatedByteCount: Int
}

extension LogTable {
  /// The size of the table's contents.
  ///
  /// - Complexity: O(1).
  public var statistics: Statistics {
    Statistics(
      logCount: logs.count, recordCount: recordCount, recordByteCount: recordByteCount,
      allocatedByteCount: segmentFootprint + cache.footprint + index.footprint
        + logs.footprint + arena.footprint)
  }
}
