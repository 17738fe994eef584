import MKChecking

extension TransactionAnomaly {
  package var causes: [Cause] {
    switch self {
    case .dirtyWrite:
      [
        Self.interleaving,
        Cause("nodes apply writes in different orders", when: [.acrossNodes]),
        Cause("only some of a transaction's writes are applied", when: [.oneNode]),
      ]
    case .abortedRead, .dirtyUpdate:
      [Cause("writes are applied before the transaction is decided, and are not rolled back")]
    case .intermediateRead:
      [
        Self.interleaving,
        Self.piecemealReplication,
        Cause("a transaction's last write of a key is dropped, or applied after the reply"),
      ]
    case .circularInformation, .cyclicVersions:
      [
        Self.interleaving,
        Self.piecemealReplication,
        Cause("writes are applied out of order", when: [.oneNode]),
      ]
    case .fracturedRead:
      [
        Self.interleaving,
        Self.piecemealReplication,
        Cause("some writes of a transaction are applied late, or not at all"),
      ]
    case .readSkew, .nonadjacentSkew, .antidependencyCycle, .lostUpdate:
      [
        Cause(
          "a transaction commits without checking that what it read is still current",
          when: [.concurrent])
      ] + Self.staleReadCauses
    case .realtimeDirtyWrite:
      [
        Cause("an acknowledged write is dropped, or is ordered after later ones"),
        Cause("nodes order writes without agreeing on the order", when: [.acrossNodes]),
      ]
    case .realtimeCircularInformation:
      [Cause("writes take effect in a different order from their acknowledgements")]
    case .realtimeReadSkew, .realtimeNonadjacentSkew, .realtimeAntidependencyCycle:
      Self.staleReadCauses
    case .internal, .ownWriteMissed, .unrepeatableRead, .futureRead: Self.ownStepCauses
    case .duplicateElements:
      [
        Cause("an append is applied twice"),
        Cause("a write to a service is retried although it had succeeded", needs: .services),
        Cause("a message from another node is applied each time it arrives", needs: .nodeMessages),
      ]
    case .incompatibleOrder:
      [
        .silence(when: [.acrossNodes]),
        Cause("each node appends to its own copy, in its own order", when: [.acrossNodes]),
        Cause("a list is overwritten or reordered instead of appended to", when: [.oneNode]),
        .lostUpdate(),
      ]
    case .emptyGraph:
      [
        Cause("no transaction succeeded", when: [.unanswered], isConclusive: true),
        Cause("the run is too short for two transactions to share a key"),
      ]
    case .severalWriters, .altered: [Cause("the reply is not built from the steps of its request")]
    case .invented:
      [
        Cause("a default value is returned in place of the stored one", when: [.placeholder]),
        Cause("the node changes or wraps the value before it returns it", when: [.malformed]),
        Cause(
          "the node returns the value of another key, or a number of its own", when: [.misplaced]),
      ]
    case .readBeforeWrite:
      [Cause("the node returns the value of another key, or a value left by an earlier run")]
    case .neverReplicated:
      [
        .silence(when: []),
        Cause("writes are not sent to the other nodes, or their receivers do not apply them"),
      ]
    }
  }

  private static let interleaving: Cause = Cause(
    "concurrent transactions interleave, because their steps are applied one by one without a lock",
    when: [.concurrent])

  private static let piecemealReplication: Cause = Cause(
    "a node applies the writes of another node's transaction one by one, and serves reads in between",
    when: [.acrossNodes])

  /// The causes of a read that misses an earlier write.
  private static let staleReadCauses: [Cause] =
    [
      .silence(when: [.acrossNodes]),
      Cause("a node reads its own copy, which lags behind another node's", when: [.acrossNodes]),
      Cause(
        "a read returns an old value, or an acknowledged write is applied late or not at all",
        when: [.oneNode]),
      .restart(),
      .lostUpdate(),
    ] + Cause.ofStaleReads()

  /// The causes of a read that contradicts its own transaction.
  private static let ownStepCauses: [Cause] = [
    Cause(
      "the writes of a transaction are applied before its reads", when: [.future],
      isConclusive: true),
    Cause("reads ignore the writes that their transaction has made so far", when: [.afterOwnWrite]),
    Cause(
      "each read goes to the store again, and sees another transaction's write in between",
      when: [.concurrent]),
    Cause(
      "a write from another node is applied in the middle of the transaction", when: [.acrossNodes]),
    Cause("a read returns an old value, or changes a list", unless: [.afterOwnWrite]),
  ]
}
