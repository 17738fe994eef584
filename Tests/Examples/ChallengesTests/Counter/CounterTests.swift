import Maelstrom
import TestSupport
import Testing

@testable import MKChallenges

/// Every node's counter converges to the sum of all additions.
@Suite struct CounterTests {
  private static let program = Counter.program(window: .milliseconds(300))

  private static func requireSum(_ sum: Int, _ network: Network) throws {
    for name in network.names {
      let value = try network.client().call("read", to: name).value("value", as: Int.self)
      try network.require(value == sum, "\(name) has \(value), not \(sum)")
    }
  }

  @Test func aSecondAfterAHealAllNodesHaveTheSum() throws {
    try Network.simulate(seeds: Effort.rounds(20), nodes: 3, Self.program) { network in
      var random = NodeRandom(seed: network.seed)
      network.latency = .uniform(mean: .milliseconds(20))
      network.lossRate = 0.2
      network.duplicationRate = 0.2
      network.keepPartitioning(every: .seconds(1))
      let client = network.client()
      var sum = 0
      for _ in 0..<40 {
        let delta = Int.random(in: -5...4, using: &random)
        let name = network.names.randomElement(using: &random) ?? ""
        try client.call("add", ["delta": delta], to: name)
        sum += delta
        network.run(for: .milliseconds(Int.random(in: 0...200, using: &random)))
      }
      network.heal()
      network.lossRate = 0
      network.run(for: .seconds(1))
      try Self.requireSum(sum, network)
    }
  }

  /// The network is a one-way ring.
  @Test func sumsPropagateAroundARing() throws {
    let network = try Network.simulated(seed: 1, nodes: 3, Self.program)
    let client = network.client()
    network.blockLink(from: "n1", to: "n0")
    network.blockLink(from: "n2", to: "n1")
    network.blockLink(from: "n0", to: "n2")
    for (index, name) in network.names.enumerated() {
      try client.call("add", ["delta": 1 << index], to: name)
    }
    network.run(for: .seconds(5))
    try Self.requireSum(7, network)
  }

  @Test func replicatedAdditionsSurviveARestart() throws {
    try Network.simulate(seeds: Effort.rounds(5), nodes: 3, Self.program) { network in
      let client = network.client()
      for round in 1...3 {
        for name in network.names {
          try client.call("add", ["delta": 1], to: name)
          network.run(for: .seconds(2))
          try network.restart(name)
          try client.call("add", ["delta": 10], to: name)
        }
        network.run(for: .seconds(2))
        try Self.requireSum(33 * round, network)
      }
    }
  }

  /// Challenge 4: a hundred operations per second, a third of which are additions.
  @Test func fewMessagesAreEnoughAndThenNone() throws {
    let network = try Network.simulated(seed: 1, nodes: 3, Self.program)
    let client = network.client()
    for number in 0..<330 {
      try client.call("add", ["delta": 1], to: network.names[number * 7 % 3])
      network.run(for: .milliseconds(30))
    }
    network.run(for: .seconds(2))
    #expect(Double(network.serverMessageCount) / 1_000 < 0.3)
    let count = network.serverMessageCount
    network.run(for: .seconds(10))
    #expect(network.serverMessageCount == count)
  }

  @Test func aStoredCounterIsCorrectDespiteStaleReads() throws {
    try Network.simulate(seeds: Effort.rounds(8), nodes: 3, StoredCounter.program) { network in
      var random = NodeRandom(seed: network.seed)
      network.latency = .uniform(mean: .milliseconds(10))
      let clients = (0..<6).map { _ in network.client() }
      var sum = 0
      for _ in 0..<10 {
        // Send concurrently, so that the compare-and-swap operations conflict.
        let questions = try clients.enumerated().map { index, client in
          let delta = Int.random(in: 0...4, using: &random)
          sum += delta
          return try client.send("add", ["delta": delta], to: network.names[index % 3])
        }
        network.run(for: .seconds(2))
        for (client, question) in zip(clients, questions) {
          try network.require(try client.takeReply(to: question) != nil, "no answer")
        }
        try Self.requireSum(sum, network)
      }
    }
  }
}
