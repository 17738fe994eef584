import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// The lists of replies are read back unchanged, and repeated records use no more memory.
struct ShownLogTests {
  private func records(_ list: [(Int64, ValueNumber)]) -> [ObservedRecord] {
    list.map { ObservedRecord(offset: $0.0, value: $0.1) }
  }

  /// Interns a complete list, and returns its runs.
  private func intern(_ list: [ObservedRecord], into log: inout ObservedLog) -> [Range<Int>] {
    var runs: [Range<Int>] = []
    var index = 0
    while index < list.count {
      runs.append(log.intern(list, from: index))
      index += runs.last?.count ?? 0
    }
    return runs
  }

  @Test(arguments: [Int64.min, -1, 0, 1, 1 << 32, .max] as [Int64])
  func aRecordHoldsAnyOffset(offset: Int64) {
    #expect(ObservedRecord(offset: offset, value: 2).offset == offset)
  }

  @Test func aGrowingLogIsOneRunWhereverAReplyBegins() {
    var log = ObservedLog()
    // Two nodes assign offsets, and values come in any order.
    let all = records([(3, 1), (5, 3), (6, 2), (9, 5), (12, 4)])
    #expect(intern(Array(all[..<3]), into: &log) == [0..<3])
    #expect(intern(all, into: &log) == [0..<5])
    for start in all.indices {
      #expect(intern(Array(all[start...]), into: &log) == [start..<5])
    }
    #expect(log.records == all)
  }

  private static let others: [(list: [(Int64, ValueNumber)], runs: [Range<Int>])] = [
    ([(3, 1), (6, 2)], [0..<1, 2..<3]),  // leaves one out
    ([(6, 2), (5, 3)], [2..<3, 1..<2]),  // goes back
    ([(3, 1), (4, 7), (5, 3)], [0..<1, 3..<4, 1..<2]),  // has one in between
    ([(3, 9)], [3..<4]),  // has another value there
    ([(5, 3), (5, 3)], [1..<2, 1..<2]),  // has one twice
    ([(6, 2), (6, 4), (7, 4)], [2..<5]),  // continues with an offset that is in use
  ]

  @Test(arguments: others.indices)
  func anIrregularReplyReusesKnownRecordsAndAppendsNewOnes(number: Int) {
    var log = ObservedLog()
    _ = intern(records([(3, 1), (5, 3), (6, 2)]), into: &log)
    let (list, runs) = Self.others[number]
    #expect(intern(records(list), into: &log) == runs)
    #expect(runs.flatMap { log.records[$0] } == records(list))
    // The second time nothing is new.
    let count = log.records.count
    #expect(intern(records(list), into: &log).flatMap { log.records[$0] } == records(list))
    #expect(log.records.count == count)
  }

  @Test func randomListsAreReadBackUnchanged() {
    var random = SeededGenerator()
    for _ in 0..<100 {
      var log = ObservedLog()
      let offsetMax = Int64.random(in: 1...40, using: &random)
      for _ in 0..<30 {
        var list = records(
          (0..<Int.random(in: 1...20, using: &random)).map { _ in
            (Int64.random(in: 0...offsetMax, using: &random), .random(in: 1...3, using: &random))
          })
        if !random.oneIn(4) { list.sort { $0.offset < $1.offset } }
        let runs = intern(list, into: &log)
        #expect(runs.allSatisfy { !$0.isEmpty })
        #expect(runs.flatMap { log.records[$0] } == list)
      }
    }
  }
}
