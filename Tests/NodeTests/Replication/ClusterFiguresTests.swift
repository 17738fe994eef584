import Maelstrom
import TestSupport
import Testing

@testable import MKNode

/// Measures how many messages a cluster needs, and how long a record takes to become visible
/// everywhere.
///
/// Time is virtual, so the figures are the same on every machine. One of each kind is checked against
/// its limit here, and `ReplicationBenchmarks` prints all of them.
@Suite struct ClusterFiguresTests {
  struct Figures {
    var messagesPerOperation = 0.0
    /// Milliseconds until a record could be polled at every node.
    var median = 0.0
    var p99 = 0.0
    /// The number of offsets used per record.
    var offsetsPerRecord = 0.0
  }

  static func measure(
    nodeCount: Int, rate: Int, interval: Int64 = 45, latency: Latency = .constant(.zero),
    seconds: Int = 20
  ) throws -> Figures {
    var plan = ClusterPlan(
      nodeCount: nodeCount, keyCount: 10, latency: latency, rate: rate)
    plan.duration = .seconds(min(seconds, 20_000 / rate + 2))
    plan.options.interval = interval * 1_000_000
    let simulation = try ClusterSimulation(plan, seed: 1)
    var waiting: (key: Int, offset: Int64, since: Duration)?
    var sampled = 0
    var times: [Double] = []
    simulation.watch = { simulation in
      if let record = waiting {
        let isSeen = (0..<nodeCount).allSatisfy {
          simulation.shows(record.offset, of: record.key, at: $0)
        }
        guard isSeen else { return }
        times.append((simulation.network.time - record.since) / .milliseconds(1))
        waiting = nil
      } else if simulation.requestCount >= sampled + 20,
        let last = simulation.lastAcknowledged
      {
        sampled = simulation.requestCount
        waiting = (last.key, last.offset, simulation.network.time)
      }
    }
    try simulation.run()
    try simulation.network.require(
      simulation.failures.isEmpty, "\(simulation.failures)")
    var figures = Figures()
    figures.messagesPerOperation =
      Double(simulation.network.serverMessageCount) / Double(simulation.requestCount)
    figures.offsetsPerRecord = simulation.checker.offsetsPerRecord
    times.sort()
    try simulation.network.require(!times.isEmpty, "no sampled record became visible")
    figures.median = times[times.count / 2]
    figures.p99 = times[times.count * 99 / 100]
    return figures
  }

  @Test(arguments: [2, 3] + (Effort.isFull ? [5] : []))
  func aTenthOfAMessagePerOperationIsEnough(nodeCount: Int) throws {
    // The first and last messages of a run weigh more in a larger cluster, so it runs longer.
    let seconds = Effort.fullRounds(nodeCount < 5 ? 2 : 8)
    let figures = try Self.measure(nodeCount: nodeCount, rate: 1_000, seconds: seconds)
    #expect(figures.messagesPerOperation <= 0.1)
    // Offsets stay as dense as the traffic allows.
    #expect(figures.offsetsPerRecord <= 2)
    if nodeCount == 2 { #expect(figures.p99 <= 100) }
  }

  /// Its interval is so long that a request for acknowledgements could follow each update.
  @Test func aLargeClusterUnderLightLoadSendsLittleButUpdates() throws {
    #expect(try Self.measure(nodeCount: 5, rate: 100, seconds: 10).messagesPerOperation <= 0.6)
  }
}
