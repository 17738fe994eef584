import MKNodeServices
import MKPlatform
import TestSupport
import Testing

@testable import MKCluster

/// Compares the network with a naive one, on traffic of clients, nodes and services, with partitions, kills,
/// losses, duplicates and reordering.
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
        // Each event gets its own nanosecond, because latencies are whole milliseconds and the order of
        // simultaneous events is unspecified.
        time += UInt64.random(in: 1...3_000, using: &random) * 1000
        let now = time + UInt64(number)
        arrivals += network.arrivals(until: Instant(nanoseconds: now))
        if random.oneIn(8) {
          change(&network, &twin, at: now, &random)
        } else {
          send("\(number)", &network, &twin, at: now, &random)
        }
        checkThatEveryMessageIsAccountedFor(network, twin)
      }
      arrivals += network.arrivals(until: .distantFuture)
      checkThatEveryMessageIsAccountedFor(network, twin)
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

  /// Begins or heals a partition, or kills or restarts a node.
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
    // As in Maelstrom, a partition replaces the previous one.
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

  /// Each message that was sent has arrived, is lost for one reason, or is in flight.
  private func checkThatEveryMessageIsAccountedFor(
    _ network: borrowing ClusterNetwork, _ twin: NaiveNetwork
  ) {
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
    var (expected, partitionCount, killCount) = ([Arrival](), 0, 0)
    for number in 0..<network.endpoints.count {
      let outcome = twin.outcome(at: network.endpoints.endpoint(number))
      expected += outcome.arrivals
      partitionCount += outcome.partitionCount
      killCount += outcome.killCount
    }
    // Simultaneous arrivals at different receivers may be fetched in any order.
    #expect(arrivals.map(\.description).sorted() == expected.map(\.description).sorted())
    let all = network.counts.all
    #expect(all.lostToPartitions == partitionCount)
    #expect(all.lostToKills == killCount)
    #expect(all.lostByChance == twin.lostByChanceCount)
  }
}
