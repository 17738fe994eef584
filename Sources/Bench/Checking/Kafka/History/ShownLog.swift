import Platform

// Polls show the same records again and again: every client reads every key that it has, and all of them
// once more at the end. So the records are kept once a key, in the order in which replies first listed
// them, and what a reply lists is a few stretches of that: `PolledRun`.
//
//     shown     offset   3  5  6  9 | 7  9        the first four go up, and are searched by halves
//               value    1  3  2  5 | 4  5
//     a poll    [5,3],[6,2],[9,5]                 one run: places 1 to 3
//     a poll    [5,3],[9,5]                       two runs: 1 to 1, 3 to 3
//
// A correct log is one ascending row, whichever client polls it. A faulty node's other records
// follow the ascending part. Only the latest of them are searched, so a log that looks different
// each time costs time in proportion to its replies.

/// One record as replies list it.
///
/// It is inlinable, since the load makes tens of millions of them, and a call into another module for each
/// would cost a tenth of its time.
public struct ShownRecord: Equatable, Sendable {
  /// The generator's number of the value.
  public let value: ValueNumber
  // Two halves, so that a record takes 12 bytes and not 16.
  @usableFromInline let offsetHigh: UInt32
  @usableFromInline let offsetLow: UInt32

  /// A record as `[offset, value]` has it.
  @inlinable
  public init(offset: Int64, value: ValueNumber) {
    self.value = value
    let bits = UInt64(bitPattern: offset)
    offsetHigh = UInt32(truncatingIfNeeded: bits >> 32)
    offsetLow = UInt32(truncatingIfNeeded: bits)
  }

  /// Its offset.
  @inlinable
  public var offset: Int64 { Int64(bitPattern: UInt64(offsetHigh) << 32 | UInt64(offsetLow)) }
}

/// What replies have shown of the log of one key.
package struct ShownLog: Sendable {
  /// How many of the latest records are looked through for one that is out of order.
  private static let searchedCountMax = 16

  package private(set) var records: [ShownRecord] = []
  /// The length of the prefix of `records` whose offsets ascend.
  private var risingCount = 0

  /// Finds the longest run of records that matches the list from `place` on, and appends new
  /// records.
  ///
  /// - Returns: where the stretch stands in `records`.
  /// - Precondition: the list has a record at `place`.
  /// - Complexity: O(its length), and O(log n) for a search in a log of n.
  mutating func take(_ list: [ShownRecord], from place: Int) -> Range<Int> {
    let start = self.place(of: list[place]) ?? records.count
    var end = start
    var next = place
    while next < list.count, end < records.count, records[end] == list[next] {
      end += 1
      next += 1
    }
    guard end == records.count else { return start..<end }
    // Stop at a known record: the next run refers to it, which saves storing it again.
    while next < list.count, next == place || self.place(of: list[next]) == nil {
      append(list[next])
      next += 1
    }
    return start..<records.count
  }

  private mutating func append(_ record: ShownRecord) {
    if risingCount == records.count, record.offset > records.last?.offset ?? .min {
      risingCount += 1
    }
    records.append(record)
  }

  /// Where a record stands, if it is found.
  private func place(of record: ShownRecord) -> Int? {
    let isRising = risingCount == records.count
    if isRising, record.offset > records.last?.offset ?? .min { return nil }
    let place = lowerBound(in: 0..<risingCount) { records[$0].offset < record.offset }
    if place < risingCount, records[place] == record { return place }
    let latest = max(risingCount, records.count - Self.searchedCountMax)
    return isRising ? nil : records[latest...].firstIndex(of: record)
  }
}
