import NodeServices
import Platform
import TestSupport
import Testing

@testable import Cluster

/// The network beside a naive one, on traffic of clients, nodes and services, with cuts, kills, losses,
/// copies and messages held back, all at once.
@Suite struct NetworkNaiveTwinTests {
  private func drawOptions(_ random: inout SeededGenerator) -> NetworkOptions {
    NetworkOptions(
      nodeCount: Int.random(in: 1...5, using: &random),
      latency: random.pick([0, 0.4, 1, 7, 30]),
      distribution: random.pick(NetworkOptions.Distribution.allCases),
      delivery: random.pick(NetworkOptions.Delivery.allCases),
      loss: random.pick([0, 0.1]), duplication: random.pick([0, 0.2]),
      reordering: random.pick([0, 0.3]))
  }

  @Test func bothDeliverTheSameAtTheSameTimes() {
    var random = SeededGenerator()
    for _ in 0..<Effort.rounds(20) {
      let options = drawOptions(&random)
      let seed = random.next()
      var network = ClusterNetwork(options, seed: seed)
      var twin = NaiveNetwork(options, seed: seed)
      var arrivals: [Arrival] = []
      var time: UInt64 = 0
      for number in 0..<150 {
        // Each at a nanosecond of its own within a microsecond, as latencies are whole milliseconds: what
        // comes first of two things at once is not laid down.
        time += UInt64.random(in: 1...3_000, using: &random) * 1000
        let now = time + UInt64(number)
        arrivals += network.arrivals(until: Instant(nanoseconds: now))
        if random.oneIn(8) {
          change(&network, &twin, at: now, &random)
        } else {
          send("\(number)", &network, &twin, at: now, &random)
        }
        checkThatNothingIsMissing(network, twin)
      }
      arrivals += network.arrivals(until: .distantFuture)
      checkThatNothingIsMissing(network, twin)
      compare(arrivals, network, twin)
    }
  }

  private func send(
    _ text: String, _ network: inout ClusterNetwork, _ twin: inout NaiveNetwork, at time: UInt64,
    _ random: inout SeededGenerator
  ) {
    let nodeCount = network.options.nodeCount
    let node = Endpoint.node(Int.random(in: 0..<nodeCount, using: &random))
    let other = Endpoint.node(Int.random(in: 0..<nodeCount, using: &random))
    let service = Endpoint.service(random.pick(Services.Name.allCases))
    let (source, destination) = random.pick([
      (node, other), (node, other), (node, service), (service, node), (.client(7), node),
    ])
    network.send(text, from: source, to: destination, at: Instant(nanoseconds: time))
    twin.send(text, from: source, to: destination, at: time)
  }

  /// Cuts or heals everything that a partition cuts, or ends or starts a node.
  private func change(
    _ network: inout ClusterNetwork, _ twin: inout NaiveNetwork, at time: UInt64,
    _ random: inout SeededGenerator
  ) {
    let nodeCount = network.options.nodeCount
    let now = Instant(nanoseconds: time)
    let isOn = random.oneIn(2)
    if random.oneIn(3) {
      let node = Int.random(in: 0..<nodeCount, using: &random)
      network.setRunning(!isOn, node: node, at: now)
      twin.changes.append(
        NaiveNetwork.Change(time: time, source: nil, destination: .node(node), isOn: isOn))
      return
    }
    let grudge = Grudge(random.pick(Grudge.Shape.allCases), nodeCount: nodeCount, random: &random)
    // As Maelstrom's, a partition takes the place of the one before.
    network.heal(.partition, at: now)
    if isOn { network.cut(grudge.links, at: now) }
    for source in 0..<nodeCount {
      for destination in 0..<nodeCount {
        twin.changes.append(
          NaiveNetwork.Change(
            time: time, source: .node(source), destination: .node(destination),
            isOn: isOn && grudge.links.contains(from: source, to: destination)))
      }
    }
  }

  /// Each message that was sent has arrived, is lost for one reason, or is under way.
  private func checkThatNothingIsMissing(_ network: borrowing ClusterNetwork, _ twin: NaiveNetwork)
  {
    let counts = network.counts
    func endedCount(_ counts: MessageCounts) -> Int {
      counts.delivered + counts.lostToPartitions + counts.lostByChance + counts.lostToKills
    }
    let (all, servers) = (counts.all, counts.servers)
    let (inFlight, loggedCount) = (network.inFlightCount, network.log.entries.count)
    #expect(all.sent == twin.sentCount)
    #expect(all.sent + all.duplicated == endedCount(all) + inFlight)
    #expect(loggedCount == endedCount(servers))
    let byKind = counts.byKind.reduce(into: MessageCounts()) { $0 += $1 }
    #expect(byKind == servers)
  }

  private func compare(
    _ arrivals: [Arrival], _ network: borrowing ClusterNetwork, _ twin: NaiveNetwork
  ) {
    var (expected, cutCount, killCount) = ([Arrival](), 0, 0)
    for number in 0..<network.endpoints.count {
      let outcome = twin.outcome(at: network.endpoints.endpoint(number))
      expected += outcome.arrivals
      cutCount += outcome.cutCount
      killCount += outcome.killCount
    }
    // Of what arrives in the same moment at different receivers, either may be fetched first.
    #expect(arrivals.map(\.description).sorted() == expected.map(\.description).sorted())
    let all = network.counts.all
    #expect(all.lostToPartitions == cutCount)
    #expect(all.lostToKills == killCount)
    #expect(all.lostByChance == twin.lostByChanceCount)
  }
}
