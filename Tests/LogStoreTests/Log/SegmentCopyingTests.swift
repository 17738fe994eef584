import TestSupport
import Testing

@testable import LogStore

/// Appending records with one copy gives the same segment as appending them one by one.
@Suite struct SegmentCopyingTests {
  /// Returns records that start at an offset, with gaps if `isSparse` is true.
  private static func records(
    from offset: Int64, count: Int, isSparse: Bool, _ random: inout SeededGenerator
  ) -> [Record] {
    var offset = offset
    return (0..<count).map { index in
      let size = random.oneIn(20) ? 300 : Int.random(in: 1...12, using: &random)
      defer { offset += isSparse ? Int64.random(in: 1...4, using: &random) : 1 }
      return (offset, Array(repeating: UInt8(0x30 + index % 10), count: size))
    }
  }

  @Test(arguments: [false, true], [false, true])
  func aBulkAppendEqualsSingleAppends(isSparse: Bool, isOtherSparse: Bool) {
    var random = SeededGenerator("recordsAddedInOnePiece \(isSparse) \(isOtherSparse)")
    for _ in 0..<40 {
      let count = random.pick([0, 1, 2, 16, 100])
      var expected = Self.records(from: 5, count: count, isSparse: isSparse, &random)
      var segment = Segment(expected)
      let next = (expected.last?.offset ?? 4) + 1 + (random.oneIn(2) ? 0 : 7)
      let others = Self.records(
        from: next, count: Int.random(in: 1...60, using: &random), isSparse: isOtherSparse, &random)
      let other = Segment(others)
      let first = Int.random(in: 0..<others.count, using: &random)
      let range = first..<Int.random(in: first + 1...others.count, using: &random)

      let byteCount = segment.append(range, of: other)
      let added = others[range]
      #expect(byteCount == added.reduce(0) { $0 + NaiveTable.form($1).count + 1 })
      expected += added
      segment.expect(expected)
      // The segment accepts further appends.
      let last = Record((expected.last?.offset ?? 0) + 1, [0x39])
      #expect(segment.append(last) == true)
      segment.expect(expected + [last])
    }
  }

  /// Returns records that fill a segment until `byteCount` bytes are free.
  private static func records(leaving byteCount: Int) -> [Record] {
    var records: [Record] = []
    var left = Segment.largestByteCount - byteCount
    while left > 0 {
      let offset = Int64(records.count)
      // A comma, brackets, the offset and the slot.
      let surrounding = NaiveTable.form((offset, [])).count + 1 + Segment.denseSlotByteCount
      let size = left < 2_000 ? left : 1_000
      records.append((offset, Array(repeating: 0x61, count: size - surrounding)))
      left -= size
    }
    return records
  }

  @Test func aBulkAppendThatDoesNotFitChangesNothing() {
    let payload: [UInt8] = [0x31]
    for (room, isAccepted) in [(40, true), (39, false)] {
      let records = Self.records(leaving: room)
      var segment = Segment(records)
      let next = Int64(records.count)
      // Four records of `[66,1],` and slots of two bytes, the last one with a longer payload: 40 bytes.
      var others: [Record] = (0..<4).map { (next + $0, payload) }
      others[3].payload = [0x31, 0x31, 0x31, 0x31, 0x31]
      #expect((segment.append(0..<4, of: Segment(others)) != nil) == isAccepted)
      segment.expect(isAccepted ? records + others : records)
    }
  }

  @Test func offsetsTooFarApartAreLeftToAnotherSegment() {
    for (distance, isAccepted) in [(Int64(UInt16.max), true), (Int64(UInt16.max) + 1, false)] {
      let records: [Record] = [(3, [0x31])]
      var segment = Segment(records)
      let others: [Record] = [(3 + distance - 1, [0x32]), (3 + distance, [0x33])]
      #expect((segment.append(0..<2, of: Segment(others)) != nil) == isAccepted)
      segment.expect(isAccepted ? records + others : records)
    }
  }

  /// A single large record needs a segment of its own, but many small ones do not.
  @Test func aBulkAppendRefusesOneLargeRecordButNotManySmallOnes() {
    var segment = Segment(base: 0)
    let large = Segment([(0, Array(repeating: 0x61, count: 17_000))])
    #expect(segment.append(0..<1, of: large) == nil)
    #expect(segment.recordCount == 0)
    let others: [Record] = (0..<17).map { ($0, Array(repeating: 0x61, count: 1_000)) }
    #expect(segment.append(0..<17, of: Segment(others)) != nil)
    segment.expect(others)
  }
}
