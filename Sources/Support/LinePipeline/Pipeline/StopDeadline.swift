import MKPlatform

/// Limits the time for which a stopping node writes messages to other nodes.
///
/// Their volume grows with the node's data, and a supervisor kills a process that does not exit. Replies have
/// no such limit, because they answer only what the node has already read.
struct StopDeadline {
  /// Supervisors typically wait ten seconds or more.
  private static let seconds: Double = 2

  /// Nil until the time has begun to run.
  private var end: Instant?

  /// Starts the time, unless it is already running.
  mutating func start(at time: Instant) {
    if end == nil { end = time.advanced(bySeconds: Self.seconds) }
  }

  /// Returns whether the time is up, or a second signal has arrived.
  func hasPassed(on host: any Host) -> Bool {
    if host.stopSignals?.isRepeated == true { return true }
    guard let end else { return false }
    return end <= host.now
  }
}
