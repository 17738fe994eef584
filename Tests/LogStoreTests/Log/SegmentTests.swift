import TestSupport
import Testing

@testable import LogStore

/// Both layouts agree with a plain list of records at their boundaries.
@Suite struct SegmentTests {
  @Test func anEmptySegmentHasNoRecordsAndEndsAtItsBase() {
    let segment = Segment(base: 7)
    #expect(segment.recordCount == 0)
    #expect(segment.endOffset == 7)
    for offset in [Int64.min, 6, 7, 8, .max] {
      #expect(segment.lowerBound(of: Offset(offset)) == 0)
    }
  }

  @Test(arguments: 0...70)
  func recordsOfEverySizeSurviveEveryGrowth(payloadByteCount: Int) {
    let records: [Record] = (0..<30).map {
      ($0, Array(repeating: UInt8(0x30 + $0), count: payloadByteCount))
    }
    Segment(records).expect(records, isDense: true)
  }

  @Test(arguments: 0...12)
  func aGapAnywhereMakesTheSegmentSparseAndLosesNothing(gapAfter: Int) {
    for width in [1, 2, 250] as [Int64] {
      let records = (0..<16).map { (index: Int64) -> Record in
        (index > gapAfter ? index + width : index, Array(String(index * 1_111).utf8))
      }
      Segment(records).expect(records, isDense: false)
    }
  }

  @Test func aSegmentMayBeginAtAnyOffset() {
    for base in [0, 5, 99, 99_999_998, 1 << 40, Offset.last.rawValue - 3] as [Int64] {
      let records: [Record] = (0..<4).map { (base + $0, [0x31, 0x32]) }
      Segment(records).expect(records, isDense: true)
    }
  }

  @Test func everyOtherOffsetMayBeSkipped() {
    let records = (0..<120).map { record(at: $0 * 2 + 10, size: $0 % 17) }
    Segment(records).expect(records, isDense: false)
  }

  /// The search starts with an interpolation that is exact for evenly spaced gaps; these gaps are
  /// uneven.
  @Test(arguments: 0..<20)
  func anyRecordIsFoundWhenGapsAreUneven(round: Int) {
    var random = SeededGenerator("anyRecordIsFoundWhereHolesAreUneven \(round)")
    let widths: [Int64] = [[1, 1, 1, 200], [1, 1, 1, 1, 9_000], [2], [1, 3], [1, 40, 1]][round % 5]
    var segment = Segment(base: 0)
    var records: [Record] = []
    var offset = Int64.random(in: 0...1_000, using: &random)
    for _ in 0..<Int.random(in: 2...200, using: &random) {
      guard segment.append((offset, [0x31])) else { break }
      records.append((offset, [0x31]))
      offset += random.pick(widths)
    }
    segment.expect(records)
  }
}
