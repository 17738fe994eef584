import TestSupport
import Testing

@testable import MKNode

/// A warm node does not grow its heap, except for the records that it stores.
///
/// Method: the C library's heap statistics are compared before and after thousands of requests.
/// Each test runs in its own process, because other tests would disturb the statistics. They do not
/// show temporary allocations; `scripts/allocations` limits those.
@Suite struct AllocationTests {
  /// The tolerance between two measurements, which can differ by a few bytes.
  ///
  /// Leaking even the smallest allocation, 32 bytes, in each of a thousand requests would far
  /// exceed it.
  static let noiseByteCount = 1_000

  /// Returns the smallest change in heap size over five runs of `body`.
  ///
  /// One-time allocations elsewhere in the process affect only some runs, but a leak affects all.
  static func smallestGrowth(_ body: () -> Void) throws -> Int {
    var smallest = Int.max
    for _ in 0..<5 {
      let before = try HeapStatistics.settledByteCount()
      body()
      smallest = min(smallest, abs(try HeapStatistics.allocatedByteCount() - before))
    }
    return smallest
  }

  /// Ten short and long keys, some of which share a prefix.
  static let keys = (0..<5).map { "\($0)" } + (0..<5).map { "a topic with partition \($0)" }

  /// A line for each key, in Maelstrom's form.
  static func lines(_ body: (String) -> String) -> [UInt8] {
    keys.flatMap { key in
      Array((#"{"id":1,"src":"c1","dest":"n0","body":{"# + body(key) + ",\"msg_id\":7}}\n").utf8)
    }
  }

  static func sends() -> [UInt8] {
    lines { #""key":"\#($0)","msg":1,"type":"send""# }
  }

  /// A node whose logs have segments of the largest size, with room for another 800 records.
  static func warmNode() -> NodeInProcess {
    var node = NodeInProcess.initialized()
    let sends = sends()
    for _ in 0..<4_900 { node.serve(sends) { _ in } }
    return node
  }

  @Test func heapAccountingSeesLiveAllocations() async {
    await #expect(processExitsWith: .success) {
      let before = try HeapStatistics.settledByteCount()
      let kept = (0..<1_000).map { _ in [UInt8](repeating: 1, count: 500) }
      let growth = try HeapStatistics.allocatedByteCount() - before
      withExtendedLifetime(kept) {
        #expect(growth >= 500_000 && growth < 600_000)
      }
    }
  }

  @Test func warmPollsCommitsAndListsDoNotGrowTheHeap() async {
    await #expect(processExitsWith: .success) {
      var node = AllocationTests.warmNode()
      let all = AllocationTests.keys.map { #""\#($0)":4890"# }.joined(separator: ",")
      let names = AllocationTests.keys.map { "\"\($0)\"" }.joined(separator: ",")
      let text =
        AllocationTests.lines { #""offsets":{"\#($0)":4890},"type":"poll""# }
        + AllocationTests.lines { _ in #""offsets":{\#(all)},"type":"poll""# }
        + AllocationTests.lines { #""offsets":{"\#($0)":4890},"type":"commit_offsets""# }
        + AllocationTests.lines { _ in #""keys":[\#(names)],"type":"list_committed_offsets""# }
      // The first pass allocates the buffers.
      node.serve(text) { _ in }
      var replyByteCount = 0
      let growth = try AllocationTests.smallestGrowth {
        for _ in 0..<60 { node.serve(text) { replyByteCount += $0.byteCount } }
      }
      #expect(growth < AllocationTests.noiseByteCount)
      #expect(node.counts.polls == 20 * 301 && replyByteCount > 1_000_000)
    }
  }

  @Test func warmSendsGrowTheHeapOnlyBySegments() async {
    await #expect(processExitsWith: .success) {
      var node = AllocationTests.warmNode()
      let sends = AllocationTests.sends()
      let allocated = node.statistics.allocatedByteCount
      let growth = try AllocationTests.smallestGrowth {
        for _ in 0..<160 { node.serve(sends) { _ in } }
      }
      #expect(growth < AllocationTests.noiseByteCount)
      #expect(node.statistics.allocatedByteCount == allocated)
      #expect(node.counts.sends == 57_000)
    }
  }
}
