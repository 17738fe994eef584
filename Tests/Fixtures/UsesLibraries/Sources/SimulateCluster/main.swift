import FastJSONCoding
import Maelstrom

func program(_ node: isolated Node) {
  var messages: [RawJSON] = []
  node.on("topology") { _ in .reply("topology_ok") }
  node.on("broadcast") { message in
    let value = message["message"]
    if !messages.contains(value) {
      messages.append(value)
      for peer in node.peers where peer != message.source {
        node.after(.zero) {
          _ = try await node.call("broadcast", ["message": value], to: peer, retry: .idempotent())
        }
      }
    }
    return .reply("broadcast_ok")
  }
  node.on("read") { _ in .reply("read_ok", ["messages": messages]) }
}

try Network.simulate(seeds: 20, nodes: 5, program) { network in
  network.latency = .exponential(mean: .milliseconds(50))
  network.keepPartitioning(every: .seconds(2))
  let client = network.client()
  for value in 0..<100 {
    try client.call("broadcast", ["message": value], to: network.names[value % 5])
    network.run(for: .milliseconds(100))
  }
  network.heal()
  network.run(for: .seconds(10))
  for name in network.names {
    let messages = try client.call("read", to: name).value("messages", as: Set<Int>.self)
    try network.require(messages == Set(0..<100), "\(name) has \(messages.count)")
  }
}
print("every node has every value, in each run")
