import Testing

@testable import MKNode

/// How long nodes wait between two messages to each other.
@Suite struct ReplicationOptionsTests {
  /// With 45 ms for two nodes, 25 nodes would wait 13.5 s, and a record would become visible after
  /// 27 s.
  @Test(
    arguments: [
      (2, 45, 45), (3, 45, 135), (5, 45, 450), (9, 45, 1_620), (10, 45, 2_000), (25, 45, 2_000),
      (1_000, 45, 2_000), (2, 5_000, 5_000), (25, 5_000, 5_000),
      (20_000, 60_000, 60_000), (1 << 30, 1, 2_000),
    ] as [(Int, Int64, Int64)])
  func theIdleIntervalGrowsWithTheClusterUpToALimit(
    nodeCount: Int, interval: Int64, expected: Int64
  ) {
    var options = ReplicationOptions()
    options.interval = interval * 1_000_000
    #expect(options.longInterval(nodeCount: nodeCount) == expected * 1_000_000)
  }

  /// Intervals are in milliseconds; with five nodes, each round takes four messages.
  @Test(
    arguments: [
      (2, 0, 45), (2, 11, 45), (2, 99, 45), (2, 100, 1), (5, 47, 450), (5, 48, 45), (5, 399, 45),
      (5, 400, 1),
    ] as [(Int, Int, Int64)])
  func theIntervalShrinksWithTheRequestRate(
    nodeCount: Int, requestCount: Int, expected: Int64
  ) {
    let options = ReplicationOptions()
    let interval = options.interval(afterRequests: requestCount, nodeCount: nodeCount)
    #expect(interval == expected * 1_000_000)
  }
}
