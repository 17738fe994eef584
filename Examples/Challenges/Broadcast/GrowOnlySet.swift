import FastJSONCoding
import Maelstrom

/// The `g-set` workload: an element that is added at one node soon appears in every node's set.
///
/// It is equivalent to broadcast, with other message names.
enum GrowOnlySet {
  /// The node's program.
  static func program(window: Duration) -> Challenge.Program {
    { node in
      let gossip = Gossip(on: node, window: window)
      node.on("add") { message in
        try gossip.add(try message.value("element"), node)
        return .reply("add_ok")
      }
      node.on("read") { _ in .reply("read_ok", ["value": gossip.log.messages]) }
    }
  }
}
