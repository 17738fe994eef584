/// The workloads, by Maelstrom's names for them.
package enum WorkloadName: String, CaseIterable, Sendable {
  case kafka, echo
  case uniqueIDs = "unique-ids"
  case broadcast
  case gSet = "g-set"
  case gCounter = "g-counter"
  case pnCounter = "pn-counter"
  case txnRWRegister = "txn-rw-register"
  case txnListAppend = "txn-list-append"
  case linKV = "lin-kv"
}

// Each workload has its own subclass of `WorkloadSession`. The compiler specialises the session's methods
// for a concrete conformance, but not for that of a generic class.

private final class Kafka: WorkloadSession<KafkaWorkload>, RunningWorkload {}
private final class Echo: WorkloadSession<EchoWorkload>, RunningWorkload {}
private final class UniqueIDs: WorkloadSession<UniqueIDsWorkload>, RunningWorkload {}
private final class Sets: WorkloadSession<SetWorkload>, RunningWorkload {}
private final class Counters: WorkloadSession<CounterWorkload>, RunningWorkload {}
private final class Transactions: WorkloadSession<TransactionWorkload>, RunningWorkload {}
private final class LinKV: WorkloadSession<LinKVWorkload>, RunningWorkload {}

extension WorkloadName {
  /// The list of workloads, which live runs, replays, shrinking and `explain` all use.
  fileprivate var implementation: any RunningWorkload.Type {
    switch self {
    case .kafka: Kafka.self
    case .echo: Echo.self
    case .uniqueIDs: UniqueIDs.self
    case .broadcast, .gSet: Sets.self
    case .gCounter, .pnCounter: Counters.self
    case .txnRWRegister, .txnListAppend: Transactions.self
    case .linKV: LinKV.self
    }
  }

  /// The description of the workload.
  package var description: WorkloadDescription { implementation.description(of: self) }

  /// The default node: the name of a program beside the bench, and its first arguments.
  package var program: (name: String, arguments: [String]) {
    description.program.map { ($0, []) } ?? ("maelstrom-challenges", [rawValue])
  }

  /// The names of the kinds of its operations.
  package var kindNames: [String] { description.kindNames }

  /// The names of the kinds of operations of all workloads.
  package static let allKindNames: [String] = allCases.flatMap(\.kindNames)
}

extension Options {
  /// Creates the selected workload.
  package func makeWorkload(seed: UInt64) -> AnyWorkload {
    workload.implementation.init(self, seed: seed)
  }
}
