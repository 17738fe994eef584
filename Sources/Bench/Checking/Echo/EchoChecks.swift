// Maelstrom's checker (`maelstrom.workload.echo`) pairs each invocation with its completion and compares
// the value sent with the completion's `:echo`. A refused operation has no such value, so it never matches.
// An operation with an unknown outcome is ignored.

/// One occurrence of an echo anomaly; operations are indices in the history.
package enum EchoFinding {
  /// An operation received this value, as JSON, instead of the one that it sent.
  case wrongValue(Int, [UInt8])
  /// An operation received no value: either no reply at all, or one that is not an echo.
  case noValue(Int, hasReply: Bool)
}

extension EchoHistory {
  /// Checks that every operation received the value that it sent.
  ///
  /// - Complexity: O(operations).
  package func check() -> Findings<EchoAnomaly, EchoFinding> {
    var findings: Findings<EchoAnomaly, EchoFinding> = Findings(HistorySummary(operations))
    var unanswered: [NodePeriod] = []
    var hasWrongReplies: Bool = false
    for (number, operation) in operations.enumerated() {
      switch received(by: operation) {
      case .same: break
      case .other(let value): findings.add(.wrongEcho, .wrongValue(number, value))
      case nil:
        let hasReply: Bool = operations.exchanges(of: operation).contains { $0.reply >= 0 }
        findings.add(.noEcho, .noValue(number, hasReply: hasReply))
        if hasReply {
          hasWrongReplies = true
        } else {
          let end: Int64 = max(operation.invoked, operation.completed)
          unanswered.append(NodePeriod(node: Int(operation.node), period: operation.invoked...end))
        }
      }
    }
    if !hasWrongReplies { findings.excuse(.noEcho, by: .downtime(requests: unanswered)) }
    return findings
  }
}
