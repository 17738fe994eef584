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

try Node.run(program)
