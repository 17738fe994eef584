import FastJSONCoding
import Foundation
import Maelstrom
import TestSupport
import Testing

@testable import MKChallenges

/// Every message reaches all nodes quickly and with few messages, despite network faults.
@Suite struct BroadcastTests {
  private static let program = Broadcast.program(window: .milliseconds(150))

  /// Requires that each node lists the messages `0..<count`, each once.
  private static func requireAll(_ count: Int, _ network: Network) throws {
    for name in network.names {
      let messages: [Int] = try network.client().call("read", to: name).value("messages")
      try network.require(messages.sorted() == Array(0..<count), "\(name) has \(messages)")
    }
  }

  @Test func aSecondAfterAHealAllNodesHaveEverything() throws {
    try Network.simulate(seeds: Effort.rounds(8), nodes: 5, Self.program) { network in
      var random = NodeRandom(seed: network.seed)
      let client = network.client()
      network.latency = .constant(.milliseconds(Int.random(in: 0...100, using: &random)))
      network.lossRate = [0, 0.2].randomElement(using: &random) ?? 0
      network.duplicationRate = [0, 0.2].randomElement(using: &random) ?? 0
      network.keepPartitioning(every: .seconds(1))
      for value in 0..<40 {
        let name = network.names.randomElement(using: &random) ?? ""
        try client.call("broadcast", ["message": value], to: name)
        network.run(for: .milliseconds(Int.random(in: 0...200, using: &random)))
      }
      network.heal()
      network.lossRate = 0
      network.run(for: .seconds(1))
      try Self.requireAll(40, network)
    }
  }

  /// The network is a permanent one-way ring.
  @Test(arguments: [2, 3, 4, 7])
  func valuesReachAllNodesOverAnyPath(_ count: Int) throws {
    try Network.simulate(seeds: Effort.rounds(1), nodes: count, Self.program) { network in
      var random = NodeRandom(seed: network.seed)
      let ring = network.names.shuffled(using: &random)
      for (index, sender) in ring.enumerated() {
        for distance in 2..<max(count, 2) {
          network.blockLink(from: sender, to: ring[(index + distance) % count])
        }
      }
      let client = network.client()
      for (value, name) in network.names.enumerated() {
        try client.call("broadcast", ["message": value], to: name)
        network.run(for: .milliseconds(Int.random(in: 0...1_000, using: &random)))
      }
      // Random peer selection finds the path, usually within seconds. The test fails if it takes
      // ten minutes of virtual time.
      while network.time < .seconds(600), (try? Self.requireAll(count, network)) == nil {
        network.run(for: .seconds(1))
      }
      try Self.requireAll(count, network)
    }
  }

  @Test func aRestartedNodeGetsEverythingBack() throws {
    try Network.simulate(seeds: 5, nodes: 3, Self.program) { network in
      let client = network.client()
      for value in 0..<10 {
        try client.call("broadcast", ["message": value], to: network.names[value % 3])
      }
      network.run(for: .seconds(1))
      for (index, name) in network.names.enumerated() {
        network.kill(name)
        network.run(for: .milliseconds(200))
        try network.restart(name)
        try client.call("broadcast", ["message": 10 + index], to: name)
        network.run(for: .seconds(2))
      }
      try Self.requireAll(13, network)
    }
  }

  /// Challenges 3d and 3e, for five seconds.
  @Test(arguments: [(150, 2.6, 300, 400), (1_200, 0.6, 1_000, 2_000)])
  func fewMessagesAreEnough(
    _ window: Int, _ messageRateMax: Double, _ median: Int, _ latencyMax: Int
  ) throws {
    let load = try BroadcastLoad(window: window, seconds: 5)
    #expect(load.messageRate < messageRateMax)
    #expect(load.latency(of: 0.5) < median)
    #expect(load.latency(of: 1) < latencyMax)
  }

  @Test func underLoadManyValuesShareAMessage() throws {
    let network = try Network.simulated(seed: 1, nodes: 5, Self.program)
    let client = network.client()
    for value in 0..<1_000 {
      try client.call("broadcast", ["message": value], to: "n\(value % 5)")
      network.run(for: .milliseconds(1))
    }
    #expect(network.serverMessageCount < 300)
  }

  @Test func nodesThatAgreeSendNothing() throws {
    let network = try Network.simulated(seed: 1, nodes: 5, Self.program)
    try network.client().call("broadcast", ["message": 1], to: "n3")
    network.run(for: .seconds(5))
    let count = network.serverMessageCount
    network.run(for: .seconds(3_600))
    #expect(network.serverMessageCount == count)
  }

  @Test func aGrowOnlySetConverges() throws {
    let network = try Network.simulated(
      seed: 1, nodes: 3, GrowOnlySet.program(window: .milliseconds(150)))
    let client = network.client()
    for (element, name) in network.names.enumerated() {
      #expect(try client.call("add", ["element": element], to: name).type == "add_ok")
    }
    network.run(for: .seconds(1))
    for name in network.names {
      #expect(try client.call("read", to: name).value("value", as: Set<Int>.self) == [0, 1, 2])
    }
  }

  @Test func aMessageIsAnyValue() throws {
    let values = [#""\ud800""#, "1.0", "1", "null", #"{"b":[1e400],"a":{}}"#, "[]", "\"n0/1\""]
    let network = try Network.simulated(seed: 1, nodes: 2, Self.program)
    let client = network.client()
    for value in values + values {
      try client.call("broadcast", ["message": json(value)], to: "n0")
    }
    #expect(throws: RPCError.self) { try client.call("broadcast", to: "n0") }
    network.run(for: .seconds(2))
    for name in network.names {
      let messages = try client.call("read", to: name)["messages"]
      #expect(messages.description == "[\(values.joined(separator: ","))]")
    }
  }
}
