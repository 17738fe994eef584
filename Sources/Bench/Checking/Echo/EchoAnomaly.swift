/// The anomalies of the echo workload.
///
/// Maelstrom has one error for both: *Expected a message with :echo … But received …*.
package enum EchoAnomaly: String, CaseIterable, Sendable {
  /// The echoed value differs from the one that was sent.
  case wrongEcho = "wrong-echo"
  /// No value was echoed.
  case noEcho = "no-echo"
}
