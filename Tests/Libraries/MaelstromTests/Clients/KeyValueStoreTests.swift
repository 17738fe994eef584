import TestSupport
import Testing

@testable import Maelstrom

/// Clients of the services, with the services themselves.
@Suite struct KeyValueStoreTests {
  /// A network in which each node does what it is asked with a store.
  private func network(_ kind: KeyValueStore.Kind, seed: UInt64 = 1, nodes: Int = 1) throws
    -> Network
  {
    try Network.simulated(seed: seed, nodes: nodes) { node in
      let store = KeyValueStore(kind, of: node)
      node.on("read") { message in
        .reply("read_ok", ["value": try await store.readIfPresent(message["key"], as: Int.self)])
      }
      node.on("read_newest") { message in
        .reply("read_ok", ["value": try await store.readNewest(message["key"], as: Int.self)])
      }
      node.on("write") { message in
        try await store.write(message["key"], message["value"])
        return .reply("write_ok")
      }
      node.on("cas") { message in
        try await store.compareAndSwap(
          message["key"], from: message["from"], to: message["to"],
          createsKey: try message.valueIfPresent("creates") ?? false)
        return .reply("cas_ok")
      }
      node.on("add") { message in
        let delta = try message.value("delta", as: Int.self)
        return .reply("add_ok", ["sum": try await store.update("sum", from: 0) { $0 + delta }])
      }
      let oracle = TimestampOracle(of: node)
      node.on("ts") { _ in .reply("ts_ok", ["value": try await oracle.next()]) }
    }
  }

  @Test func linearizableStoreExecutesEveryOperation() throws {
    let network = try network(.linearizable)
    let client = network.client()
    let steps: [(type: String, KeyValuePairs<String, any Encodable & Sendable>, answer: String)] = [
      ("read", ["key": [1, 2]], "null"),
      ("cas", ["key": "a", "from": 1, "to": 2], "key-does-not-exist"),
      ("cas", ["key": "a", "from": 1, "to": 2, "creates": true], "null"),
      ("cas", ["key": "a", "from": 1, "to": 3], "precondition-failed"),
      ("write", ["key": ["b": 1], "value": 5], "null"), ("read", ["key": ["b": 1]], "5"),
      ("read_newest", ["key": "a"], "2"), ("ts", [:], "0"), ("ts", [:], "1"), ("ts", [:], "2"),
    ]
    for (type, members, answer) in steps {
      do {
        let value = try client.call(type, members, to: "n0")["value"]
        #expect("\(value)" == answer, "\(type) \(members)")
      } catch let error as RPCError {
        #expect("\(error.code)" == answer, "\(type) \(members)")
      }
    }
  }

  @Test(arguments: [KeyValueStore.Kind.linearizable, .sequential])
  func updatesAreNeverLost(_ kind: KeyValueStore.Kind) throws {
    for seed in 0..<UInt64(Effort.rounds(6)) {
      let network = try network(kind, seed: seed, nodes: 3)
      network.latency = .uniform(mean: .milliseconds(10))
      let client = network.client()
      for number in 0..<30 {
        try client.send("add", ["delta": number], to: network.names[number % 3])
        network.run(for: .milliseconds(3))
      }
      network.run(for: .seconds(20))
      let sum = try client.call("read_newest", ["key": "sum"], to: "n1").value(
        "value", as: Int.self)
      #expect(sum == 29 * 30 / 2, "seed \(seed)")
    }
  }

  @Test func aReadThatIsSureToBeNewIsNew() throws {
    var staleCount = 0
    for seed in UInt64(1)...50 {
      let network = try network(.sequential, seed: seed, nodes: 2)
      let client = network.client()
      for value in 0..<5 { try client.call("write", ["key": "k", "value": value], to: "n0") }
      if try client.call("read", ["key": "k"], to: "n1").valueIfPresent("value") != 4 {
        staleCount += 1
      }
      #expect(
        try client.call("read_newest", ["key": "k"], to: "n1").value("value", as: Int.self) == 4)
    }
    #expect(staleCount > 0, "plain reads are stale now and then, or this says nothing")
  }

  @Test func lastWriterWinsIsUpdatedWithoutCreating() throws {
    let network = try network(.lastWriteWins)
    let client = network.client()
    #expect(try client.call("add", ["delta": 3], to: "n0").value("sum", as: Int.self) == 3)
  }
}
