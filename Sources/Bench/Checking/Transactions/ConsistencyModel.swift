// The anomalies that each consistency model forbids, as in Elle (`elle.consistency-model`): a model forbids
// its own anomalies and those of all weaker models.

/// A consistency model, with Maelstrom's name for it in `--consistency-models`.
package enum ConsistencyModel: String, CaseIterable, Comparable, Sendable {
  case readUncommitted = "read-uncommitted"
  case readCommitted = "read-committed"
  case monotonicAtomicView = "monotonic-atomic-view"
  case readAtomic = "read-atomic"
  case serializable
  case strictSerializable = "strict-serializable"

  package static func < (weaker: ConsistencyModel, stronger: ConsistencyModel) -> Bool {
    weaker.strength < stronger.strength
  }

  private var strength: Int {
    switch self {
    case .readUncommitted: 0
    case .readCommitted: 1
    case .monotonicAtomicView: 2
    case .readAtomic: 3
    case .serializable: 4
    case .strictSerializable: 5
    }
  }

  /// Whether an anomaly makes a run invalid under this model.
  package func forbids(_ anomaly: TransactionAnomaly) -> Bool {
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

  /// Whether a correct node may have an anomaly under this model, so that it is only counted.
  package func allows(_ anomaly: TransactionAnomaly) -> Bool {
    switch anomaly {
    case .emptyGraph, .severalWriters, .invented, .altered, .readBeforeWrite, .neverReplicated:
      false
    // Under read-uncommitted another transaction may have written in between.
    case .ownWriteMissed: self < .readCommitted
    case .fracturedRead, .unrepeatableRead: self < .readAtomic
    default: !forbids(anomaly)
    }
  }
}
