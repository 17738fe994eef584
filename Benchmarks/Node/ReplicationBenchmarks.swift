import Foundation
import Maelstrom

@testable import NodeTests

/// Simulated clusters: how many messages they need, and how soon records are visible at every node.
///
/// Time is virtual, so the figures are the same on every machine.
final class ReplicationBenchmarks: Benchmark {
  func testMessagesAndVisibility() throws {
    func report(nodes: Int, rate: Int, interval: Int64 = 45, latency: Int = 0) throws {
      let figures = try ClusterFiguresTests.measure(
        nodeCount: nodes, rate: rate, interval: interval, latency: Self.latency(latency),
        seconds: Self.isFull ? 20 : 1 + 50 / rate)
      print(
        "nodes=\(nodes) rate=\(rate) interval=\(interval) latency=\(latency)  "
          + String(
            format:
              "%.3f messages per operation  visible after %.0f ms  p99 %.0f ms  %.2f offsets per record",
            figures.messagesPerOperation, figures.median, figures.p99, figures.offsetsPerRecord))
    }
    for nodes in [2, 3, 5] {
      for rate in Self.sizes(10, 100, 500, 1_000, 5_000) { try report(nodes: nodes, rate: rate) }
    }
    guard Self.isFull else { return }
    for interval: Int64 in [5, 10, 20, 100, 400] {
      try report(nodes: 2, rate: 1_000, interval: interval)
    }
    for latency in [10, 100] {
      for nodes in [2, 3, 5] { try report(nodes: nodes, rate: 1_000, latency: latency) }
    }
  }

  func testConvergenceAfterPartitions() throws {
    for nodes in Self.isFull ? [2, 3, 5] : [2] {
      for latency in Self.isFull ? [0, 10, 100] : [0] {
        for interval in [300, 3_000] {
          let figures = try ClusterConvergenceTests.measure(
            nodeCount: nodes, rate: Self.isFull ? 200 : 10, latency: Self.latency(latency),
            partitionInterval: .milliseconds(interval), seeds: 0..<(Self.isFull ? 100 : 1))
          print(
            "nodes=\(nodes) latency=\(latency) partitions every \(interval) ms  "
              + String(
                format:
                  "%.3f messages per operation  converged after %.2f s  p90 %.2f s  p99 %.2f s  max %.2f s",
                figures.messagesPerOperation, figures.quantile(50), figures.quantile(90),
                figures.quantile(99), figures.quantile(100)))
        }
      }
    }
  }

  /// Returns an exponential latency with this mean in milliseconds, or no latency for 0.
  private static func latency(_ mean: Int) -> Latency {
    mean == 0 ? .constant(.zero) : .exponential(mean: .milliseconds(mean))
  }
}
