// Which anomalies a consistency model forbids, as Elle concludes it (`elle.consistency-model`): each
// model forbids what it names itself and what all weaker ones forbid.

/// What a database promises, under Maelstrom's names for `--consistency-models`.
package enum ConsistencyModel: String, CaseIterable, Comparable, Sendable {
  // From the weakest to the strongest.
  case readUncommitted = "read-uncommitted"
  case readCommitted = "read-committed"
  case monotonicAtomicView = "monotonic-atomic-view"
  case readAtomic = "read-atomic"
  case serializable
  case strictSerializable = "strict-serializable"

  package static func < (weaker: ConsistencyModel, stronger: ConsistencyModel) -> Bool {
    allCases.prefix { $0 != stronger }.contains(weaker)
  }

  /// Whether an anomaly makes a run invalid under this model.
  func forbids(_ anomaly: TransactionAnomaly) -> Bool {
    switch anomaly {
    case .dirtyWrite, .duplicateElements, .cyclicVersions: true
    case .abortedRead, .intermediateRead, .circularInformation, .incompatibleOrder, .dirtyUpdate,
      .futureRead:
      self >= .readCommitted
    case .internal: self >= .readAtomic
    case .lostUpdate, .readSkew, .nonadjacentSkew, .antidependencyCycle: self >= .serializable
    case .realtimeDirtyWrite, .realtimeCircularInformation, .realtimeReadSkew,
      .realtimeNonadjacentSkew, .realtimeAntidependencyCycle:
      self >= .strictSerializable
    default: false
    }
  }
}
