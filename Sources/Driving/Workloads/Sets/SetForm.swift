import Checking

/// How a workload about a growing set is written on the wire, and what its errors mean.
protocol SetForm: Sendable {
  /// Maelstrom's name of the workload.
  static var name: String { get }
  /// Whether the nodes are told a topology before the load.
  static var asksTopology: Bool { get }
  /// What is called how; the name of the operation that adds is the `type` of its request too.
  static var words: SetWords { get }
  /// The reply to that request.
  static var addReply: ReplyKind { get }

  /// See `Workload.outcome`.
  static func outcome(of operation: SetOperationKind, isDefinite: Bool) -> Outcome
}

/// `doc/workloads.md` § Broadcast.
enum BroadcastForm: SetForm {
  static let name = "broadcast"
  static let asksTopology = true
  static let words = SetWords.broadcast
  static let addReply = ReplyKind.broadcastOK

  /// Maelstrom knows that a read changes nothing: whatever becomes of it, it has not happened.
  static func outcome(of operation: SetOperationKind, isDefinite: Bool) -> Outcome {
    operation == .read || isDefinite ? .fail : .info
  }
}

/// `doc/workloads.md` § G-set.
enum GrowOnlySetForm: SetForm {
  static let name = "g-set"
  static let asksTopology = false
  static let words = SetWords.growOnlySet
  static let addReply = ReplyKind.addOK

  /// Maelstrom's client of this workload does not look at an error's code: anything may have happened.
  static func outcome(of operation: SetOperationKind, isDefinite: Bool) -> Outcome { .info }
}
