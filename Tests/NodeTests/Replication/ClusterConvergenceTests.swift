import Foundation
import Maelstrom
import TestSupport
import Testing

/// Measures how soon after the last partition every acknowledged record can be polled at every
/// node.
///
/// Clients send requests while the network is repeatedly partitioned and healed. After the final
/// heal only the nodes send messages. Time is virtual, so the figures are the same on every
/// machine; `FIGURES=1` prints all of them for perf-notes.md.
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
      let plan = ClusterSimulation.Plan(
        nodeCount: nodeCount, keyCount: 10, latency: latency, partitionInterval: partitionInterval,
        duration: .seconds(8), rate: rate)
      let simulation = try ClusterSimulation(plan, seed: seed)
      try simulation.run()
      #expect(simulation.checker.failures.isEmpty, "seed \(seed)")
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

  @Test(.enabled(if: ProcessInfo.processInfo.environment["FIGURES"] != nil))
  func print() throws {
    let latencies: [(String, Latency)] = [
      ("0", .constant(.zero)), ("10 ms exponential", .exponential(mean: .milliseconds(10))),
      ("100 ms exponential", .exponential(mean: .milliseconds(100))),
    ]
    for nodeCount in [2, 3, 5] {
      for (name, latency) in latencies {
        for partitionInterval in [300, 3_000] {
          let figures = try Self.measure(
            nodeCount: nodeCount, rate: 200, latency: latency,
            partitionInterval: .milliseconds(partitionInterval), seeds: 0..<100)
          Swift.print(
            "nodes=\(nodeCount) latency=\(name) cuts every \(partitionInterval) ms:",
            String(
              format: "%.2f s, p90 %.2f s, p99 %.2f s, longest %.2f s; %.3f messages an operation",
              figures.quantile(50), figures.quantile(90), figures.quantile(99),
              figures.quantile(100), figures.messagesPerOperation))
        }
      }
    }
  }
}
