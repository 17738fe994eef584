import MKPlatform

/// Consecutive records of a segment.
@usableFromInline
struct SegmentRange {
  /// The position of the first record in the block.
  @usableFromInline var start: Int
  /// The position after the last record, including its comma.
  @usableFromInline var end: Int
  /// The number of records; the positions are meaningless if it is 0.
  @usableFromInline var recordCount: Int

  @inlinable
  init(start: Int, end: Int, recordCount: Int) {
    self.start = start
    self.end = end
    self.recordCount = recordCount
  }

  @inlinable
  static var empty: SegmentRange { SegmentRange(start: 0, end: 0, recordCount: 0) }
}

extension Segment {
  /// Returns the records from index `first` on that fit into `byteLimit` bytes without the last
  /// comma.
  ///
  /// The first `least` records are included regardless of their size.
  ///
  /// - Complexity: O(1) if all fit, else O(log n).
  @inlinable
  @inline(__always)
  func range(from first: Int, byteLimit: Int, atLeast least: Int) -> SegmentRange {
    guard first < recordCount else { return .empty }
    let start = start(of: first)
    let end = Int(recordByteCount)
    guard end &- 1 &- start <= byteLimit else {
      return limitedRange(from: first, byteLimit: byteLimit, atLeast: least)
    }
    return SegmentRange(start: start, end: end, recordCount: recordCount &- first)
  }

  /// The slow path of `range`: finds the last record that fits by binary search.
  @usableFromInline
  func limitedRange(from first: Int, byteLimit: Int, atLeast least: Int) -> SegmentRange {
    let start = start(of: first)
    let fitting = MKPlatform.lowerBound(in: first..<recordCount) { index in
      end(of: index) - 1 - start <= byteLimit
    }
    let upperBound = max(fitting, first + min(least, recordCount - first))
    guard upperBound > first else { return .empty }
    return SegmentRange(start: start, end: end(of: upperBound - 1), recordCount: upperBound - first)
  }
}
