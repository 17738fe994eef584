import CommandOptions
import Maelstrom

/// A challenge that this program has a node for.
struct Challenge: Sendable {
  /// What sets the handlers of a node.
  typealias Program = @Sendable (isolated Node) throws -> Void

  /// The name of Maelstrom's workload, or one like it where there are two nodes for the same.
  let name: String
  /// Its number among Fly.io's Gossip Glomers; empty if it has none.
  let number: String
  /// What its node does, in a few words.
  let summary: String
  var options: [Option<Options>] = []
  /// The node's program.
  let program: @Sendable (Options) -> Program

  /// All of them.
  static let all = [
    Challenge(name: "echo", number: "1", summary: "answers what it is sent") { _ in Echo.program },
    Challenge(
      name: "unique-ids", number: "2", summary: "gives numbers that no node has given before"
    ) { _ in UniqueIDs.program },
    .gathering("broadcast", "3a-3e", "tells all nodes what one was told", 150, Broadcast.program),
    .gathering("g-set", "", "a set of all nodes, to which is added", 150, GrowOnlySet.program),
    .gathering("g-counter", "4", "a sum of all nodes, to which is added", 300, Counter.program),
    .gathering(
      "pn-counter", "", "the same, to which less than 0 is added too", 300, Counter.program),
    Challenge(
      name: "g-counter-kv", number: "4", summary: "the same, kept by the service seq-kv"
    ) { _ in StoredCounter.program },
    Challenge(
      name: "txn-rw-register", number: "6", summary: "transactions that every node answers at once"
    ) { _ in RegisterTransactions.program },
    Challenge(
      name: "txn-list-append", number: "",
      summary: "transactions as if there were one copy of the lists, by Raft"
    ) { _ in { RaftServer<ListTransactions>.program($0) } },
    Challenge(
      name: "lin-kv", number: "", summary: "registers as if there were one copy of them, by Raft"
    ) { _ in { RaftServer<Registers>.program($0) } },
  ]

  /// A challenge whose nodes gather news for some milliseconds before they pass it on.
  private static func gathering(
    _ name: String, _ number: String, _ summary: String, _ window: Int,
    _ program: @escaping @Sendable (Duration) -> Program
  ) -> Challenge {
    Challenge(
      name: name, number: number, summary: summary, options: [.window(default: window)]
    ) { program(.milliseconds($0.window ?? window)) }
  }
}
