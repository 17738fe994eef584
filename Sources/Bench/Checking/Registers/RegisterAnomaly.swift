/// The anomalies of the lin-kv workload.
package enum RegisterAnomaly: String, CaseIterable, Sendable {
  case notLinearizable = "not-linearizable"
  case undecided
  case nullRead = "null-read"
}
