import FastJSONCoding
import Maelstrom

/// The workload `g-set`: elements are added, and are soon in every node's set.
///
/// It is broadcast in other words.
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
