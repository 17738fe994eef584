import FastJSONCoding
import Maelstrom

/// Challenge 3: a message that one node receives soon reaches all others.
enum Broadcast {
  /// The node's program.
  static func program(window: Duration) -> Challenge.Program {
    { node in
      let gossip = Gossip(on: node, window: window)
      node.on("topology") { _ in .reply("topology_ok") }
      node.on("broadcast") { message in
        try gossip.add(try message.value("message"), node)
        return .reply("broadcast_ok")
      }
      node.on("read") { _ in .reply("read_ok", ["messages": gossip.log.messages]) }
    }
  }
}
