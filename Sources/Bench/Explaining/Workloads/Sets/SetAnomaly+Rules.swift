import MKChecking

extension SetAnomaly: AnomalyKind {
  package var consequence: AnomalyConsequence {
    switch self {
    case .lost: .invalid
    case .nothingStable:
      .unknown(
        because: "No value was added and then read, so Maelstrom's checker has nothing to judge.")
    case .stale: .none
    case .invented, .repeated, .readWentBack, .notConverged: .tolerated
    }
  }

  package var needsFinalRead: Bool {
    switch self {
    case .lost, .nothingStable, .stale, .notConverged: true
    case .invented, .repeated, .readWentBack: false
    }
  }

  package var rule: String {
    switch self {
    case .lost: "Once a value has been acknowledged or read, the last read of the run returns it."
    case .nothingStable: "At least one value is added and then read."
    case .stale:
      "A value is returned by every read that begins after it was acknowledged. (Maelstrom does "
        + "not require this, since values take time to spread. It only reports how long.)"
    case .invented: "A read lists only values that have been sent."
    case .repeated: "A read lists no value twice."
    case .readWentBack: "A client's next read of its node returns every value that it has read."
    case .notConverged: "When the run ends, all nodes have the same values."
    }
  }

  package var causes: [Cause] {
    switch self {
    case .lost, .notConverged, .readWentBack: Self.absenceCauses
    case .nothingStable:
      [
        Cause("no value was acknowledged", when: [.notStored], isConclusive: true),
        Cause(
          "no read succeeded after a value had been acknowledged", when: [.unanswered],
          isConclusive: true),
      ]
    case .stale: [Cause("values take time to reach the other nodes, or the node's own reads")]
    case .invented:
      [
        Cause("the list has a default value for an empty slot", when: [.placeholder]),
        Cause("the node stores another number, such as a msg_id", when: [.misplaced]),
        Cause("the node still has the values of an earlier run", when: [.misplaced]),
        Cause("the node changes or wraps the value before it returns it", when: [.malformed]),
      ]
    case .repeated:
      [
        Cause(
          "the list is created with a length and then appended to, so it begins with zeros",
          when: [.placeholder]),
        Cause("values are kept in a list, without a check for duplicates"),
      ]
    }
  }

  /// The causes of a value that a read lacks.
  private static let absenceCauses: [Cause] =
    [
      .silence(when: [.notReceived]),
      Cause(
        "the node acknowledges the value but does not store it", when: [.notStored],
        unless: [.stored]),
      Cause("reads do not return what the service has stored", when: [.notStored, .stored]),
      Cause(
        "concurrent updates of the set overwrite each other", when: [.notStored], unless: [.stored],
        needs: .overlap),
      Cause(
        "the value is not forwarded to every node, or its receiver does not store it",
        when: [.notReceived]),
      Cause(
        "the message that carried the value was lost and not sent again", when: [.notReceived],
        needs: .lostMessages),
      Cause(
        "an acknowledgement also clears values that were queued after its batch was sent",
        when: [.notReceived], needs: .nodeMessages),
      .shortRecovery(when: [.notReceived]),
      Cause("the node removes values, or a read returns only some of them", when: [.vanished]),
      Cause(
        "the node replaces its set with another node's instead of merging them", when: [.vanished],
        needs: .nodeMessages),
      .restart(),
    ] + Cause.ofLostWrites + Cause.ofStaleReads()
}
