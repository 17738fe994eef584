import MKPlatform
import Testing

@testable import LogStore

/// Compares polls with the naive twin at every boundary.
@Suite final class LogTablePollTests {
  private var table = LogTable(seed: 1)
  private var naive = NaiveTable()
  /// The log of the empty key.
  private let log = LogIndex(0)

  init() { _ = table.logIndex(creating: RawSpan()) }

  /// Adds records to the table and to its twin.
  private func append(_ records: [Record]) {
    for (offset, payload) in records {
      #expect(table.append(payload.span.bytes, to: log, at: Offset(offset)) == true)
      _ = naive.append(payload, to: [], at: offset)
    }
  }

  private func expectSame(from offset: Int64, byteLimit: Int = .max) {
    for least in naive.recordCount < 10 ? [1, 0, 2, 5, .max, -1, .min] : [1] {
      let polled = table.poll(log, from: offset, byteLimit: byteLimit, atLeast: least)
      let (bytes, count) = naive.poll([], from: offset, byteLimit: byteLimit, atLeast: least)
      let isSame = polled.bytes.bytes.isEqual(to: bytes.bytes)
      #expect(isSame, "from \(offset), limit \(byteLimit), at least \(least)")
      #expect(polled.totals == PollTotals(recordCount: count, byteCount: bytes.count))
    }

    let isInOpenSegment =
      table.logs[log.index].sealed.count == 0 || offset >= table.logs[log.index].open.base.rawValue
    let rest = isInOpenSegment ? naive.poll([], from: offset, byteLimit: .max).bytes : []
    let isOneRange = !rest.isEmpty && rest.count <= byteLimit
    let bytes = table.onlyRangeBytes(log, from: offset, byteLimit: byteLimit)
    #expect(bytes == (isOneRange ? rest : nil))
  }

  /// Returns the offsets of the records, their neighbours, and the limits of `Int64`.
  static func interestingOffsets(_ records: [Record]) -> [Int64] {
    let around = records.flatMap { [$0.offset - 1, $0.offset, $0.offset + 1] }
    return Array(Set(around + [.min, -1, 0, 1, .max])).sorted()
  }

  @Test func anEmptyLogReturnsNothingForAnyOffset() {
    for offset in [Int64.min, -1, 0, 1, .max] {
      expectSame(from: offset)
      #expect(table.poll(log, from: offset).ranges == 0)
    }
  }

  /// Logs that begin at various offsets and have various gaps.
  static let offsetLists: [[Int64]] = [
    [0], [0, 1], [5], [5, 6, 7], [0, 2], [3, 9, 10, 11, 40],
    [1 << 40, (1 << 40) + (1 << 33)],
    [Offset.last.rawValue - 1, Offset.last.rawValue],
  ]

  @Test(arguments: offsetLists)
  func aPollReturnsTheRecordsAtOrAfterItsOffset(offsets: [Int64]) {
    let records = offsets.map { (offset: $0, payload: Array("v\($0)".utf8)) }
    append(records)
    for offset in Self.interestingOffsets(records) {
      for byteLimit in [Int.min, -1, 0, 1, 9, 10, 11, 30, 100, .max] {
        expectSame(from: offset, byteLimit: byteLimit)
      }
    }
  }

  @Test(arguments: [1, 2])
  func aPollReturnsOneRangeForEachSegment(step: Int) {
    let records = (0..<900).map { record(at: $0 * step, size: 300 + $0 % 7) }
    append(records)
    let segmentCount = table.logs[log.index].sealed.count + 1
    #expect(segmentCount > 3)
    #expect(table.poll(log, from: 0).ranges == segmentCount)
    #expect(table.poll(log, from: records[899].offset).ranges == 1)
    for offset in stride(from: Int64(-1), through: Int64(901 * step), by: 41) {
      expectSame(from: offset)
      expectSame(from: offset, byteLimit: 70_000)
    }
  }

  @Test func everyLimitAroundASegmentsEndIsRespected() {
    append((0..<250).map { record(at: $0, size: 300) })
    let border = table.logs[log.index].sealed[0].recordCount
    let from = Int64(border - 3)
    for byteLimit in 0...1_900 {
      expectSame(from: from, byteLimit: byteLimit)
    }
  }

  @Test func largeRecordsArePolledInOrderBetweenSmallOnes() {
    let sizes = [1, 70_000, 0, 16_384, 16_370, 100_000, 65_536, 3, 200_000]
    let records = sizes.enumerated().map { record(at: $0, size: $1) }
    append(records)
    for offset in Self.interestingOffsets(records) {
      for byteLimit in [0, 10, 69_999, 70_010, 70_020, 90_000, 300_000, .max] {
        expectSame(from: offset, byteLimit: byteLimit)
      }
    }
  }

  @Test(arguments: [0...70, 16_300...16_400, 65_480...65_560])
  func payloadsOfEverySizeAreReturnedVerbatim(sizes: ClosedRange<Int>) {
    for size in sizes {
      // Every hundredth byte, including the last, encodes its position.
      var payload = [UInt8](repeating: 0x61, count: size)
      for position in stride(from: size - 1, through: 0, by: -100) {
        payload[position] = UInt8(truncatingIfNeeded: position)
      }
      let offset = table.append(payload.span.bytes, to: log).offset
      let polled = table.poll(log, from: offset.rawValue)
      let form = NaiveTable.form((offset.rawValue, payload))
      #expect(polled.bytes.bytes.isEqual(to: form.bytes) == true, "\(size) bytes")
      #expect(polled.totals.recordCount == 1)
    }
  }

  /// The open segment moves until it reaches its maximum size; sealed segments never move.
  @Test func recordsArePinnedOnceTheirSegmentNoLongerGrows() {
    let payload = [UInt8](repeating: 0x61, count: 1_000)
    var start: UnsafeRawPointer?
    var pinnedCount = 0
    for count in 1...200 as ClosedRange<Int64> {
      _ = table.append(payload.span.bytes, to: log)
      let first = table.firstRangeAddress(of: log, from: 0)
      let capacity = table.logs[log.index].open.block.byteCount
      let isSealed = table.logs[log.index].sealed.count > 0
      #expect(first.isPinned == (isSealed || capacity == Segment.largestByteCount), "\(count)")
      if pinnedCount > 0 { #expect(first.start == start) }
      if first.isPinned { pinnedCount += 1 }
      start = first.start
    }
    #expect(pinnedCount > 130 && pinnedCount < 200)
  }

  /// The first gap changes the layout of the slots, but not the addresses of the records.
  @Test func aGapMovesNoPinnedRecord() {
    let payload = [UInt8](repeating: 0x61, count: 1_000)
    while !table.firstRangeAddress(of: log, from: 0).isPinned {
      _ = table.append(payload.span.bytes, to: log)
    }
    let start = table.firstRangeAddress(of: log, from: 0).start
    let end = table.endOffset(of: log).rawValue
    let isAdded = table.append(payload.span.bytes, to: log, at: Offset(end + 3))
    #expect(isAdded && table.logs[log.index].sealed.count == 0)
    #expect(table.logs[log.index].open.isDense == false)
    #expect(table.firstRangeAddress(of: log, from: 0).start == start)
  }
}
