import MKPlatform

// These methods let the node look up keys and answer polls without copying. Other programs should use
// `logIndex(of:)`, `logIndex(creating:)` and `forEachRange`.

extension LogTable {
  /// Finds the log of a key of up to 8 bytes that is packed into a little-endian, zero-padded word.
  ///
  /// - Precondition: `byteCount` is in `0...8`.
  /// - Complexity: expected O(1).
  /// - Note: This method exists for `maelstrom-kafka` and is not part of the documented API.
  @inlinable
  @inline(__always)
  public func logIndex(ofWord word: UInt64, byteCount: Int) -> LogIndex? {
    precondition(UInt(bitPattern: byteCount) <= 8, "the byte count must be in 0...8")
    return cache.find(word: word, byteCount: byteCount)
      ?? indexed(word: word, byteCount: byteCount)
  }

  /// Finds or creates the log of a key of up to 8 bytes that is packed into a little-endian,
  /// zero-padded word.
  ///
  /// - Precondition: `byteCount` is in `0...8`, and the remaining bytes of `word` are zero.
  /// - Complexity: expected O(1).
  /// - Note: This method exists for `maelstrom-kafka` and is not part of the documented API.
  @inlinable
  @inline(__always)
  public mutating func logIndex(creatingWord word: UInt64, byteCount: Int) -> LogIndex {
    precondition(UInt(bitPattern: byteCount) <= 8, "the byte count must be in 0...8")
    return cache.find(word: word, byteCount: byteCount)
      ?? findAndCache(word: word, byteCount: byteCount)
  }

  /// Returns the records from `offset` on, if they all lie in the open segment and fit into
  /// `byteLimit` bytes.
  ///
  /// - Returns: the records in wire form, without the last comma; `nil` if `forEachRange` is needed
  ///   or there are no records.
  /// - Complexity: O(1), or O(log n) if the offsets have gaps.
  /// - Note: This method exists for `maelstrom-kafka` and is not part of the documented API.
  @inlinable
  @inline(__always)
  @_lifetime(borrow self)
  public func onlyRange(
    of log: LogIndex, from offset: Offset, byteLimit: Int
  ) -> RawSpan? {
    guard offset >= logs[log.index].open.base || logs[log.index].sealed.count == 0 else {
      return nil
    }
    let first = logs[log.index].open.lowerBound(of: offset)
    guard first < logs[log.index].open.recordCount else { return nil }
    let start = logs[log.index].open.start(of: first)
    let end = Int(logs[log.index].open.recordByteCount) &- 1
    guard end &- start <= byteLimit else { return nil }
    return logs[log.index].open.block.bytes(from: start, to: end)
  }

  /// Returns whether bytes that a poll of this log has just returned will neither move nor change.
  ///
  /// That holds in sealed segments and in an open one of full size, for as long as the table lives.
  ///
  /// - Note: This method exists for `maelstrom-kafka` and is not part of the documented API.
  public func isPinned(_ bytes: RawSpan, of log: LogIndex) -> Bool {
    let byteCount = logs[log.index].open.block.byteCount
    return byteCount >= Segment.largestByteCount
      || logs[log.index].open.block.bytes(from: 0, to: byteCount).byteOffsets(of: bytes) == nil
  }
}
