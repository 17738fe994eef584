import Checking
import Explaining

/// A problem between a node and Maelstrom, independent of the workload's rules.
enum StoreAnomaly: String, AnomalyKind {
  case nodeEnded = "node-ended"
  case nodeNotHeard = "node-not-heard"
  case notStarted = "not-started"
  /// Maelstrom crashed before the load, and no node is known to be the reason.
  case testCrashed = "test-crashed"
  case malformedReply = "malformed-reply"
  case unanswered = "no-answer"
  case errorReply = "error"

  var consequence: AnomalyConsequence {
    switch self {
    case .nodeEnded, .nodeNotHeard, .notStarted, .testCrashed: .invalid
    case .malformedReply: .beyond
    // A partition alone can cause these.
    case .unanswered, .errorReply: .none
    }
  }

  var needsFinalRead: Bool { false }

  var rule: String {
    switch self {
    case .nodeEnded: "A node runs until Maelstrom ends it."
    case .nodeNotHeard:
      "A node keeps answering, and each line on its stdout is a message to a node, client or service "
        + "that exists. After any other line, Maelstrom stops reading the node, and later requests fail."
    case .notStarted:
      "Before anything else a node answers init with init_ok, and in broadcast topology with topology_ok."
    case .testCrashed: "Maelstrom must be able to start the nodes and to write its store."
    case .malformedReply:
      "A reply has the members that its type asks for, and no others but msg_id and in_reply_to."
    case .unanswered: "A request is answered within 5 s; of lin-kv, within 1 s."
    case .errorReply:
      "A request is granted where that is possible. An error with a definite code says that nothing "
        + "was changed, and never will be."
    }
  }

  var causes: [Cause] {
    switch self {
    case .nodeEnded: [Cause("an uncaught error"), Cause("main returns before stdin is closed")]
    case .nodeNotHeard:
      [
        Cause("a reply came after its client had timed out and gone"),
        Cause("output for people was written to stdout instead of stderr"),
        Cause("two threads wrote at once"), Cause("the node is blocked"),
      ]
    case .notStarted: [Cause("the request has no handler"), Cause("stdout is not flushed")]
    case .testCrashed: [Cause("see Maelstrom's message")]
    case .malformedReply:
      [
        Cause("a member has another name or type than in Maelstrom's doc/workloads.md"),
        Cause("a request's members are copied into the reply"),
      ]
    case .unanswered:
      [
        Cause("the node waits for another node that a partition cuts off", needs: .lostMessages),
        Cause("the request has no handler"), Cause("its handler failed or is blocked"),
      ]
    case .errorReply: [Cause("see the text of the error")]
    }
  }
}
