/// The anomalies of the unique-ids workload.
package enum UniqueIDsAnomaly: String, CaseIterable, Sendable {
  case duplicated
  /// Ids of several types, or several objects: Jepsen's checker looks for the least and the greatest,
  /// cannot compare them and gives up.
  case incomparable
}
