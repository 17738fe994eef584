/// How much a table holds.
public struct Statistics: Equatable, Sendable {
  /// Number of logs, those included that have only a committed offset.
  public var logCount: Int
  /// Number of records in all logs.
  public var recordCount: Int
  /// Bytes of all records as they are sent, commas included.
  public var recordByteCount: Int
  /// Bytes allocated for all structures, including malloc's overhead.
  public var allocatedByteCount: Int
}

extension LogTable {
  /// How much the table holds.
  ///
  /// - Complexity: O(1).
  public var statistics: Statistics {
    Statistics(
      logCount: logs.count, recordCount: recordCount, recordByteCount: recordByteCount,
      allocatedByteCount: segmentFootprint + recent.footprint + index.footprint
        + logs.footprint + arena.footprint)
  }
}
