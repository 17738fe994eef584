// The anomalies that each consistency model forbids, as in Elle (`elle.consistency-model`): a model forbids
// its own anomalies and those of all weaker models.

/// A consistency model, with Maelstrom's name for it in `--consistency-models`.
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
