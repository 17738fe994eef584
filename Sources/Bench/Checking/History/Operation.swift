/// The kinds of operations of a workload, with Maelstrom's names.
package protocol OperationKind: RawRepresentable, CaseIterable, Hashable, Sendable
where RawValue == UInt8, AllCases == [Self] {
  /// Maelstrom's name for the kind, which is Jepsen's `f`.
  var name: String { get }

  /// The kinds that take time and can succeed, in the order in which they are reported.
  ///
  /// They are a prefix of `allCases`, whose raw values count up from 0. Other kinds (kafka's crash) appear
  /// in the history but not in the statistics.
  static var timed: [Self] { get }
}

extension OperationKind {
  package static var timed: [Self] { allCases }
}

/// The fields of an operation that are specific to its workload.
///
/// An operation takes 48 bytes if these take at most 16.
package protocol OperationDetail: Sendable {
  associatedtype Kind: OperationKind
}

/// The outcome of an operation, with errors classified as in `doc/protocol.md` § Errors.
package enum Outcome: UInt8, Sendable {
  /// Every reply indicated success.
  case ok
  /// A definite error: the operation did not happen and never will.
  case fail
  /// Anything else: a timeout, an indefinite error, a malformed reply, the end of the run.
  case info

  /// Jepsen's name for the outcome.
  package var name: String { self == .ok ? "ok" : self == .fail ? "fail" : "info" }
}

/// One operation of one client.
package struct Operation<Detail: OperationDetail>: Sendable {
  /// Nanoseconds from the start of the run; see `Operations` for what equal times mean.
  package let invoked: Int64
  package let completed: Int64
  package let detail: Detail
  /// The client's incarnation: a client that restarts under a new name has a new number.
  ///
  /// Its name on the wire is `c` followed by this number.
  package let client: UInt32
  /// The index of its first exchange in the history.
  let firstExchange: UInt32
  /// The index of the node that received the request.
  package let node: UInt16
  package let exchangeCount: UInt8
  package let kind: Detail.Kind
  package let outcome: Outcome

  /// Whether neither of two operations is known to have ended before the other began.
  package func overlaps(_ other: Operation) -> Bool {
    invoked <= other.completed && other.invoked <= completed
  }
}

/// The fields of a completed operation that all workloads share.
package struct EndedOperation: Sendable {
  package var client: UInt32
  package var node: UInt16
  package var outcome: Outcome
  package var invoked: Int64
  package var completed: Int64
  /// The operation's first exchange, if it sent a request, and a second exchange that followed.
  package var lines: Exchange?
  package var laterLines: Exchange?

  package init(
    client: UInt32, node: UInt16 = 0, outcome: Outcome = .ok, invoked: Int64, completed: Int64,
    lines: Exchange?, laterLines: Exchange? = nil
  ) {
    self.client = client
    self.node = node
    self.outcome = outcome
    self.invoked = invoked
    self.completed = completed
    self.lines = lines
    self.laterLines = laterLines
  }
}

/// The byte positions of a request and its reply in the spools; negative for a missing line.
package struct Exchange: Sendable {
  package var request: Int64
  package var reply: Int64

  package static let noLine: Int64 = -1

  package init(request: Int64 = noLine, reply: Int64 = noLine) {
    self.request = request
    self.reply = reply
  }
}
