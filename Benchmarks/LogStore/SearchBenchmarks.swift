import LogStore
import XCTest

/// The cost of a poll against the length of its log.
///
/// A poll finds its segment by binary search. Within the segment it subtracts if the offsets are consecutive,
/// and searches if they have gaps.
final class SearchBenchmarks: LogStoreBenchmark {
  /// The baseline: one array of offsets for a binary search, and the records in wire form in another.
  private struct FlatLog {
    var offsets: [Int64] = []
    var starts: [Int] = [0]
    var bytes: [UInt8] = []

    mutating func append(at offset: Int64) {
      offsets.append(offset)
      bytes += "[\(offset),1]".utf8
      starts.append(bytes.count)
    }

    /// Returns the length plus the last digit of the first record at or after an offset.
    func poll(from offset: Int64) -> Int {
      var low = 0
      var high = offsets.count
      while low < high {
        let middle = (low + high) / 2
        if offsets[middle] < offset { low = middle + 1 } else { high = middle }
      }
      return starts[low + 1] - starts[low] + Int(bytes[starts[low + 1] - 4])
    }
  }

  /// Polls one record from random offsets, and reads a byte of it.
  func testByLengthOfTheLog() throws {
    var jobs: [Job] = []
    let payload: [UInt8] = [0x31]
    for count in Self.sizes(1_000, 10_000, 100_000, 1_000_000, 10_000_000) {
      for stepMax in [1, 5] {
        let (boxed, logs) = LogTable.withLogs([Self.key])
        var flat = FlatLog()
        var steps = Walk(stepMax)
        var last: Int64 = -1
        for _ in 0..<count {
          last += Int64(1 + steps.next())
          XCTAssertTrue(boxed.table.append(payload.span.bytes, to: logs[0], at: Offset(last)))
          flat.append(at: last)
        }
        jobs.append(
          job(
            "search  records \(count), \(stepMax == 1 ? "consecutive" : "random gaps")",
            Self.operationCount,
            ours: {
              var walk = Walk(Int(last) + 1)
              var sum = 0
              for _ in 0..<Self.operationCount {
                // A limit of one byte returns exactly one record.
                _ = boxed.table.forEachRange(
                  of: logs[0], from: Offset(Int64(walk.next())), byteLimit: 1
                ) {
                  sum &+=
                    $0.byteCount
                    + Int($0.unsafeLoad(fromByteOffset: $0.byteCount - 4, as: UInt8.self))
                }
              }
              return sum
            },
            naive: {
              var walk = Walk(Int(last) + 1)
              var sum = 0
              for _ in 0..<Self.operationCount { sum &+= flat.poll(from: Int64(walk.next())) }
              return sum
            }))
      }
    }
    try measure(jobs)
  }
}
