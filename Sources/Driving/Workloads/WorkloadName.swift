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

  /// What is run where no program is named: a program by its name beside the bench's own, and what
  /// it is given on its command line before anything else.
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

/// What does not change in a workload, whatever the run.
package struct WorkloadFacts: Equatable, Sendable {
  package let name: String
  /// What a run without an anomaly has shown, in one sentence.
  package let soundness: String
  /// The names of the kinds of operations that are counted.
  let kindNames: [String]
  let keepsClients: Bool
  package let finalSubject: FinalSubject?
  let finalClientsAtOnce: Int
  let crashesBeforeFinalPhase: Bool
  let readsOnceInTheEnd: Bool

  init<W: Workload & ~Copyable>(of workload: W.Type) {
    name = W.name
    soundness = W.soundness
    kindNames = W.Request.Operation.timed.map(W.name)
    keepsClients = W.keepsClients
    finalSubject = W.finalSubject
    finalClientsAtOnce = W.finalClientsAtOnce
    crashesBeforeFinalPhase = W.crashesBeforeFinalPhase
    readsOnceInTheEnd = W.readsOnceInTheEnd
  }
}
