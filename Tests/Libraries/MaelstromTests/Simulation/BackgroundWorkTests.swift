import Maelstrom
import Testing

/// Work that a handler starts with `node.after(.zero)` stays in the simulation.
@Suite struct BackgroundWorkTests {
  private actor Archive {
    private let store: KeyValueStore

    init(_ store: KeyValueStore) { self.store = store }

    func add(_ delta: Int) async throws { try await store.update("sum", from: 0) { $0 + delta } }
  }

  /// No action mentions `node`, so a plain `Task` in its place would run on Swift's thread pool.
  private static func program(_ node: isolated Node) {
    let store = KeyValueStore(.linearizable, of: node)
    let archive = Archive(store)
    node.on("store") { _ in
      node.after(.zero) { try await store.write("sum", 6) }
      return .reply("ok")
    }
    node.on("actor") { _ in
      node.after(.zero) { try await archive.add(6) }
      return .reply("ok")
    }
    node.on("child tasks") { _ in
      node.after(.zero) {
        try await withThrowingDiscardingTaskGroup { group in
          for delta in 1...3 { group.addTask { try await archive.add(delta) } }
        }
      }
      return .reply("ok")
    }
    node.on("fail") { _ in
      node.after(.zero) {
        try await archive.add(1)
        throw RPCError(.abort, "the archive is full")
      }
      return .reply("ok")
    }
    node.on("read") { _ in .reply("read_ok", ["sum": try await store.readIfPresent("sum") ?? 0]) }
  }

  @Test(arguments: ["store", "actor", "child tasks"])
  func itEndsInVirtualTimeAndRepeatsWithItsSeed(type: String) throws {
    func endTimes() throws -> [Duration] {
      var times: [Duration] = []
      try Network.simulate(seeds: 20, nodes: 1, Self.program) { network in
        network.latency = .exponential(mean: .milliseconds(5))
        let client = network.client()
        try client.call(type, to: "n0")
        network.run(for: .seconds(10))
        let sum = try client.call("read", to: "n0").value("sum", as: Int.self)
        try network.require(sum == 6, "the sum is \(sum)")
        times.append(network.time)
      }
      return times
    }
    #expect(try endTimes() == endTimes())
  }

  @Test func itsErrorIsLogged() throws {
    try Network.simulate(seeds: 1, nodes: 1, Self.program) { network in
      try network.client().call("fail", to: "n0")
      network.run(for: .seconds(10))
      #expect(network.logLines.count { $0.contains("the archive is full") } == 1)
    }
  }
}
