import MKCluster
import MKMaelstromStore

// A correct handler can reply late because of a fault. A request waits in the pipe of a paused node, and Maelstrom
// holds some of the requests to a killed node until its restart. Neither delays `init`, which goes to a new
// process before the next fault can begin.

extension RunDiagnostics {
  static let adviceOnOldRequests: String =
    "After a restart, Maelstrom delivers requests that were sent while the node was down. "
    + "Do not answer a client's request whose top-level id is lower than that of init."

  /// After this time, the client of a request may be gone.
  static let clientTimeoutNanoseconds: Int64 = 5_000_000_000

  /// Returns whether a request was sent before the `init` of the restart that has ended a downtime.
  func isOldRequest(_ call: Call, after downtime: Downtime) -> Bool {
    guard downtime.kind == .kill, let end: Int64 = downtime.end else { return false }
    return journal.setups.contains {
      $0.node == call.node && $0.sentAt > call.sentAt && $0.sentAt - journal.clock <= end
    }
  }

  /// Returns the kill that has made a rejected line late, or may have if the journal does not show its request.
  func kill(delaying line: RejectedLine, _ diagnosis: RejectedLine.Diagnosis) -> Downtime? {
    guard !line.answersInit, let kill: Downtime = kill(before: line) else { return nil }
    let isCause: Bool =
      diagnosis.lateCall.map { isOldRequest($0, after: kill) } ?? diagnosis.mayBeLate
    return isCause ? kill : nil
  }

  /// Returns the cause of a rejected line, with the kill or pause that can have made it late.
  func cause(of line: RejectedLine, _ diagnosis: RejectedLine.Diagnosis) -> String {
    guard !line.answersInit else { return diagnosis.cause }
    let pause: String = pauseRemark(
      on: diagnosis, of: journal.names.text(of: number(of: line.node)))
    guard kill(delaying: line, diagnosis) != nil else { return diagnosis.cause + pause }
    let faults: String =
      diagnosis.mayBeLate
      ? "\(pause) The request may have been sent while the node was killed."
      : " Maelstrom had killed the node."
    return "\(diagnosis.cause)\(faults) \(Self.adviceOnOldRequests)"
  }

  /// Returns a further sentence for the cause of a late reply; it is empty unless the node was paused.
  private func pauseRemark(on diagnosis: RejectedLine.Diagnosis, of node: String) -> String {
    if let sent: Int64 = diagnosis.lateCall.map({ $0.sentAt - journal.clock }),
      let pause: Downtime = downtimes.first(
        of: node, during: sent...sent + Self.clientTimeoutNanoseconds),
      pause.kind == .pause
    {
      return " \(pause.text), and must not answer the requests that timed out meanwhile."
    }
    let wasPaused: Bool = downtimes.all.contains { $0.node == node && $0.kind == .pause }
    return diagnosis.mayBeLate && wasPaused
      ? " \(node) was paused in this run, which can make a reply late." : ""
  }
}
