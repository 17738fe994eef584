import MKPlatform
import TestSupport
import Testing

@testable import Maelstrom

/// Networks in virtual time.
@Suite struct NetworkTests {
  /// Nodes that forward messages on request, and report what they have received and when.
  private static func gossip(_ node: isolated Node) {
    var heard: [String] = []
    node.on("tell") { message in
      let value = try message.value("value", as: String.self)
      for peer in node.peers { node.send("hear", ["value": value], to: peer) }
      return .reply("tell_ok")
    }
    node.on("hear") { message in
      heard.append(try message.value("value"))
      return .nothing
    }
    node.on("heard") { _ in .reply("heard_ok", ["heard": heard, "at": "\(node.time)"]) }
    node.on("random") { _ in
      .reply("random_ok", ["number": Int.random(in: 0..<1 << 50, using: &node.random)])
    }
    node.on("time") { _ in .reply("time_ok", ["time": Int(node.timeSince1970 / .seconds(1))]) }
  }

  private func network(seed: UInt64 = 1, nodes: Int = 3) throws -> Network {
    try Network.simulated(seed: seed, nodes: nodes, Self.gossip)
  }

  /// Tells a node a value, and lets a second pass.
  private func tell(_ network: Network, _ name: String, _ value: String) throws {
    try network.client().call("tell", ["value": value], to: name)
    network.run(for: .seconds(1))
  }

  private func heard(_ network: Network, _ name: String) throws -> [String] {
    try network.client().call("heard", to: name).value("heard")
  }

  @Test func theSameSeedIsTheSameRun() throws {
    func run(_ seed: UInt64) throws -> String {
      let network = try network(seed: seed, nodes: 5)
      network.latency = .exponential(mean: .milliseconds(20))
      network.lossRate = 0.2
      network.duplicationRate = 0.2
      network.keepPartitioning(every: .milliseconds(300))
      let client = network.client()
      var text = ""
      for number in 0..<100 {
        try client.call("tell", ["value": "\(number)"], to: network.names[number % 5])
        network.run(for: .milliseconds(20))
      }
      for name in network.names {
        text += "\(try client.call("heard", to: name)) \(try client.call("random", to: name))"
      }
      return text
    }
    let seed = TestSeed.draw()
    #expect(try run(seed) == run(seed), "SEED=\(seed)")
    #expect(try run(seed) != run(seed &+ 1), "SEED=\(seed)")
  }

  @Test func messagesHaveTheConfiguredLatency() throws {
    let network = try network()
    network.latency = .constant(.milliseconds(100))
    let before = network.time
    try network.client().call("tell", ["value": "a"], to: "n0")
    #expect(network.time == before, "clients do not wait")
    network.run(for: .milliseconds(99))
    #expect(try heard(network, "n1") == [])
    network.run(for: .milliseconds(1))
    #expect(try heard(network, "n1") == ["a"])
    #expect(network.serverMessageCount == 2)
  }

  @Test func partitionsHoldMessagesBack() throws {
    let network = try network()
    network.partition(["n0", "n1"], ["n2"])
    try tell(network, "n0", "a")
    #expect(try heard(network, "n1") == ["a"])
    #expect(try heard(network, "n2") == [])
    network.heal()
    try tell(network, "n0", "b")
    #expect(try heard(network, "n2") == ["b"])
    network.blockLink(from: "n1", to: "n0")
    try tell(network, "n1", "c")
    try tell(network, "n0", "d")
    #expect(try heard(network, "n0") == [])
    #expect(try heard(network, "n1") == ["a", "b", "d"])
  }

  @Test func partitionsKeepTheirIntervalAfterAHeal() throws {
    let network = try network(nodes: 5)
    for _ in 0..<3 {
      network.heal()
      network.keepPartitioning(every: .seconds(1))
    }
    var changeCount = 0
    while network.time < .seconds(300) {
      let blockedLinks = network.blockedLinks
      network.run(atMost: .seconds(2)) { network.blockedLinks != blockedLinks }
      changeCount += 1
    }
    #expect((250...350).contains(changeCount))
  }

