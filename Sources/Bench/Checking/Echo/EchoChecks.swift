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

  /// Whether the node of an operation had been asked to echo a value when that operation ended.
  ///
  /// - Parameter value: the value, as JSON.
  /// - Complexity: O(operations).
  package func wasSent(_ value: String, by operation: EchoOperation) -> Bool {
    guard let number: UInt32 = UInt32(value.filter(\.isNumber)),
      value == "\"\(Self.value(number))\""
    else { return false }
    return operations.contains {
      $0.number == number && $0.node == operation.node && $0.invoked <= operation.completed
    }
  }

  /// Whether several requests got a wrong reply, and every reply of the run has the same value.
  ///
  /// - Parameter value: the value, as JSON.
  /// - Complexity: O(operations).
  package func isConstant(_ value: String) -> Bool {
    var wrongCount: Int = 0
    for operation in operations {
      switch received(by: operation) {
      case .same where value != "\"\(Self.value(operation.number))\"": return false
      case .other(let other) where !other.elementsEqual(value.utf8): return false
      case .other: wrongCount += 1
      case .same, nil: break
      }
    }
    return wrongCount > 1
  }
}
