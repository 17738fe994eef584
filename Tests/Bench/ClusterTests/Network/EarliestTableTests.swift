import MKPlatform
import TestSupport
import Testing

@testable import MKCluster

/// Compares the table with a linear search after random changes, for every count up to 33.
@Suite struct EarliestTableTests {
  @Test func theEarliestTimeMatchesALinearSearch() {
    var random = SeededGenerator()
    for count in 1...33 {
      var table = EarliestTable(count: count)
      var times = Array(repeating: Instant.distantFuture, count: count)
      #expect(table.earliest == 0 && table.earliestTime == .distantFuture)
      for _ in 0..<200 {
        let index = Int.random(in: 0..<count, using: &random)
        let time =
          random.oneIn(4)
          ? Instant.distantFuture : Instant(nanoseconds: UInt64.random(in: 0..<10, using: &random))
        table[index] = time
        times[index] = time
        let least = times.min() ?? .distantFuture
        #expect(table[index] == time && table.earliestTime == least)
        #expect(table.earliest == times.firstIndex(of: least))
      }
    }
  }
}
