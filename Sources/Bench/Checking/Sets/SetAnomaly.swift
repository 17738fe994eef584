/// What a run about a growing set can have got wrong, under the names of Jepsen's set-full if it has
/// one.
package enum SetAnomaly: String, AnomalyKind {
  // In the order of the report: an anomaly comes before those that it can cause.
  case invented
  case lost
  /// Jepsen's checker then knows nothing to be there, and says `unknown`.
  case nothingStable = "no-stable-element"
  case readWentBack = "read-went-back"
  case notConverged = "not-converged"
  case repeated = "duplicated"
  case stale

  package var consequence: AnomalyConsequence {
    switch self {
    case .lost: .invalid
    case .nothingStable:
      .unknown(
        because: "No value was read to the end: Maelstrom's checker then has nothing to judge.")
    case .stale: .none
    case .invented, .repeated, .readWentBack, .notConverged: .beyond
    }
  }

  package var isOfTheEnd: Bool {
    switch self {
    case .lost, .nothingStable, .stale, .notConverged: true
    case .invented, .repeated, .readWentBack: false
    }
  }

  package var rule: String {
    switch self {
    case .lost:
      "Once a value was acknowledged or read, the read that begins last of all finds it."
    case .nothingStable:
      "Some value is found by the read that begins last of those that might have found it."
    case .stale:
      "A value is found by every read that begins after it was acknowledged. (Maelstrom does not "
        + "ask for this: it takes time to spread. It reports how much.)"
    case .invented: "A read lists only values that had been sent."
    case .repeated: "A read lists no value twice."
    case .readWentBack: "What a client has read on its node it finds there again."
    case .notConverged:
      "When the run ends, every node has what another node has, and what was acknowledged before."
    }
  }

  package var causes: [Cause] {
    switch self {
    case .lost:
      [
        Cause("the node forgets the value, or acknowledges it before it has kept it"),
        Cause("a node does not pass on what it hears", needs: .severalNodes),
        Cause("a message to another node was lost and not sent again", needs: .lostMessages),
      ]
    case .nothingStable:
      [Cause("the nodes answer reads with nothing, or with values that vanish again")]
    case .stale:
      [
        Cause("values are passed on at intervals, or over many hops", needs: .severalNodes),
        Cause("values are passed on only once a partition is over", needs: .lostMessages),
        Cause("a value is acknowledged before reads can see it"),
      ]
    case .invented:
      [
        Cause("something else than the value is kept, such as a message's number"),
        Cause("the node has values of an earlier run"),
      ]
    case .repeated:
      [Cause("values are kept in a list, to which one that comes a second time is added again")]
    case .readWentBack:
      [
        Cause(
          "the node's set is replaced by another node's instead of being united with it",
          needs: .severalNodes),
        Cause("reads are answered from several copies"),
      ]
    case .notConverged:
      [
        Cause("a node does not pass on what it hears from others"),
        Cause(
          "values are sent to each neighbour once, and one that is out of reach then never hears "
            + "of them",
          needs: .lostMessages),
      ]
    }
  }
}
