import Foundation
import LogStore
import Synchronization
import XCTest

/// Nodes on several threads that share their logs: two readers beside one.
///
/// An item is a poll. Each reader answers the same polls, so the wall time stays the same if
/// readers do not wait for each other. That needs an idle processor for each thread.
final class ReadLockBenchmarks: NodeBenchmark {
  private static let roundCount = isFull ? 500 : 2
  private static let batchCount = 256
  private static let polls = requests { index in
    let offsets = (0..<10).map { "\"\((index + $0) % 100)\":\($0 * 2)" }.joined(separator: ",")
    return #""offsets":{\#(offsets)},"type":"poll""#
  }

  func testOneReader() throws { try compare(readerCount: 1) }
  func testTwoReaders() throws { try compare(readerCount: 2) }

  private func compare(readerCount: Int) throws {
    let threads: Contender = .sampling("ours") {
      let logs = Logs(seed: 1)
      var node = ServedNode(logs: logs)
      let records = Self.requests(count: 2_000) { #""key":"\#($0 % 100)","msg":1,"type":"send""# }
      _ = try? node.replies(to: Self.initLine + records)
      let expected = (try? node.replies(to: Self.polls))?.count ?? 0
      XCTAssertGreaterThan(expected, 1_000 * Self.batchCount / 2)

      let polledByteCount = Atomic(0)
      let reader: @Sendable () -> Void = {
        polledByteCount.add(Self.answer(Self.polls, on: logs), ordering: .relaxed)
      }
      let sample: Sample = Sample(.wall) {
        LockBenchmarks.onThreads(Array(repeating: reader, count: readerCount))
        return polledByteCount.load(ordering: .relaxed)
      }
      XCTAssertEqual(sample.checksum, readerCount * Self.roundCount * expected)
      return sample
    }
    try measure(
      Job(
        "read lock  readers \(readerCount)",
        itemCount: readerCount * Self.roundCount * Self.batchCount, [threads]))
  }

  /// Answers a batch again and again on a node of its own, and returns the bytes of the replies.
  private static func answer(_ batch: [UInt8], on logs: Logs) -> Int {
    var node = ServedNode(logs: logs)
    _ = try? node.replies(to: initLine)
    var byteCount = 0
    for _ in 0..<roundCount { try? node.serve(batch) { byteCount += $0.byteCount } }
    return byteCount
  }

  private static func requests(count: Int = batchCount, _ body: (Int) -> String) -> [UInt8] {
    (0..<count).flatMap {
      #"{"id":1,"src":"c1","dest":"n0","body":{\#(body($0)),"msg_id":2}}\#n"#.utf8
    }
  }
}
