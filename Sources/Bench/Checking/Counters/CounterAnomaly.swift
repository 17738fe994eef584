/// The anomalies of the counter workloads.
package enum CounterAnomaly: String, CaseIterable, Sendable {
  // In the order of the report: an anomaly comes before those that it can cause.
  case impossibleRead = "impossible-read"
  /// Maelstrom lists them as `errors`.
  case wrongFinalRead = "wrong-final-read"
  case readWentBack = "read-went-back"
  case notConverged = "not-converged"
}
