import Maelstrom
import Testing

/// Calls deprecated code without a warning, which would be an error in this target.
private protocol DeprecatedUse {
  func run() throws
}

private struct FormerNames: DeprecatedUse {
  @available(*, deprecated)
  func run() throws {
    var options = NodeOptions()
    options.speaksAtOnce = true
    options.replyPatience = .seconds(2)
    #expect(options.sendsImmediately && options.clientTimeout == .seconds(2))
    let network = try Network.simulated(seed: 1, nodes: 3, options: options) { node in
      node.on("ping") { message in
        node.note("from \(message.source)")
        return .nothing
      }
      node.on("start") { _ in
        for peer in node.peers { node.send("ping", to: peer) }
        return .reply("start_ok")
      }
    }
    network.cut(from: "n0", to: "n1")
    network.cut(between: "n1", and: "n2")
    let client = network.client()
    let numbers = try ["n0", "n1"].map { try client.send("start", to: $0) }
    network.run(for: .seconds(1))
    let types = try numbers.map { try client.takeAnswer(to: $0)?.type }
    #expect(types == ["start_ok", "start_ok"])
    #expect(network.notes.map { $0.suffix(7) } == ["from n0", "from n1"])
  }
}

@Suite struct RenamedDeclarationsTests {
  @Test func theFormerNamesForwardToTheNewOnes() throws {
    try (FormerNames() as any DeprecatedUse).run()
  }
}
