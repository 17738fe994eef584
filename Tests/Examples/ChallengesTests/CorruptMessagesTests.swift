import FastJSONCoding
import MKPlatform
import Maelstrom
import TestSupport
import Testing

@testable import MKChallenges

/// A node survives any message from other nodes, services and clients, and its own output stays
/// valid.
///
/// The simulated network fails the test on an invalid line.
@Suite struct CorruptMessagesTests {
  /// The requests of all challenges; each node serves some of them and refuses the rest.
  private static let requests = [
    ("echo", #"{"echo":[1.0]}"#), ("generate", "{}"), ("topology", #"{"topology":{}}"#),
    ("broadcast", #"{"message":17}"#), ("add", #"{"element":5,"delta":3}"#),
    ("read", #"{"key":1}"#), ("write", #"{"key":1,"value":2}"#),
    ("cas", #"{"key":1,"from":2,"to":3,"create_if_not_exists":true}"#),
    ("txn", #"{"txn":[["r",1,null],["append",1,4],["r",1,null]]}"#),
    ("txn", #"{"txn":[["w",1,2],["r",1,null],["w",2,7]]}"#),
  ]

  @Test(arguments: Challenge.all)
  func noMessageCrashesANode(_ challenge: Challenge) throws {
    try Network.simulate(seeds: Effort.rounds(2), nodes: 3, challenge.program(Options())) {
      network in
      var random = SplitMix64(seed: network.seed)
      var corrupter = MessageCorrupter(seed: network.seed)
      let rate: Double = [0.02, 0.2, 1].randomElement(using: &random) ?? 1
      network.latency = .exponential(mean: .milliseconds(5))
      network.lossRate = 0.05
      network.alter = { line in
        Double.random(in: 0..<1, using: &random) < rate ? corrupter.alter(line) : line
      }
      let client = network.client()
      for number in 0..<150 {
        let (type, members) = Self.requests[number * 7 % Self.requests.count]
        let body = Body(type, of: try json(members))
        try client.send(body, to: network.names[number % 3])
        network.run(for: .milliseconds(20))
      }
      // Nodes that received corrupt messages may disagree, but they must still be running.
      network.alter = nil
      network.run(for: .seconds(5))
      // Numbers of the first client's messages were altered, so it may have answers to later ones.
      let newClient = network.client()
      for name in network.names {
        let code = try errorCode { try newClient.call("nonsense", to: name) }
        try network.require(code == .notSupported, "\(name) does not refuse nonsense")
      }
    }
  }

  /// The request that reads the entire state of each challenge.
  private static let reads = [
    ("broadcast", "read", "{}"), ("g-set", "read", "{}"), ("g-counter", "read", "{}"),
    ("g-counter-kv", "read", "{}"), ("pn-counter", "read", "{}"),
    ("txn-rw-register", "txn", #"{"txn":[["r",1,null],["r",2,null],["r",3,null]]}"#),
    ("txn-list-append", "txn", #"{"txn":[["r",1,null],["r",2,null],["r",3,null]]}"#),
    ("lin-kv", "read", #"{"key":1}"#),
  ]

  /// Even if clients send valid or corrupt peer messages, the nodes converge and lose no
  /// acknowledged value.
  @Test(arguments: reads)
  func noClientKeepsNodesFromAgreeing(_ name: String, _ type: String, _ members: String) throws {
    let challenge = try #require(Challenge.all.first { $0.name == name })
    try Network.simulate(seeds: Effort.rounds(2), nodes: 3, challenge.program(Options())) {
      network in
      var random = SplitMix64(seed: network.seed)
      var corrupter = MessageCorrupter(seed: network.seed)
      var captured: [RawJSON] = []
      network.latency = .exponential(mean: .milliseconds(5))
      network.alter = { line in
        guard let message = try? RawJSON(line).decode(Line.self) else { return line }
        if message.src.hasPrefix("n") { captured.append(message.body) }
        let isWrong = message.src == "c1" && Bool.random(using: &random)
        return isWrong ? corrupter.alter(line) : line
      }
      let (liar, client) = (network.client(), network.client())
      var sum = 0
      for number in 0..<60 {
        let (type, members) = Self.requests[number * 7 % Self.requests.count]
        let receiver = network.names[number % 3]
        try liar.send(Body(type, of: json(members)), to: receiver)
        if let body = captured.randomElement(using: &random) {
          try liar.send(Body("", of: body), to: receiver)
        }
        if number % 3 == 0, ["broadcast", "g-set"].contains(name) {
          let (type, member) = name == "g-set" ? ("add", "element") : ("broadcast", "message")
          try client.call(type, [member: 1_000 + sum], to: receiver)
          sum += 1
        }
        network.run(for: .milliseconds(20))
      }
      network.run(for: .seconds(5))
      let answers = try network.names.map { name in
        // Sets are read in any order.
        let body = Body(type, of: try json(members))
        let number = try client.send(body, to: name)
        network.run(for: .seconds(1))
        let answer = try client.takeReply(to: number)
        let list = answer.flatMap { $0["messages"] == .null ? $0["value"] : $0["messages"] }
        let values = try? list?.decode([RawJSON].self)
        for value in 0..<sum {
          let isThere = values?.contains { $0.description == "\(1_000 + value)" } == true
          try network.require(isThere, "\(name) lacks \(1_000 + value)")
        }
        return values.map { "\($0.map(\.description).sorted())" }
          ?? answer.map { "\($0["value"]) \($0["txn"])" } ?? "no answer"
      }
      try network.require(Set(answers).count == 1, "\(answers)")
    }
  }

  private struct Line: Decodable {
    let src: String
    let body: RawJSON
  }
}
