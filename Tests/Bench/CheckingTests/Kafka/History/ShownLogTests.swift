@testable import Explaining
import TestSupport
import Testing

@testable import Checking

/// Whatever replies list comes back as they listed it; what is listed again takes no room.
struct ShownLogTests {
  private func records(_ list: [(Int64, ValueNumber)]) -> [ShownRecord] {
    list.map { ShownRecord(offset: $0.0, value: $0.1) }
  }

  /// The stretches of a whole list.
  private func take(_ list: [ShownRecord], into log: inout ShownLog) -> [Range<Int>] {
    var stretches: [Range<Int>] = []
    var place = 0
    while place < list.count {
      stretches.append(log.take(list, from: place))
      place += stretches.last?.count ?? 0
    }
    return stretches
  }

  @Test(arguments: [Int64.min, -1, 0, 1, 1 << 32, .max] as [Int64])
  func recordsKeepAnyOffset(offset: Int64) {
    #expect(ShownRecord(offset: offset, value: 2).offset == offset)
  }

  @Test func aLogThatGrowsIsOneStretchWhereverAReplyBegins() {
    var log = ShownLog()
    // Two nodes give out offsets, and values come in any order.
    let all = records([(3, 1), (5, 3), (6, 2), (9, 5), (12, 4)])
    #expect(take(Array(all[..<3]), into: &log) == [0..<3])
    #expect(take(all, into: &log) == [0..<5])
    for start in all.indices {
      #expect(take(Array(all[start...]), into: &log) == [start..<5])
    }
    #expect(log.records == all)
  }

  private static let others: [(list: [(Int64, ValueNumber)], stretches: [Range<Int>])] = [
    ([(3, 1), (6, 2)], [0..<1, 2..<3]),  // leaves one out
    ([(6, 2), (5, 3)], [2..<3, 1..<2]),  // goes back
    ([(3, 1), (4, 7), (5, 3)], [0..<1, 3..<4, 1..<2]),  // has one in between
    ([(3, 9)], [3..<4]),  // has another value there
    ([(5, 3), (5, 3)], [1..<2, 1..<2]),  // has one twice
    ([(6, 2), (6, 4), (7, 4)], [2..<5]),  // goes on with an offset that is taken
  ]

  @Test(arguments: others.indices)
  func whatIsShownOtherwiseIsStretchesOfTheRestAndWhatIsNew(number: Int) {
    var log = ShownLog()
    _ = take(records([(3, 1), (5, 3), (6, 2)]), into: &log)
    let (list, stretches) = Self.others[number]
    #expect(take(records(list), into: &log) == stretches)
    #expect(stretches.flatMap { log.records[$0] } == records(list))
    // The second time nothing is new.
    let count = log.records.count
    #expect(take(records(list), into: &log).flatMap { log.records[$0] } == records(list))
    #expect(log.records.count == count)
  }

  @Test func anyListsComeBackAsTheyWere() {
    var random = SeededGenerator()
    for _ in 0..<100 {
      var log = ShownLog()
      let offsetMax = Int64.random(in: 1...40, using: &random)
      for _ in 0..<30 {
        var list = records(
          (0..<Int.random(in: 1...20, using: &random)).map { _ in
            (Int64.random(in: 0...offsetMax, using: &random), .random(in: 1...3, using: &random))
          })
        if !random.oneIn(4) { list.sort { $0.offset < $1.offset } }
        let stretches = take(list, into: &log)
        #expect(stretches.allSatisfy { !$0.isEmpty })
        #expect(stretches.flatMap { log.records[$0] } == list)
      }
    }
  }
}
