import Cluster
import NodeServices

/// What a run is asked to do: every option of the command line, with its default.
package struct Options: Equatable, Sendable {
  /// The largest cluster.
  ///
  /// The network has a link for each pair of nodes.
  package static let nodeCountMax: Int = 1000

  /// The node's program; `nil` is the workload's own, beside the bench's executable.
  package var program: String?
  /// What the node is given on its command line.
  package var programArguments: [String] = []

  /// Operations due each second; `nil` is a closed loop, as fast as the node answers.
  package var ratePerSecond: Double?
  /// How operations are spread over time, if there is a rate.
  package var pacing: Pacing = .even
  /// How long operations are begun; the final phase comes after it.
  package var timeLimitSeconds = 10.0
  /// How many operations are begun at most; `nil` leaves the end to the clock.
  package var operationCount: Int?
  /// How many clients there are, each with at most one request under way.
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
  /// Where the generator begins; `nil` draws a seed from the system.
  package var seed: UInt64?
  /// What the clients do, and how it is judged.
  package var workload = WorkloadName.kafka
  package var keys = KeyOptions()
  package var kafka = KafkaOptions()
  package var sets = SetOptions()
  package var transactions = TransactionOptions()
  /// How many nodes there are, and what is between them.
  package var network = NetworkOptions(nodeCount: 1)
  package var nodeCount: Int {
    get { network.nodeCount }
    set { network.nodeCount = newValue }
  }
  /// Which faults strike them while the load runs.
  package var faults = FaultOptions()
  /// How long the bench rests before the final phase, in seconds; `nil` leaves it to whether there is
  /// something to rest for.
  package var recoverySeconds: Double?
  /// How far seq-kv may be behind.
  package var staleness = SequentialStore.Staleness.maelstrom
  /// Whether a run goes on without a node that has ended or that Maelstrom would not hear any more.
  package var keepsGoing = false

  /// The file with the run that is played, and that run.
  package var replayPath: String?
  package var written: WrittenRun?
  /// The messages between nodes that go on only when nothing else happens.
  package var held: HeldMessages?
  /// Whether a smaller run is looked for that fails the same way, and how long, in seconds.
  package var isShrunk = false
  package var shrinkSeconds = 30.0
  /// Set for the many short runs that shrinking tries.
  package var haste: Haste?

  /// Whether anomalies that Maelstrom ignores make a run invalid.
  package var isStrict = false
  /// Which share of operations has to succeed.
  package var availability: Availability?
  /// Conditions beyond the verdict.
  package var assertions: [Assertion] = []
  package var reportPath: String?
  package var historyPath: String?
  package var resultPath: String?
  package var isQuiet = false
  package var standardError = NodeStandardError.keptForFailures
  /// Which messages are shown on standard error.
  package var trace = MessageTrace()

  package init() {}

  /// What the node's program is given on its command line.
  package var nodeArguments: [String] {
    (program == nil ? workload.program.arguments : []) + programArguments
  }
}

/// A share of operations that has to succeed, as Maelstrom's `--availability` asks for it.
package enum Availability: Equatable, Sendable {
  /// All of them.
  case total
  case share(Double)

  package func holds(_ share: Double) -> Bool {
    switch self {
    case .total: share == 1
    case .share(let least): share >= least
    }
  }
}

/// How many clients there are.
package enum Concurrency: Equatable, Sendable {
  case clients(Int)
  /// So many times the number of nodes: `4n`.
  case clientsPerNode(Int)

  package func clientCount(nodeCount: Int) -> Int {
    switch self {
    case .clients(let count): count
    case .clientsPerNode(let count): count * nodeCount
    }
  }
}