  @Test func lossAndDuplicationFollowTheirRates() throws {
    let network = try network(nodes: 2)
    network.lossRate = 0.5
    network.duplicationRate = 0.5
    let client = network.client()
    for number in 0..<1_000 { try client.call("tell", ["value": "\(number)"], to: "n0") }
    let heard = try heard(network, "n1")
    let distinctCount = Set(heard).count
    #expect((400...600).contains(distinctCount))
    #expect((170...330).contains(heard.count - distinctCount))
  }

  @Test func aNodeThatIsKilledBeginsAnew() throws {
    let network = try network()
    try tell(network, "n0", "a")
    network.kill("n1")
    #expect(throws: RPCError(.timeout, "n1 has not answered \"heard\"")) {
      try heard(network, "n1")
    }
    try network.restart("n1")
    #expect(try heard(network, "n1") == [])
    #expect(try heard(network, "n2") == ["a"])
    try network.restart("n2")
    #expect(try heard(network, "n2") == [], "a node that runs is killed first")
  }

  @Test func tasksThatHandlersStartResumeAfterWaiting() throws {
    let network = try Network.simulated(seed: 1, nodes: 1) { node in
      let store = KeyValueStore(.linearizable, of: node)
      node.on("add") { message in
        _ = Task {
          try await node.sleep(for: .seconds(1))
          let sum = try await store.update("sum", from: 0) { $0 + 1 }
          node.reply("add_ok", ["sum": sum], to: message)
        }
        return .nothing
      }
    }
    let client = network.client()
    for sum in 1...100 {
      #expect(try client.call("add", to: "n0").value("sum", as: Int.self) == sum)
    }
    #expect(network.time == .seconds(100))
  }

  @Test func aNodeThatIsPausedServesLater() throws {
    let network = try network()
    network.pause("n1")
    try tell(network, "n0", "a")
    network.resume("n1")
    #expect(try heard(network, "n1") == ["a"])
  }

  @Test func clocksOnTheWallMayDiffer() throws {
    let network = try network()
    network.setClock(of: "n1", ahead: .seconds(100))
    let client = network.client()
    let times = try ["n0", "n1"].map { try client.call("time", to: $0).value("time", as: Int.self) }
    #expect(times[1] - times[0] == 100)
    #expect(times[0] == 1_767_225_600)
  }

  @Test func failuresNameTheSeed() throws {
    do {
      try Network.simulate(seeds: 10, nodes: 1, Self.gossip) { network in
        try network.require(false, "it is \(network.seed)")
      }
      Issue.record("no seed failed")
    } catch let failure as SimulationFailure {
      #expect("\(failure)".contains("seed \(failure.seed)") && "\(failure)".contains("it is"))
    }
  }

  @Test func aFailureSaysWhyItsSeedMayNotRepeatIt() {
    let cause = UnmetRequirement(description: "wrong")
    let text = SimulationFailure(seed: 3, time: .seconds(2), cause: cause).description
    #expect(
      text.hasPrefix("seed 3, after 2.0 seconds: wrong (SEED=3 in the environment repeats it)"))
    #expect(text.contains("plain Task") && text.contains("Dictionary or a Set"))
  }

  @Test func eventsAreOrderedByTimeAndThenByInsertion() {
    var random = SeededGenerator()
    var queue = EventQueue<Int>()
    var expected: [(time: UInt64, number: Int)] = []
    for number in 0..<1_000 {
      let time = UInt64.random(in: 0..<50, using: &random)
      queue.add(number, at: Instant(nanoseconds: time))
      expected.append((time, number))
    }
    var order: [Int] = []
    while let (number, _) = queue.popDue(at: .distantFuture) { order.append(number) }
    #expect(order == expected.sorted { ($0.time, $0.number) < ($1.time, $1.number) }.map(\.number))
  }

  @Test func aCallInAnActionCanOutlastTheEnclosingRun() throws {
    let network = try Network.simulated(seed: 1, nodes: 1) { node in
      node.on("slow") { _ in
        try await node.sleep(for: .milliseconds(200))
        return .reply("slow_ok")
      }
    }
    let client = network.client()
    var reply: Message?
    network.after(.milliseconds(900)) { reply = try? client.call("slow", to: "n0") }
    network.run(for: .seconds(1))
    #expect(reply?.type == "slow_ok" && network.time == .milliseconds(1_100))
    network.run(for: .seconds(1))
    #expect(network.time == .milliseconds(2_100))
  }
}
