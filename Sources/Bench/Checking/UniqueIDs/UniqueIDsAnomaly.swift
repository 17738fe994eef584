/// What a run of the unique-ids workload can have got wrong.
package enum UniqueIDsAnomaly: String, AnomalyKind {
  case duplicated
  /// Ids of several types, or several objects: Jepsen's checker looks for the least and the greatest,
  /// cannot compare them and gives up.
  case incomparable

  package var consequence: AnomalyConsequence {
    switch self {
    case .duplicated: .invalid
    case .incomparable:
      .unknown(
        because: "There are ids that Maelstrom's checker cannot compare: it then gives up.",
        endsAnalysis: true)
    }
  }

  package var isOfTheEnd: Bool { false }

  package var rule: String {
    switch self {
    case .duplicated: "Every id is given once, by all nodes together."
    case .incomparable:
      "Ids are of one JSON type whose values have an order. (Maelstrom does not ask for this, but "
        + "its checker needs it.)"
    }
  }

  package var causes: [Cause] {
    switch self {
    case .duplicated:
      [
        Cause(
          "every node counts by itself, and its name is not part of the id", needs: .severalNodes),
        Cause("a counter is read and raised without a lock", needs: .overlap),
        Cause("a clock is read twice within its unit"),
        Cause("a random number has too few bits"),
      ]
    case .incomparable: [Cause("some ids are numbers and others strings, or an id is an object")]
    }
  }
}
