import Checking

/// What went wrong between a node and Maelstrom, before any rule of a workload is asked.
enum StoreAnomaly: String, AnomalyKind {
  case nodeEnded = "node-ended"
  case nodeNotHeard = "node-not-heard"
  case notStarted = "not-started"
  case malformedReply = "malformed-reply"
  case unanswered = "no-answer"
  case errorReply = "error"
  /// A transaction tells of a key in another form than it was asked.
  case keyOfOtherType = "key-of-other-type"

  var consequence: AnomalyConsequence {
    switch self {
    case .nodeEnded, .nodeNotHeard, .notStarted: .invalid
    case .malformedReply: .beyond
    case .keyOfOtherType:
      .unknown(
        because: "A reply names a key that is no integer, and Elle wants all to be of one type.",
        endsAnalysis: true)
    // A partition is enough for these.
    case .unanswered, .errorReply: .none
    }
  }

  var isOfTheEnd: Bool { false }

  var rule: String {
    switch self {
    case .nodeEnded: "A node runs until Maelstrom ends it."
    case .nodeNotHeard:
      "Each line on a node's stdout is a message to a node, client or service that exists. After any other line "
        + "Maelstrom reads nothing more of that node, and all that it is asked later fails."
    case .notStarted:
      "Before anything else a node answers init with init_ok, and in broadcast topology with topology_ok."
    case .malformedReply:
      "A reply has the members that its type asks for, and no others but msg_id and in_reply_to."
    case .keyOfOtherType: "A reply to a transaction names each key as its request does."
    case .unanswered: "A request is answered within 5 s; of lin-kv, within 1 s."
    case .errorReply:
      "A request is granted where that is possible. An error with a definite code says that nothing "
        + "was changed, and never will be."
    }
  }

  var causes: [Cause] {
    switch self {
    case .nodeEnded:
      [
        Cause("an error that is not caught"),
        Cause("an end of main while requests are still being answered"),
      ]
    case .nodeNotHeard:
      [
        Cause("an answer that comes after its client has given up and is gone"),
        Cause("a line for people, such as of print, that belongs on stderr"),
        Cause("two threads that write at once"), Cause("the node stands still"),
      ]
    case .notStarted:
      [
        Cause(
          "most languages hold back what is printed to a pipe until it is much: flush stdout after each line"
        ),
        Cause("the message has no handler"),
        Cause("its handler waits for another node"),
      ]
    case .malformedReply:
      [
        Cause("a member has another name or type than in doc/workloads.md"),
        Cause("a request's members are copied into the reply"),
      ]
    case .unanswered:
      [
        Cause("the node waits for another one, or for a service, that a partition keeps away"),
        Cause("a type of message has no handler"),
        Cause("an error ended a handler before it replied"),
      ]
    case .keyOfOtherType:
      [Cause("the names in an object, and so the keys of most maps, are strings in JSON")]
    case .errorReply: [Cause("see the text of the error")]
    }
  }
}
