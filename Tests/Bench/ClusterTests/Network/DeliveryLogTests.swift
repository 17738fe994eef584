import MKPlatform
import Testing

@testable import MKCluster

/// The log of the outcomes of the first and the latest messages.
@Suite struct DeliveryLogTests {
  private func log(_ count: Int) -> DeliveryLog {
    var log = DeliveryLog(headCountMax: 4, tailCountMax: 3)
    for number in 0..<count {
      let time = Instant(nanoseconds: UInt64(number))
      log.append(.arrived, link: 1, tag: UInt64(number), sentAt: time, endedAt: time)
    }
    return log
  }

  @Test func theFirstAndTheLatestEntriesAreRetained() {
    for (count, expected) in [
      (0, []), (3, [0, 1, 2]), (4, [0, 1, 2, 3]), (6, [0, 1, 2, 3, 4, 5]),
      (7, [0, 1, 2, 3, 4, 5, 6]), (9, [0, 1, 2, 3, 6, 7, 8]), (10, [0, 1, 2, 3, 7, 8, 9]),
    ] {
      #expect(log(count).entries.map { Int($0.tag) } == expected)
    }
  }

  @Test func theGapCoversTheDroppedEntries() {
    #expect([7, 8, 12].map { log($0).gap } == [nil, 4...4, 4...8])
  }

  @Test func aFullLogStaysWithinItsDocumentedSize() {
    #expect(MemoryLayout<DeliveryLog.Entry>.stride == 32)
  }

  @Test func theOutcomeOfEachMessageIsRecorded() {
    var network = ClusterNetwork(NetworkOptions(nodeCount: 2, latency: 5), seed: 1)
    var links = Links(endpointCount: 2)
    links.insert(from: 0, to: 1)
    network.send("arrives", from: .node(0), to: .node(1), at: 0)
    network.send("waits", from: .node(0), to: .node(1), at: 1)
    network.send("client", from: .client(3), to: .node(0), at: 1)
    network.cut(links, at: 2)
    _ = network.arrivals(until: milliseconds(6))
    network.setRunning(false, node: 0, at: milliseconds(7))
    network.send("ended", from: .node(1), to: .node(0), at: milliseconds(8))
    _ = network.arrivals(until: .distantFuture)
    let entries = network.log.entries
    #expect(entries.map(\.fate) == [.lostToPartition, .arrived, .lostToKill])
    #expect(entries.map(\.sentAt) == [1, 0, milliseconds(8)])
    #expect(entries.map(\.endedAt) == [milliseconds(5), milliseconds(5), milliseconds(13)])
    #expect(entries.map(\.link) == [1, 1, 6])
  }
}
