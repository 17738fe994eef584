import MKCommandOptions
import Maelstrom

/// A challenge that this program has a node for.
struct Challenge: Sendable {
  /// A function that registers the handlers of a node.
  typealias Program = @Sendable (isolated Node) throws -> Void

  /// The name of Maelstrom's workload, with a suffix if the workload has a second implementation.
  let name: String
  /// Its number among Fly.io's Gossip Glomers; empty if it has none.
  let number: String
  /// A short description for the help.
  let summary: String
  var options: [Option<Options>] = []
  /// The node's program.
  let program: @Sendable (Options) -> Program

  /// All challenges, in the order of the help.
  static let all = [
    Challenge(name: "echo", number: "1", summary: "returns the value that it receives") { _ in
      Echo.program
    },
    Challenge(
      name: "unique-ids", number: "2", summary: "generates globally unique numbers"
    ) { _ in UniqueIDs.program },
    .batching("broadcast", "3a-3e", "delivers each message to all nodes", 150, Broadcast.program),
    .batching("g-set", "", "a replicated grow-only set", 150, GrowOnlySet.program),
    .batching("g-counter", "4", "a replicated grow-only counter", 300, Counter.program),
    .batching(
      "pn-counter", "", "a replicated counter that can also decrease", 300, Counter.program),
    Challenge(
      name: "g-counter-kv", number: "4", summary: "a counter that is stored in the seq-kv service"
    ) { _ in StoredCounter.program },
    Challenge(
      name: "txn-rw-register", number: "6", summary: "totally available transactions"
    ) { _ in RegisterTransactions.program },
    Challenge(
      name: "txn-list-append", number: "",
      summary: "strictly serializable transactions, by Raft"
    ) { _ in { RaftServer<ListTransactions>.program($0) } },
    Challenge(
      name: "lin-kv", number: "", summary: "linearizable registers, by Raft"
    ) { _ in { RaftServer<Registers>.program($0) } },
  ]

  /// Returns a challenge whose nodes batch updates for a window of some milliseconds.
  private static func batching(
    _ name: String, _ number: String, _ summary: String, _ window: Int,
    _ program: @escaping @Sendable (Duration) -> Program
  ) -> Challenge {
    Challenge(
      name: name, number: number, summary: summary, options: [.window(default: window)]
    ) { program(.milliseconds($0.window ?? window)) }
  }
}
