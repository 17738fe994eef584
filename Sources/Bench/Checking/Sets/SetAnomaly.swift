/// The anomalies of the grow-only set workloads, with the names of Jepsen's set-full where it has one.
package enum SetAnomaly: String, CaseIterable, Sendable {
  // In the order of the report: an anomaly comes before those that it can cause.
  case invented
  case lost
  /// No element is known to be present, so Jepsen's checker returns `unknown`.
  case nothingStable = "no-stable-element"
  case readWentBack = "read-went-back"
  case notConverged = "not-converged"
  case repeated = "duplicated"
  case stale
}
