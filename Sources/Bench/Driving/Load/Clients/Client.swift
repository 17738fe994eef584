import MKChecking
import MKPlatform

/// A client, with its name and its operation in progress.
///
/// A client is synchronous, as in Maelstrom: it has at most one outstanding request. An operation consists of
/// one or two requests.
struct Client {
  /// A client's state in the final phase.
  enum FinalState: Equatable {
    case notParticipating, underWay, done
  }

  /// The number in its name: 7 for `c7`.
  ///
  /// The client that replaces a crashed one has a new number.
  let name: Int
  /// The index of the node that it sends requests to.
  let node: Int
  /// The `msg_id` of its latest request.
  var messageID = 0
  /// Its outstanding request; `nil` while it is idle.
  var request: ClientRequest?
  /// When that request was made.
  var requestedAt: Instant = 0

  /// When its operation was due, and when it began.
  var dueAt: Instant = 0
  var invokedAt: Int64 = 0
  /// The spool positions of its operation's first request and reply, and of the second pair, if any.
  var lines = Exchange()
  var laterLines: Exchange?

  /// Whether it has crashed with an indeterminate outcome; it is replaced before the next operation.
  var isGone = false
  var finalState = FinalState.notParticipating
  /// When it resumes after a pause in the final phase.
  var resumesAt: Instant?

  /// Returns the client that replaces this one after a crash.
  func successor(named name: Int) -> Client {
    Client(
      name: name, node: node, finalState: finalState, resumesAt: resumesAt)
  }

  /// Increments `msg_id`, and returns the sender of the next request.
  mutating func nextSender() -> RequestSender {
    messageID += 1
    return RequestSender(name: name, node: node, messageID: messageID)
  }

  /// The history's record of its operation.
  func ended(_ outcome: Outcome, at time: Int64) -> EndedOperation {
    EndedOperation(
      client: UInt32(truncatingIfNeeded: name), node: UInt16(truncatingIfNeeded: node),
      outcome: outcome, invoked: invokedAt, completed: time, lines: lines, laterLines: laterLines)
  }

  /// The history's record of an operation that takes no time and makes no request.
  func moment(_ outcome: Outcome, at time: Int64) -> EndedOperation {
    EndedOperation(
      client: UInt32(truncatingIfNeeded: name), node: UInt16(truncatingIfNeeded: node),
      outcome: outcome, invoked: time, completed: time, lines: nil)
  }
}
