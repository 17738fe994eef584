import Explaining
import Checking

/// The workloads by name, for the command line.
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

  /// The default node: the name of a program beside the bench, and its first arguments.
  package var program: (name: String, arguments: [String]) {
    switch self {
    case .kafka: ("maelstrom-kafka", [])
    default: ("maelstrom-challenges", [rawValue])
    }
  }

  /// The names of the kinds of operations that any workload has.
  package static let allKindNames = allCases.flatMap(\.kindNames)

  /// The names of the kinds of its operations.
  package var kindNames: [String] {
    switch self {
    case .kafka: KafkaOperationKind.timed.map(\.name)
    case .echo: EchoOperationKind.timed.map(\.name)
    case .uniqueIDs: UniqueIDsOperationKind.timed.map(\.name)
    case .broadcast: SetOperationKind.timed.map(SetWords.broadcast.name)
    case .gSet: SetOperationKind.timed.map(SetWords.growOnlySet.name)
    case .gCounter, .pnCounter: CounterOperationKind.timed.map(\.name)
    case .txnRWRegister, .txnListAppend: TransactionOperationKind.timed.map(\.name)
    case .linKV: RegisterOperationKind.timed.map(\.name)
    }
  }
}

/// The properties of a workload that stay the same during a run.
package struct WorkloadFacts: Equatable, Sendable {
  let workload: WorkloadName
  /// One sentence that says what a run without an anomaly has shown.
  package let validSummary: String
  /// Whether a client keeps its name when the outcome of its operation is unknown.
  ///
  /// Jepsen calls such clients reusable. Other clients are replaced, and a late reply to one mutes the node.
  var keepsClients = false
  var replyTimeoutNanoseconds: UInt64 = 5_000_000_000

  /// `nil` for a workload without a final phase.
  package var finalSubject: FinalSubject?
  /// How many clients are in the final phase at a time; the next joins when one is done.
  var finalClientsAtOnce = 0
  /// Whether a client joins the final phase under a new name.
  var crashesBeforeFinalPhase = false
  /// Whether a client reads only once in the final phase, so that the nodes must agree before it.
  var readsOnceInTheEnd = false

  package var name: String { workload.rawValue }
  var kindNames: [String] { workload.kindNames }
}
