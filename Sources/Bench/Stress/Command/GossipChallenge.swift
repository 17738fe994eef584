import MKCommandOptions

/// A challenge of Fly.io's Gossip Glomers, or a Maelstrom workload that the challenges omit.
struct GossipChallenge: Sendable {
  let name: String
  /// The Maelstrom options that define the challenge.
  let words: String
  /// Conditions beyond the workload's rules, written as for `--assert`.
  var conditions: [String] = []
  /// The arguments for this package's own node.
  var nodeArguments: [String] = []
  /// Whether the node must also stay correct under partitions, in a second run without the conditions.
  var hasPartitionRun: Bool = false

  /// The arguments of `stress test` for this challenge; the added ones come last, and so override.
  func command(adding added: [String]) -> [String] {
    let isOwnNode = !CommandLineWords.contain("--bin", in: added)
    let arguments = isOwnNode && !added.contains("--") ? ["--"] + nodeArguments : []
    return words.split(separator: " ").map(String.init)
      + conditions.flatMap { ["--assert", $0] } + added + arguments
  }

  static func named(_ name: String) -> GossipChallenge? { all.first { $0.name == name } }

  static let all: [GossipChallenge] = {
    let broadcast = "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100"
    let kafka = "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000"
    let registers = "--concurrency 2n --time-limit 20 --rate 1000 --consistency-models"
    return [
      GossipChallenge(name: "1", words: "-w echo --node-count 1 --time-limit 10"),
      GossipChallenge(
        name: "2",
        words: "-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total "
          + "--nemesis partition"),
      GossipChallenge(name: "3a", words: "-w broadcast --node-count 1 --time-limit 20 --rate 10"),
      GossipChallenge(name: "3b", words: "-w broadcast --node-count 5 --time-limit 20 --rate 10"),
      GossipChallenge(
        name: "3c",
        words: "-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition"),
      GossipChallenge(
        name: "3d", words: broadcast,
        conditions: ["messages-per-op<30", "stable.p50<400ms", "stable.max<600ms"],
        hasPartitionRun: true),
      GossipChallenge(
        name: "3e", words: broadcast,
        conditions: ["messages-per-op<20", "stable.p50<1s", "stable.max<2s"],
        nodeArguments: ["--window", "1200"], hasPartitionRun: true),
      GossipChallenge(
        name: "4",
        words: "-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition"),
      GossipChallenge(
        name: "5a", words: "-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000"),
      GossipChallenge(name: "5b", words: kafka),
      GossipChallenge(name: "5c", words: kafka),
      GossipChallenge(
        name: "6a",
        words: "-w txn-rw-register --node-count 1 --time-limit 20 --rate 1000 --concurrency 2n "
          + "--consistency-models read-uncommitted --availability total"),
      GossipChallenge(
        name: "6b",
        words: "-w txn-rw-register --node-count 2 \(registers) read-uncommitted "
          + "--availability total --nemesis partition"),
      GossipChallenge(
        name: "6c",
        words: "-w txn-rw-register --node-count 2 \(registers) read-committed "
          + "--availability total --nemesis partition"),
      GossipChallenge(
        name: "g-set",
        words: "-w g-set --node-count 5 --rate 100 --time-limit 20 --nemesis partition"),
      GossipChallenge(
        name: "pn-counter",
        words: "-w pn-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition"),
      GossipChallenge(
        name: "list-append",
        words: "-w txn-list-append --node-count 3 --concurrency 4n --rate 100 --time-limit 20 "
          + "--nemesis partition"),
      GossipChallenge(
        name: "lin-kv",
        words: "-w lin-kv --node-count 5 --concurrency 10 --rate 100 --time-limit 20 "
          + "--nemesis partition"),
    ]
  }()
}
