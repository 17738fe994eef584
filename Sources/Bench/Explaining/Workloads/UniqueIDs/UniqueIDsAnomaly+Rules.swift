import MKChecking

extension UniqueIDsAnomaly: AnomalyKind {
  package var consequence: AnomalyConsequence {
    switch self {
    case .duplicated: .invalid
    case .incomparable:
      .unknown(
        because: "There are ids that Maelstrom's checker cannot compare: it then gives up.",
        endsAnalysis: true)
    }
  }

  package var rule: String {
    switch self {
    case .duplicated: "No id is returned twice, by the same node or by different nodes."
    case .incomparable:
      "All ids have one JSON type whose values can be sorted. (The protocol does not require this, "
        + "but Maelstrom's checker does.)"
    }
  }

  package var causes: [Cause] {
    switch self {
    case .duplicated:
      [
        Cause(
          "each node generates ids on its own, and the node's name is not part of the id",
          when: [.acrossNodes]),
        Cause(
          "the ids come from a clock or have too few random bits, so two nodes can get the same one",
          when: [.acrossNodes], unless: [.sameSequence, .repeated, .stale]),
        .lostUpdate(),
        Cause("a counter is read and incremented without a lock", when: [.oneNode, .concurrent]),
        Cause(
          "the id does not change between requests, for example because it comes from a clock",
          when: [.repeated]),
        Cause(
          "a counter wraps around or is set back, or a random id has too few bits", when: [.stale]),
        .restart(when: [.oneNode]),
      ]
    case .incomparable:
      [
        Cause(
          "the ids are objects: use strings, numbers or arrays", when: [.malformed],
          isConclusive: true),
        Cause(
          "the node returns ids of different JSON types", when: [.misplaced], isConclusive: true),
      ]
    }
  }
}
