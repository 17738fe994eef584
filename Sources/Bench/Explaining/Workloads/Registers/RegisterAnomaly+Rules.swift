import MKChecking

extension RegisterAnomaly: AnomalyKind {
  package var consequence: AnomalyConsequence {
    switch self {
    case .notLinearizable: .invalid
    case .undecided:
      .unknown(
        because: "So many operations on one key overlap that not all of their orders can be tried.")
    case .nullRead: .tolerated
    }
  }

  package var rule: String {
    switch self {
    case .notLinearizable:
      "The operations on a key have an order in which each takes effect between its beginning and "
        + "its end, and each read returns what was written last."
    case .undecided: "The operations on a key have few enough possible orders to try them all."
    case .nullRead:
      "A key that has been written never reads as null. (Maelstrom's checker accepts null in place "
        + "of any value.)"
    }
  }

  package var causes: [Cause] {
    switch self {
    case .notLinearizable:
      [
        .silence(when: [.acrossNodes]),
        Cause(
          "a key that was never written is answered with a default value instead of error 20",
          when: [.placeholder]),
        Cause(
          "an operation is served from a copy that is out of date, such as a follower's or a "
            + "deposed leader's", when: [.stale], needs: .severalNodes),
        Cause("a write is acknowledged but not applied, or an old value is cached", when: [.stale]),
        Cause(
          "a cas compares and writes in separate steps, without a lock",
          when: [.compareAndSet, .concurrent]),
        Cause("a cas succeeds although the key does not hold `from`", when: [.compareAndSet]),
        Cause("a write or cas is refused and applied anyway", when: [.refused]),
        Cause("the node uses the value of another key", when: [.misplaced]),
        Cause("the node changes the value, or returns a number of its own", when: [.malformed]),
        .restart(when: [.stale]),
      ] + Cause.ofStaleReads(when: [.stale])
    case .undecided:
      [
        Cause(
          "many updates of one key have an unknown outcome, and may still take effect",
          when: [.unanswered]),
        Cause("too many clients use one key at the same time", when: [.concurrent]),
      ]
    case .nullRead:
      [
        .silence(when: [.acrossNodes]),
        Cause(
          "a node that has not received the key answers null instead of asking the others",
          when: [.acrossNodes]),
        Cause("a write is acknowledged but not applied"),
        .restart(),
      ]
    }
  }
}
