import Foundation

@testable import ChallengesTests

/// The trade-off between messages and latency in challenges 3d and 3e, in virtual time.
final class BroadcastBenchmarks: Benchmark {
  func testWindows() throws {
    for window in Self.sizes(50, 100, 150, 200, 300, 500, 800, 1_200, 1_500) {
      let load = try BroadcastLoad(window: window, seconds: Self.isFull ? 20 : 1)
      print(
        "broadcast window=\(window)",
        String(format: "%.3f messages per operation", load.messageRate),
        "median \(load.latency(of: 0.5)) ms", "p95 \(load.latency(of: 0.95)) ms",
        "max \(load.latency(of: 1)) ms", separator: "  ")
    }
  }
}
