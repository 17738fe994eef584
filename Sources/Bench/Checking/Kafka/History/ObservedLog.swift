import MKPlatform

// Polls return the same records many times: every client reads all its keys, and every key is read once
// more at the end. So the records are stored once per key, in the order in which replies first listed them,
// and a reply is stored as a few ranges of that array (`PolledRun`).
//
//     observed  offset   3  5  6  9 | 7  9        the first four ascend, so binary search applies
//               value    1  3  2  5 | 4  5
//     a poll    [5,3],[6,2],[9,5]                 one run: indices 1 to 3
//     a poll    [5,3],[9,5]                       two runs: 1 to 1, 3 to 3
//
// A correct log is one ascending sequence, whichever client polls it. A faulty node's other records follow
// the ascending prefix. Only the most recent of them are searched, so a log that differs in every reply
// costs time proportional to the size of its replies.

/// One record of a poll reply.
///
/// Its members are inlinable because the load generator creates tens of millions of records, and a
/// cross-module call for each would cost a tenth of its time.
public struct ObservedRecord: Equatable, Sendable {
  /// The generator's number of the value.
  public let value: ValueNumber
  // The offset is split into halves so that a record takes 12 bytes instead of 16.
  @usableFromInline let offsetHigh: UInt32
  @usableFromInline let offsetLow: UInt32

  /// Creates a record from the pair `[offset, value]`.
  @inlinable
  public init(offset: Int64, value: ValueNumber) {
    self.value = value
    let bits = UInt64(bitPattern: offset)
    offsetHigh = UInt32(truncatingIfNeeded: bits >> 32)
    offsetLow = UInt32(truncatingIfNeeded: bits)
  }

  /// The record's offset in its log.
  @inlinable
  public var offset: Int64 { Int64(bitPattern: UInt64(offsetHigh) << 32 | UInt64(offsetLow)) }
}

/// The records that poll replies have listed for one key.
package struct ObservedLog: Sendable {
  /// How many of the most recent records are searched for an out-of-order record.
  private static let searchedCountMax = 16

  package private(set) var records: [ObservedRecord] = []
  /// The length of the prefix of `records` whose offsets ascend.
  private var ascendingCount = 0

  /// Finds the longest run of records that matches `list` from index `first` on, and appends new records.
  ///
  /// - Returns: the range of the run in `records`.
  /// - Precondition: `first` is a valid index of `list`.
  /// - Complexity: O(length of the run), plus O(log n) for each search in a log of n records.
  mutating func intern(_ list: [ObservedRecord], from first: Int) -> Range<Int> {
    let start = index(of: list[first]) ?? records.count
    var end = start
    var next = first
    while next < list.count, end < records.count, records[end] == list[next] {
      end += 1
      next += 1
    }
    guard end == records.count else { return start..<end }
    // Stop at a known record: the next run refers to it, which saves storing it again.
    while next < list.count, next == first || index(of: list[next]) == nil {
      append(list[next])
      next += 1
    }
    return start..<records.count
  }

  private mutating func append(_ record: ObservedRecord) {
    if ascendingCount == records.count, record.offset > records.last?.offset ?? .min {
      ascendingCount += 1
    }
    records.append(record)
  }

  /// The index of a record in `records`, if it is found.
  private func index(of record: ObservedRecord) -> Int? {
    let isAscending = ascendingCount == records.count
    if isAscending, record.offset > records.last?.offset ?? .min { return nil }
    let index = lowerBound(in: 0..<ascendingCount) { records[$0].offset < record.offset }
    if index < ascendingCount, records[index] == record { return index }
    let latest = max(ascendingCount, records.count - Self.searchedCountMax)
    return isAscending ? nil : records[latest...].firstIndex(of: record)
  }
}
