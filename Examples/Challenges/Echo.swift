import Maelstrom

/// Challenge 1: replies to every message with its own payload.
///
/// `message["echo"]` is a view of any JSON value, and is copied byte for byte: `1.0` stays `1.0`,
/// and a number with a hundred digits loses none.
enum Echo {
  static func program(_ node: isolated Node) {
    node.on("echo") { message in
      .reply("echo_ok", ["echo": message["echo"]])
    }
  }
}
