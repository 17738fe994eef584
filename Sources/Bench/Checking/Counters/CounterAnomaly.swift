/// What a run about a counter can have got wrong.
package enum CounterAnomaly: String, AnomalyKind {
  // In the order of the report: an anomaly comes before those that it can cause.
  case impossibleRead = "impossible-read"
  /// Maelstrom lists them as `errors`.
  case wrongFinalRead = "wrong-final-read"
  case readWentBack = "read-went-back"
  case notConverged = "not-converged"

  package var consequence: AnomalyConsequence {
    self == .wrongFinalRead ? .invalid : .beyond
  }

  package var isOfTheEnd: Bool { self == .wrongFinalRead || self == .notConverged }

  package var rule: String {
    switch self {
    case .wrongFinalRead:
      "A final read is the sum of all acknowledged adds, and of some of those whose outcome is "
        + "unknown."
    case .impossibleRead:
      "A read lies between the sum of the negative and the sum of the positive deltas of all adds "
        + "that had begun when it ended."
    case .readWentBack: "A counter that only grows does not shrink for a client on its node."
    case .notConverged: "In the end every node shows the same value."
    }
  }

  package var causes: [Cause] {
    switch self {
    case .wrongFinalRead:
      [
        Cause(
          "two adds read the same old value, and one overwrites the other, for want of a "
            + "compare-and-set",
          needs: .overlap),
        Cause("an add was lost with a message and not sent again", needs: .lostMessages),
        Cause("a node counts only what it was told itself", needs: .severalNodes),
        Cause("the read comes from an old copy, as seq-kv may give one", needs: .severalNodes),
        Cause("an add whose reply did not come was done again", needs: .openOutcomes),
        Cause("an add is acknowledged and not kept"),
      ]
    case .impossibleRead:
      [Cause("an add counts twice"), Cause("the node has a value of an earlier run")]
    case .readWentBack:
      [
        Cause(
          "the node replaces its own value by another node's without taking the greater",
          needs: .severalNodes),
        Cause("the node reads from a service that may answer with an old state, as seq-kv does"),
      ]
    case .notConverged:
      [
        Cause("the nodes do not tell each other all adds"),
        Cause(
          "a read comes from seq-kv, which may answer with an old state for as long as the node "
            + "writes nothing"),
      ]
    }
  }
}
