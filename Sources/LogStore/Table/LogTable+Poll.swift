import MKPlatform

// A poll searches for the first record and copies what follows. A segment stores its records
// contiguously in wire form, so a poll yields one range of bytes for each segment that it touches.

/// The amount of data that a poll returned.
public struct PollTotals: Equatable, Sendable {
  /// The number of records.
  public var recordCount: Int
  /// The size of the records in wire form, without the last comma.
  public var byteCount: Int

  /// Creates totals, which are zero by default.
  @inlinable
  public init(recordCount: Int = 0, byteCount: Int = 0) {
    self.recordCount = recordCount
    self.byteCount = byteCount
  }
}

extension LogTable {
  /// Passes the records of a log from `offset` on to `body`, in order and in wire form:
  /// `[5,"a"],[6,"b"]`.
  ///
  /// `body` is called once for each segment of up to 64 KiB that has matching records.
  /// Concatenated, the ranges form a comma-separated list without a trailing comma. An offset below
  /// that of the first record reads from the start.
  ///
  /// The records and their commas total at most `byteLimit` bytes, except that the first `least`
  /// records are always included. With `least` 1 a reader therefore always makes progress. To limit
  /// a reply that covers several logs, pass 1 until it has a record, and 0 from then on.
  ///
  /// - Returns: the number of records and bytes that were passed to `body`.
  /// - Complexity: O(log n) to find the start; then O(1) for each segment, and O(log n) in the last
  ///   one if `byteLimit` ends the poll.
  @inlinable
  @inline(__always)
  public func forEachRange(
    of log: LogIndex, from offset: Offset, byteLimit: Int, atLeast least: Int = 1,
    _ body: (RawSpan) -> Void
  ) -> PollTotals {
    // Fast path: most polls read recent records, which are in the open segment.
    guard offset >= logs[log.index].open.base || logs[log.index].sealed.count == 0 else {
      return forEachRangeFromSealed(
        of: log, from: offset, byteLimit: byteLimit, atLeast: least, body)
    }
    let first = logs[log.index].open.lowerBound(of: offset)
    let range = logs[log.index].open.range(from: first, byteLimit: byteLimit, atLeast: least)
    guard range.recordCount > 0 else { return PollTotals() }
    let end = range.end &- 1
    body(logs[log.index].open.block.bytes(from: range.start, to: end))
    return PollTotals(recordCount: range.recordCount, byteCount: end &- range.start)
  }

  /// `forEachRange` for a poll that begins in a sealed segment.
  @usableFromInline
  func forEachRangeFromSealed(
    of log: LogIndex, from offset: Offset, byteLimit: Int, atLeast least: Int,
    _ body: (RawSpan) -> Void
  ) -> PollTotals {
    // The last segment that begins at or before `offset`; the first one if none does.
    let sealedCount = logs[log.index].sealed.count
    let upperBound = lowerBound(in: 0..<sealedCount) { logs[log.index].sealed[$0].base <= offset }
    var index = max(upperBound - 1, 0)
    var first = logs[log.index].sealed[index].lowerBound(of: offset)

    var totals = PollTotals()
    // Each range is held back until it is known whether another follows, because the last range
    // omits its trailing comma.
    var pending: (index: Int, range: SegmentRange)?
    while index <= sealedCount {
      let step = range(
        of: log, segment: index, from: first, byteLimit: max(byteLimit, 0) - totals.byteCount,
        atLeast: max(least, totals.recordCount) - totals.recordCount)
      if step.range.recordCount > 0 {
        if let pending {
          emit(log, segment: pending.index, pending.range.start, pending.range.end, body)
        }
        pending = (index, step.range)
        totals.recordCount += step.range.recordCount
        totals.byteCount += step.range.end - step.range.start
      }
      guard step.isToEnd else { break }
      index += 1
      first = 0
    }
    if let pending {
      emit(log, segment: pending.index, pending.range.start, pending.range.end - 1, body)
      totals.byteCount -= 1
    }
    return totals
  }

  /// Returns the range of one segment and whether it reaches the segment's end; the open segment
  /// has the last index.
  private func range(
    of log: LogIndex, segment index: Int, from first: Int, byteLimit: Int, atLeast least: Int
  ) -> (range: SegmentRange, isToEnd: Bool) {
    guard index < logs[log.index].sealed.count else {
      let range = logs[log.index].open.range(from: first, byteLimit: byteLimit, atLeast: least)
      return (range, true)
    }
    let range = logs[log.index].sealed[index].range(
      from: first, byteLimit: byteLimit, atLeast: least)
    return (range, first + range.recordCount == logs[log.index].sealed[index].recordCount)
  }

  private func emit(
    _ log: LogIndex, segment index: Int, _ start: Int, _ end: Int, _ body: (RawSpan) -> Void
  ) {
    if index < logs[log.index].sealed.count {
      body(logs[log.index].sealed[index].block.bytes(from: start, to: end))
    } else {
      body(logs[log.index].open.block.bytes(from: start, to: end))
    }
  }
}
