import MKChecking

extension TransactionAnomaly: AnomalyKind {
  /// The effect on the verdict depends on the consistency model, so the history decides it.
  package var consequence: AnomalyConsequence { .none }

  package var needsFinalRead: Bool { self == .emptyGraph || self == .neverReplicated }

  package var rule: String {
    switch self {
    case .dirtyWrite:
      "Transactions have an order in which each overwrites only what earlier ones wrote."
    case .abortedRead: "The writes of a refused transaction are never read."
    case .intermediateRead: "If a transaction writes a key twice, others read only the last value."
    case .circularInformation:
      "Transactions have an order in which each reads and overwrites only what earlier ones wrote."
    case .readSkew, .nonadjacentSkew, .antidependencyCycle:
      "Transactions have an order in which each reads the latest writes before it."
    case .realtimeDirtyWrite, .realtimeCircularInformation, .realtimeReadSkew,
      .realtimeNonadjacentSkew, .realtimeAntidependencyCycle:
      "A transaction takes effect before every transaction that begins after it has ended."
    case .internal: "A read agrees with the earlier reads and writes of its own transaction."
    case .lostUpdate: "Of the transactions that read one value of a key, only one replaces it."
    case .cyclicVersions: "The values of a key have an order."
    case .duplicateElements: "An element appears in its list once."
    case .incompatibleOrder: "Of two reads of a list, the shorter is a prefix of the longer."
    case .dirtyUpdate: "No transaction builds on the writes of a refused one."
    case .futureRead: "A transaction does not read what it has yet to write."
    case .emptyGraph: "At least one transaction depends on another."
    case .severalWriters: "Every value is written to its key once."
    case .invented: "A read returns only values that were written to that key."
    case .altered: "A reply lists the steps of its request, in their order, with what was read."
    case .readBeforeWrite: "No transaction reads a value before its write has begun."
    case .ownWriteMissed: "A transaction reads its own writes."
    case .unrepeatableRead:
      "A transaction that reads a key twice gets the same value. (Maelstrom ignores a first null.)"
    case .fracturedRead: "A transaction that sees one write of another sees all of them."
    case .neverReplicated: "A write on one node eventually becomes visible on the others."
    }
  }
}
