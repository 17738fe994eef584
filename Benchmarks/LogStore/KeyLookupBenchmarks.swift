import LogStore
import XCTest

/// From a key to its log: by the number of logs and by the length of keys, hits and misses.
///
/// The twin's dictionary holds the very arrays that it is asked for, so a hit compares no bytes.
final class KeyLookupBenchmarks: LogStoreBenchmark {
  func testByNumberOfLogs() throws {
    var jobs: [Job] = []
    for count in Self.sizes(10, 100, 1_000, 10_000, 100_000, 1_000_000) {
      jobs.append(lookups("lookup  logs \(count)", keys: Self.keys(count)))
    }
    try measure(jobs)
  }

  func testByLengthOfTheKey() throws {
    var jobs: [Job] = []
    for byteCount in [1, 4, 8, 9, 16, 64, 1_000] {
      let keys = (0..<100).map { number in
        [UInt8(number)] + Array(repeating: UInt8(0x61), count: byteCount - 1)
      }
      jobs.append(lookups("lookup  key \(byteCount) B", keys: keys))
    }
    try measure(jobs)
  }

  func testMisses() throws {
    let count = Self.isFull ? 100_000 : 1_000
    let all = Self.keys(count * 2)
    try measure(lookups("lookup  half of them missing", keys: Array(all[..<count]), asked: all))
  }

  func lookups(_ shape: String, keys: [[UInt8]], asked: [[UInt8]]? = nil) -> Job {
    let asked = asked ?? keys
    let (boxed, logs) = LogTable.withLogs(keys)
    // The checksum only counts the hits.
    let isEachLogFound = zip(keys, logs).allSatisfy { key, log in
      boxed.table.logIndex(of: key.span.bytes) == log
    }
    XCTAssertTrue(isEachLogFound && boxed.table.statistics.logCount == keys.count, shape)
    var naive: [[UInt8]: Int] = [:]
    for (number, key) in keys.enumerated() { naive[key] = number }
    return job(
      shape, Self.operationCount,
      ours: {
        var walk = Walk(asked.count)
        var found = 0
        for _ in 0..<Self.operationCount {
          let key = asked[walk.next()]
          found &+= boxed.table.logIndex(of: key.span.bytes) == nil ? 0 : 1
        }
        return found
      },
      naive: {
        var walk = Walk(asked.count)
        var found = 0
        for _ in 0..<Self.operationCount {
          found &+= naive[asked[walk.next()]] == nil ? 0 : 1
        }
        return found
      })
  }

  /// The longest of all first sights of a key: what a client waits when the index doubles.
  func testLongestInsertion() throws {
    let keys = Self.keys(Self.isFull ? 1_000_000 : 1_000)
    let longest: Contender = .sampling("LogStore") {
      let (boxed, _) = LogTable.withLogs([])
      defer { XCTAssertEqual(boxed.table.statistics.logCount, keys.count) }
      return Sample(longestOf: keys.count) { index in
        let key: [UInt8] = keys[index]
        _ = boxed.table.logIndex(creating: key.span.bytes)
        return 1
      }
    }
    try measure(Job("new key  longest of \(keys.count)", itemCount: 1, [longest]))
  }
}
