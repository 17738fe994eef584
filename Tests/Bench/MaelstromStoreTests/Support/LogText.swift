/// Builds the text of a `jepsen.log`.
enum LogText {
  /// The record with the options, followed by the start of n0.
  static func head(_ options: String = #" :nodes ["n0" "n1"]"#) -> String {
    info("jepsen.core: Running test:\n{:args []\n\(options)\n :topology :grid}\n")
      + info("maelstrom.db: Setting up n0")
  }

  static func info(_ message: String, second: Int = 10, millisecond: Int = 0) -> String {
    let fraction = String(1000 + millisecond).dropFirst()
    return "2026-12-22 14:07:\(second),\(fraction){GMT}\tINFO\t[jepsen test runner] \(message)\n"
  }

  static func operation(_ fields: String...) -> String {
    info("jepsen.util: " + fields.joined(separator: "\t"))
  }

  /// The warning with which Maelstrom stops reading n0.
  static func rejection(_ warning: String, second: Int = 11) -> String {
    "2026-12-22 14:07:\(second),000{GMT}\tWARN\t[n0 stdout] maelstrom.process: Error!\n"
      + "\(warning)\n\tat maelstrom.process$parse_msg.invoke(process.clj:44)\n"
  }

  /// The warning with which Maelstrom reports that a node has exited.
  static func exit(of node: String) -> String {
    "2026-12-22 14:07:28,447{GMT}\tWARN\t[jepsen test runner] jepsen.core: Test crashed!\n"
      + "clojure.lang.ExceptionInfo: Node \(node) crashed with exit status 1. Before crashing\n"
  }

  /// The warning for a message whose `party`, `source` or `dest`, does not exist.
  static func invalid(_ party: String, _ members: String) -> String {
    "java.lang.AssertionError: Assert failed: Invalid \(party) for message "
      + "#maelstrom.net.message.Message{:id 2, \(members)}\n(get queues (:dest m))"
  }
}
