import MKExplaining

/// The properties of a workload that do not change during a run.
package struct WorkloadDescription: Sendable {
  /// The groups of command-line options that only some workloads have.
  package enum OptionGroup: CaseIterable, Sendable {
    case keys, kafka, sets, transactions
  }

  /// Whether the checker needs the written values to be distinct.
  package enum Uniqueness: Sendable {
    case none, global, perKey
  }

  let workload: WorkloadName
  /// Its requests and their replies, in the order of `WorkloadOperation.Kind`.
  package let rpcs: [RPC]
  /// One sentence that says what a run without an anomaly has shown.
  package let validSummary: String
  package var optionGroups: [OptionGroup] = []
  /// The default node, unless that is maelstrom-challenges.
  var program: String?

  package var uniqueness: Uniqueness = .none
  /// How the numbers that stand for keys and values are written in messages.
  var keyForm: NumberForm = NumberForm()
  var valueForm: NumberForm = NumberForm()

  /// Whether a client keeps its name when the outcome of its operation is unknown.
  ///
  /// Jepsen calls such clients reusable. Other clients are replaced, and a late reply to one mutes the node.
  var reusesClients: Bool = false
  /// The session sets this from `Workload.replyTimeoutNanoseconds`.
  var replyTimeoutNanoseconds: UInt64 = 0

  /// `nil` for a workload without a final phase.
  package var finalSubject: FinalSubject?
  /// How many clients are in the final phase at a time; the next joins when one is done.
  var finalClientsAtOnce: Int = 0
  /// Whether a client joins the final phase under a new name.
  var crashesBeforeFinalPhase: Bool = false
  /// Whether a client reads only once in the final phase, so that the nodes must agree before it.
  package var hasSingleFinalRead: Bool = false

  package var name: String { workload.rawValue }

  /// The names of the kinds of its operations, which are Jepsen's `:f`.
  var kindNames: [String] {
    rpcs.map(\.operationName).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }
}

/// What the clients of a workload read in the final phase.
package struct FinalSubject: Equatable, Sendable {
  /// Its name in the singular: `key`.
  let noun: String
  /// How it is read, if that needs saying: ` from start to end`.
  var manner: String = ""

  /// Its name in the plural: `keys`.
  package var name: String { noun + "s" }

  /// Describes this many of them: `30 keys from start to end`.
  package func text(count: Int) -> String { Quantity.counted(count, noun) + manner }
}
