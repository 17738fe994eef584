import Maelstrom
import TestSupport
import Testing

/// Measures how soon after the last partition every acknowledged record can be polled at every
/// node.
///
/// Clients send requests while the network is repeatedly partitioned and healed. After the final
/// heal only the nodes send messages. Time is virtual, so the figures are the same on every
/// machine; `ReplicationBenchmarks` prints all of them.
@Suite struct ClusterConvergenceTests {
  struct Figures {
    /// Seconds, in order.
    var times: [Double] = []
    var messagesPerOperation = 0.0

    func quantile(_ hundredths: Int) -> Double {
      times[min(times.count - 1, times.count * hundredths / 100)]
    }
  }

  static func measure(
    nodeCount: Int, rate: Int, latency: Latency, partitionInterval: Duration, seeds: Range<UInt64>
  ) throws -> Figures {
    var figures = Figures()
    var messageCount = 0
    var requestCount = 0
    for seed in seeds {
      let plan = ClusterPlan(
        nodeCount: nodeCount, keyCount: 10, latency: latency, partitionInterval: partitionInterval,
        duration: .seconds(8), rate: rate)
      let simulation = try ClusterSimulation(plan, seed: seed)
      try simulation.run()
      try simulation.network.require(
        simulation.failures.isEmpty, "\(simulation.failures)")
      messageCount += simulation.network.serverMessageCount
      requestCount += simulation.requestCount
      let time = try #require(simulation.convergenceTime, "seed \(seed)")
      figures.times.append(time / .seconds(1))
    }
    figures.times.sort()
    figures.messagesPerOperation = Double(messageCount) / Double(requestCount)
    return figures
  }

  /// A node retransmits at most half a second after the heal, and its peers receive the update soon
  /// after.
  @Test(arguments: [2, 3, 5])
  func everythingIsSeenAboutASecondAfterTheHeal(nodeCount: Int) throws {
    for latency in [Latency.constant(.zero), .exponential(mean: .milliseconds(10))] {
      let figures = try Self.measure(
        nodeCount: nodeCount, rate: 50, latency: latency, partitionInterval: .seconds(3),
        seeds: 0..<UInt64(Effort.rounds(1)))
      #expect(figures.quantile(50) < 1)
      #expect(figures.quantile(90) < 1.5)
      #expect(figures.quantile(100) < 3)
    }
  }

}
