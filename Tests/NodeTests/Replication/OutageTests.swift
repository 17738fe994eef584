import TestSupport
import Testing

@testable import MKNode
@testable import Maelstrom

/// On links without a speed limit, replication resumes soon after a loss, whatever was lost before.
@Suite struct OutageTests {
  /// Nodes without journals, on a network with a constant latency.
  private final class Cluster {
    let network: Network
    private let states: [NodeState]
    private let latency: Duration
    private var recordCount = 0

    /// - Parameter firstLimitOfN1: the memory limit of n1 until it is restarted.
    init(nodeCount: Int = 2, latency: Duration, firstLimitOfN1: Int = .max) throws {
      self.latency = latency
      states = (0..<nodeCount).map { _ in NodeState() }
      network = try Network(seed: 1, nodes: nodeCount) { [states] name, clock, seed in
        let state = states[Int(name.dropFirst()) ?? 0]
        return SimulatedNode(
          on: clock, ClusterOptions(incarnation: Int64(seed >> 12)), state,
          logByteCountMax: name == "n1" && state.startCount == 0 ? firstLimitOfN1 : .max)
      }
      network.latency = .constant(latency)
      network.run(for: .seconds(3) + latency * 25)
    }

    func send(byteCount: Int, to key: String = "k", at node: String = "n0") {
      recordCount += 1
      let payload = String(repeating: "x", count: byteCount)
      let body = #"{"type":"send","key":"\#(key)","msg":"\#(payload)"}"#
      network.runNode(
        node, input: Array(#"{"src":"c0","dest":"\#(node)","body":\#(body)}\#n"#.utf8))
    }

    /// Sends twenty records per second.
    func load(byteCount: Int, at node: String = "n0", for duration: Duration) {
      let end = network.time + duration
      while network.time < end {
        send(byteCount: byteCount, at: node)
        network.run(for: .milliseconds(50))
      }
    }

    /// Sends a message for another key, which the peers acknowledge although they lack earlier ones.
    func overtakeLostMessages(of node: String = "n0") {
      network.run(for: .milliseconds(50))
      send(byteCount: 1, to: "other", at: node)
      network.run(for: .milliseconds(100))
    }

    func dropNextMessage(longerThan byteCount: Int) {
      network.alter = { [unowned network] line in
        guard line.count > byteCount else { return line }
        network.alter = nil
        return []
      }
    }

    /// Returns the time until every node shows every record, but at most five minutes.
    func timeUntilAllIsVisible() -> Duration {
      let start = network.time
      network.run(atMost: .seconds(300)) {
        states.allSatisfy { $0.logs.statistics.recordCount == recordCount }
      }
      #expect(states.flatMap(\.failures).isEmpty)
      return network.time - start
    }

    /// Drops the messages that are sent on some links while `body` runs.
    func outage(of links: [(from: String, to: String)], _ body: () -> Void) {
      // The network drops a message when it arrives.
      network.after(latency) { [unowned network] in
        for link in links { network.blockLink(from: link.from, to: link.to) }
      }
      body()
      network.after(latency) { [unowned network] in network.heal() }
    }
  }

  private static let bothWays = [("n0", "n1"), ("n1", "n0")]

  /// The twenty lost messages become overdue one by one.
  @Test func theMessagesOfOneOutageCountAsOneLoss() throws {
    let cluster = try Cluster(latency: .milliseconds(500))
    cluster.load(byteCount: 2_000, for: .seconds(4))
    cluster.outage(of: Self.bothWays) { cluster.load(byteCount: 2_000, for: .seconds(1)) }
    cluster.overtakeLostMessages()
    cluster.load(byteCount: 2_000, for: .seconds(3))
    #expect(cluster.timeUntilAllIsVisible() <= .seconds(4))
  }

  @Test func earlierLossesOfSmallMessagesDoNotDelayALargeOne() throws {
    let cluster = try Cluster(latency: .milliseconds(20))
    func load(seconds: Int) {
      for _ in 0..<seconds {
        cluster.send(byteCount: 1_500)
        cluster.network.run(for: .seconds(1))
      }
    }
    for _ in 0..<10 {
      cluster.outage(of: Self.bothWays) { load(seconds: 3) }
      load(seconds: 5)
    }
    let byteCount = Effort.isFull ? 6_000_000 : 600_000
    cluster.dropNextMessage(longerThan: byteCount)
    cluster.send(byteCount: byteCount, to: "large")
    #expect(cluster.timeUntilAllIsVisible() <= .seconds(1))
    #expect(cluster.network.alter == nil, "no message was dropped")
  }

  @Test func aFullPeerThatRestartsWithoutAJournalCatchesUpDespiteALoss() throws {
    let cluster = try Cluster(latency: .milliseconds(50), firstLimitOfN1: 600_000)
    cluster.send(byteCount: 200_000)
    cluster.network.run(for: .seconds(60))
    cluster.dropNextMessage(longerThan: 200_000)
    try cluster.network.restart("n1")
    #expect(cluster.timeUntilAllIsVisible() <= .seconds(3))
    #expect(cluster.network.alter == nil, "no message was dropped")
  }

  /// Each phase of a history has its own writer, record size and outage, and the nodes keep what they have
  /// learnt in earlier phases.
  @Test func everyRecordIsVisibleWithinTenRoundTripsOfTheLastOutage() throws {
    var random = SeededGenerator()
    for _ in 0..<Effort.fullRounds(16) {
      let roundTrip = Duration.seconds(random.pick([0.5, 1, 1.5, 1.5, 2]))
      let cluster = try Cluster(nodeCount: random.oneIn(6) ? 3 : 2, latency: roundTrip / 2)
      for phase in 1...3 {
        let (writer, byteCount) = (
          random.pick(["n0", "n1"]), random.pick([1, 1_500, 2_000, 5_000])
        )
        cluster.load(byteCount: byteCount, at: writer, for: roundTrip * random.pick([0, 1, 1.5]))
        let links = random.oneIn(4) ? [random.pick(Self.bothWays)] : Self.bothWays
        let duration = roundTrip * random.pick([0.5, 0.75, 0.75, 1, 2])
        cluster.outage(of: links) { cluster.load(byteCount: byteCount, at: writer, for: duration) }
        if !random.oneIn(6) { cluster.overtakeLostMessages(of: writer) }
        // The next phase may begin while the nodes still repair this loss.
        if phase < 3, random.oneIn(4) { continue }
        try #require(cluster.timeUntilAllIsVisible() <= roundTrip * 10)
      }
    }
  }
}
