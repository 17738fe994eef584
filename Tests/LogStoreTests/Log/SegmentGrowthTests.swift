import Testing

@testable import LogStore

/// Capacities grow by half and stay within the limit, and a refused append changes nothing.
@Suite struct SegmentGrowthTests {
  @Test func capacitiesPlusMallocOverheadAreMultiplesOf32() {
    var sizes = [0]
    while let last = sizes.last, last < Segment.largestByteCount {
      sizes.append(Segment.capacity(growingFrom: last, for: last + 1))
    }

    for (smaller, larger) in zip(sizes.dropFirst(), sizes.dropFirst(2)) {
      #expect(larger > smaller)
      #expect(larger <= smaller * 7 / 4)
      #expect((larger + 8) % 32 == 0)
    }
    #expect(Segment.largestByteCount <= Int(UInt16.max))
  }

  @Test func aLargeRecordGetsTheRoomItNeedsAtOnce() {
    #expect((10_000..<10_032).contains(Segment.capacity(growingFrom: 56, for: 10_000)))
    #expect(Segment.capacity(growingFrom: 60_000, for: 60_001) == Segment.largestByteCount)
  }

  @Test func sixteenSmallRecordsFitTheThirdSize() {
    let segment = Segment((0..<16).map { ($0, Array(String($0 + 1).utf8)) })
    #expect(segment.block.byteCount == 152)
  }

  @Test func aRecordThatWouldOutgrowTheLimitIsRefusedUnchanged() {
    for isSparse in [false, true] {
      var segment = Segment(base: 0)
      var records: [Record] = []
      while true {
        let offset = Int64(records.count) + (isSparse && records.count > 2 ? 5 : 0)
        let record = (offset, Array(repeating: UInt8(0x61), count: 1_000))
        guard segment.append(record) else { break }
        records.append(record)
      }
      #expect(segment.isDense == !isSparse)
      #expect(segment.block.byteCount <= Segment.largestByteCount)
      #expect(Segment.largestByteCount - Int(segment.recordByteCount) < 2_000)
      segment.expect(records)
    }
  }

  @Test func aFullDenseSegmentRefusesToBecomeSparse() {
    // Each takes 14 bytes and a slot of 2; with slots of 4 they would not fit into 64 KiB.
    let records = (0..<4_000).map { record(at: $0, size: 10 - String($0).count) }
    var segment = Segment(records)
    #expect(segment.append((5_000, [0x31])) == false)
    #expect(segment.isDense == true)
    #expect(segment.recordCount == records.count)
    #expect(segment.endOffset == 4_000)
  }

  @Test func anOffsetMoreThan16BitsAboveTheBaseIsRefused() {
    for (distance, isAccepted) in [(Int64(UInt16.max), true), (Int64(UInt16.max) + 1, false)] {
      var segment = Segment([(100, [0x31])])
      #expect(segment.append((100 + distance, [0x32])) == isAccepted)
      let last = isAccepted ? [(offset: 100 + distance, payload: [UInt8(0x32)])] : []
      segment.expect([(100, [0x31])] + last)
    }
  }
}
