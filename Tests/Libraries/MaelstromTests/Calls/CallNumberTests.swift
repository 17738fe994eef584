import Testing

@testable import Maelstrom

/// A reply to a call from before a restart completes no other call.
@Suite struct CallNumberTests {
  /// Keeps no state, and passes each request on to lin-kv.
  private static func proxy(_ node: isolated Node) {
    let store = KeyValueStore(.linearizable, of: node)
    node.on("write") { message in
      try await store.write(message["key"], message["value"])
      return .reply("write_ok")
    }
    node.on("read") { message in
      .reply("read_ok", ["value": try await store.read(message["key"], as: Int.self)])
    }
  }

  @Test(arguments: [1, 2]) func aReadAfterRestartsGetsItsOwnValue(restartCount: Int) throws {
    try Network.simulate(seeds: 500, nodes: 2, Self.proxy) { network in
      let client = network.client()
      try client.call("write", ["key": 1, "value": 11], to: "n0")
      try client.call("write", ["key": 2, "value": 22], to: "n0")
      // Two such delays stay below the timeout of a call, whatever the seed.
      network.latency = .uniform(mean: .milliseconds(50))
      for _ in 0..<restartCount {
        try client.send("read", ["key": 1], to: "n1")
        network.run(for: .milliseconds(10))
        try network.restart("n1")
      }
      let value = try client.call("read", ["key": 2], to: "n1").value("value", as: Int.self)
      try network.require(value == 22, "key 2 has \(value)")
    }
  }

  @Test(
    arguments: [
      (nil, 1), ("0", 1), ("3", 1), ("4", 4_000_001), ("4294967295", 4_294_967_295_000_001),
      ("4294967296", 1), ("-4", 1), ("4.5", 1), (#""4""#, 1), ("null", 1), ("[4]", 1),
    ] as [(String?, Int)])
  func theIDOfInitDecidesTheFirstNumber(id: String?, number: Int) throws {
    let node = try Transcript(isInitialized: false, Self.proxy)
    let body = #"{"type":"init","id":9,"msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}"#
    let member = id.map { #","id":\#($0)"# } ?? ""
    #expect(node.line(#"{"src":"c0","dest":"n0","body":\#(body)\#(member)}"#).count == 1)
    let call = node.send(#"{"type":"read","key":1,"msg_id":7}"#).joined()
    #expect(call.firstMatch(of: /"msg_id":(\d+)/).flatMap { Int($0.1) } == number)
    let reply = node.send(
      #"{"type":"read_ok","value":11,"in_reply_to":\#(number)}"#, from: "lin-kv")
    #expect(reply.joined().contains(#""value":11"#))
  }
}
