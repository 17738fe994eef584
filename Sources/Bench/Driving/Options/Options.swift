import MKCluster
import MKNodeServices

/// The configuration of a run: every command-line option, with its default.
package struct Options: Equatable, Sendable {
  /// The largest cluster.
  ///
  /// The network has a link for each pair of nodes.
  package static let nodeCountMax: Int = 1000
  /// How long Maelstrom lets the nodes recover before its final phase.
  package static let fullRecoverySeconds: Double = 10

  /// The node's program; `nil` selects the workload's built-in node, next to the bench's executable.
  package var program: String?
  /// The user's command-line arguments for the node.
  package var programArguments: [String] = []

  /// Operations due each second; `nil` is a closed loop, as fast as the node answers.
  package var ratePerSecond: Double?
  /// How operations are spread over time, if there is a rate.
  package var pacing: Pacing = .even
  /// How long new operations begin; the final phase follows.
  package var timeLimitSeconds = 10.0
  /// The maximum number of operations; with `nil`, only the time limit ends the load.
  package var operationCount: Int?
  /// The number of clients, each with at most one outstanding request.
  package var concurrency = Concurrency.clients(100)
  package var clientCount: Int {
    get {
      let count = concurrency.clientCount(nodeCount: nodeCount)
      guard workload == .linKV else { return count }
      let group = LinKVGroups.clientCount(nodeCount: nodeCount)
      return max(count / group, 1) * group
    }
    set { concurrency = .clients(newValue) }
  }
  /// The generator's seed; `nil` takes a random one from the system.
  package var seed: UInt64?
  /// The workload, which defines the clients' operations and the checker.
  package var workload = WorkloadName.kafka
  package var keys = KeyOptions()
  package var kafka = KafkaOptions()
  package var sets = SetOptions()
  package var transactions = TransactionOptions()
  /// The number of nodes and the behaviour of the network between them.
  package var network = NetworkOptions(nodeCount: 1)
  package var nodeCount: Int {
    get { network.nodeCount }
    set { network.nodeCount = newValue }
  }
  /// The faults to inject while the load runs.
  package var faults = FaultOptions()
  /// The recovery period before the final phase, in seconds; with `nil`, the bench waits only if necessary.
  package var recoverySeconds: Double?
  /// How stale the reads of seq-kv may be.
  package var staleness = SequentialStore.Staleness.maelstrom
  /// Whether the run continues after a node has exited or has been muted.
  package var keepsGoing = false

  /// The path of the replay file, and its parsed contents.
  package var replayPath: String?
  package var replay: Replay?
  /// The messages of nodes and services that are held back, besides those that the replay names.
  package var held: HeldMessages?
  /// Whether to search for a smaller run with the same failure, and for how many seconds.
  package var shrinks = false
  package var shrinkSeconds = 30.0
  /// The settings of a trial of the shrinker or of a hunt; `nil` in an ordinary run.
  package var trial: TrialSettings?

  /// Whether anomalies that Maelstrom ignores make a run invalid.
  package var isStrict = false
  /// The share of operations that must succeed.
  package var availability: Availability?
  /// Conditions beyond the verdict.
  package var assertions: [Assertion] = []
  package var reportPath: String?
  package var historyPath: String?
  package var resultPath: String?
  package var isQuiet = false
  package var standardError = NodeStandardError.shownOnExit
  /// Which messages are shown on standard error.
  package var trace = MessageTrace()

  package init() {}

  /// All command-line arguments of the node's program.
  package var nodeArguments: [String] {
    (program == nil ? workload.program.arguments : []) + programArguments
  }
}

/// A share of operations that has to succeed, as Maelstrom's `--availability` asks for it.
package enum Availability: Equatable, Sendable {
  /// Every operation.
  case total
  case share(Double)

  package func holds(_ share: Double) -> Bool {
    switch self {
    case .total: share == 1
    case .share(let minimum): share >= minimum
    }
  }
}

/// The number of clients.
package enum Concurrency: Equatable, Sendable {
  case clients(Int)
  /// A multiple of the number of nodes, such as `4n`.
  case clientsPerNode(Int)

  package func clientCount(nodeCount: Int) -> Int {
    switch self {
    case .clients(let count): count
    case .clientsPerNode(let count): count * nodeCount
    }
  }
}
