import TestSupport
import Testing

/// A poll reply holds as many bytes of records as `--max-poll-bytes` allows, summed over all keys,
/// and always at least one record.
///
/// The limit counts the bytes between the brackets of each key: `[0,"a"],[1,"b"]`.
@Suite struct PollLimitTests {
  /// The wire size of each record, for each of a few keys.
  typealias Arrangement = [[Int]]

  /// Returns the number of records of each key that a reply must hold.
  ///
  /// Unlike the node, this model adds one record at a time, in the order of the reply, and includes
  /// it if the reply stays within the limit.
  static func expectedCounts(_ arrangement: Arrangement, limit: Int) -> [Int] {
    var counts = arrangement.map { _ in 0 }
    for (key, sizes) in arrangement.enumerated() {
      for index in sizes.indices {
        var more = counts
        more[key] = index + 1
        guard byteCount(arrangement, more) <= limit || counts.allSatisfy({ $0 == 0 }) else { break }
        counts = more
      }
    }
    return counts
  }

  /// Returns the size of the first `counts` records of each key, including the commas between them.
  static func byteCount(_ arrangement: Arrangement, _ counts: [Int]) -> Int {
    zip(arrangement, counts).reduce(0) { sum, key in
      sum + key.0.prefix(key.1).reduce(0, +) + max(key.1 - 1, 0)
    }
  }

  /// Sends the records and polls all keys.
  ///
  /// Each further poll continues where the previous one ended.
  static func expectReply(_ arrangement: Arrangement, limit: Int, pollCount: Int = 1) {
    var turns: [Turn] = []
    var records: [[String]] = arrangement.map { _ in [] }
    for (key, sizes) in arrangement.enumerated() {
      for (offset, size) in sizes.enumerated() {
        let payload = letters(size - "[\(offset),\"\"]".utf8.count)
        turns.append(.send(payload, to: "\(key)", at: offset))
        records[key].append("[\(offset),\(payload)]")
      }
    }
    var next = arrangement.map { _ in 0 }
    for _ in 0..<pollCount {
      let offsets = next.enumerated().map { "\"\($0)\":\($1)" }.joined(separator: ",")
      let counts = expectedCounts(zip(arrangement, next).map { Array($0[$1...]) }, limit: limit)
      var members: [String] = []
      for (key, count) in counts.enumerated() where count > 0 {
        let polled = records[key].dropFirst(next[key]).prefix(count).joined(separator: ",")
        members.append("\"\(key)\":[\(polled)]")
        next[key] += count
      }
      turns.append(.poll("{\(offsets)}", gives: "{\(members.joined(separator: ","))}"))
    }
    var node = NodeInProcess.initialized(pollByteCountMax: limit)
    expectSame(node.replies(to: turns.requests), turns.replies, "\(arrangement), limit \(limit)")
  }

  /// Returns each limit at which the reply changes, and its neighbours.
  static func limits(of arrangement: Arrangement) -> [Int] {
    var sums: Set<Int> = [0]
    for sizes in arrangement {
      let prefixes = sizes.indices.map { byteCount([sizes], [$0 + 1]) } + [0]
      sums = Set(sums.flatMap { sum in prefixes.map { sum + $0 } })
    }
    let limits: [Int] = sums.flatMap { (sum: Int) in sum - 1...sum + 1 }
    return Set(limits).filter { $0 > 0 }.sorted() + [Int.max]
  }

  /// Covers three keys with up to two records of two sizes.
  ///
  /// The third key varies only with `EFFORT=10`.
  @Test func everyArrangementOfSmallRecordsRespectsEveryLimit() {
    let keys: [[Int]] = [[], [7], [20], [7, 7], [7, 20], [20, 7]]
    for first in keys {
      for second in keys {
        for third in Effort.isExhaustive ? keys : [[7, 20]] {
          let arrangement = [first, second, third]
          for limit in Self.limits(of: arrangement) { Self.expectReply(arrangement, limit: limit) }
        }
      }
    }
  }

  /// Covers records that have a segment of their own and logs with several segments, in various
  /// orders.
  @Test(arguments: [
    [[10, 20_000], [10], [20_000]], [[20_000], [10, 20_000], [10]],
    [[10], [20_000, 10], [20_000, 20_000]], [[70_000, 10, 70_000], [10], [70_000]],
    [[16_384, 16_385], [16_385, 16_384]],
    [Array(repeating: 8_000, count: 10), [1_000], [66_000, 10]],
  ])
  func recordsOfManySegmentsRespectEveryLimit(_ arrangement: Arrangement) {
    for limit in Self.limits(of: arrangement) { Self.expectReply(arrangement, limit: limit) }
  }

  @Test func recordsOfAnySizeRespectAnyLimit() {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(15) {
      let arrangement: Arrangement = (0..<4).map { _ in
        (0..<Int.random(in: 0...4, using: &random)).map { _ in
          let sizes = [7...12, 7...12, 50...300, 16_300...16_400, 65_500...66_000]
          return Int.random(in: random.pick(sizes), using: &random)
        }
      }
      for limit in Self.limits(of: arrangement).shuffled(using: &random).prefix(5) {
        Self.expectReply(arrangement, limit: limit)
      }
    }
  }

  /// A client that continues each key after its last polled record receives all records, under any
  /// limit.
  @Test(arguments: [1, 30, 20_000, 20_013])
  func repeatedPollsReturnAllRecordsOfAllKeys(limit: Int) {
    let arrangement = [[10, 20_000, 10, 10], [20_000], [10, 10, 10], [30_000, 7]]
    Self.expectReply(arrangement, limit: limit, pollCount: 11)
  }
}
