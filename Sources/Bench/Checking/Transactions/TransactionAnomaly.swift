/// The anomalies of the transaction workloads, with Elle's names where it has one.
///
/// The cases are in the order of the report: an anomaly comes before those that it can cause.
package enum TransactionAnomaly: String, CaseIterable, Sendable {
  case altered = "altered-transaction"
  case invented
  case duplicateElements = "duplicate-elements"
  case incompatibleOrder = "incompatible-order"
  case `internal`
  case dirtyWrite = "G0"
  case abortedRead = "G1a"
  case intermediateRead = "G1b"
  case circularInformation = "G1c"
  case readSkew = "G-single"
  case nonadjacentSkew = "G-nonadjacent"
  case antidependencyCycle = "G2-item"
  case realtimeDirtyWrite = "G0-realtime"
  case realtimeCircularInformation = "G1c-realtime"
  case realtimeReadSkew = "G-single-realtime"
  case realtimeNonadjacentSkew = "G-nonadjacent-realtime"
  case realtimeAntidependencyCycle = "G2-item-realtime"
  case lostUpdate = "lost-update"
  case cyclicVersions = "cyclic-versions"
  case dirtyUpdate = "dirty-update"
  case futureRead = "future-read"
  case emptyGraph = "empty-transaction-graph"
  case severalWriters = "several-writers"
  case readBeforeWrite = "read-before-write"
  case ownWriteMissed = "own-write-missed"
  case unrepeatableRead = "unrepeatable-read"
  case fracturedRead = "fractured-read"
  case neverReplicated = "never-replicated"
}
