// Maelstrom's checker (`maelstrom.workload.echo`) pairs each invocation with its completion and compares
// the value sent with the completion's `:echo`. A refused operation has no such value, so it never matches.
// An operation with an unknown outcome is ignored.

extension EchoHistory {
  /// Judges a run of the echo workload as Maelstrom's checker does.
  ///
  /// - Complexity: O(operations).
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    var findings = Findings<EchoAnomaly>()
    var unanswered: [NodePeriod] = []
    var answeredCount = 0
    var hasRefusals = false
    for (number, operation) in operations.enumerated() {
      switch received(by: operation) {
      case .same: break
      case .other(let value): findings.add(.wrongEcho, describeOther(operation, number, value))
      case nil:
        let reply = operations.exchanges(of: operation).first?.reply
        let isAnswered = reply ?? Exchange.noLine >= 0
        if isAnswered {
          answeredCount += 1
        } else {
          let period: ClosedRange<Int64> =
            operation.invoked...max(operation.invoked, operation.completed)
          unanswered.append(NodePeriod(node: Int(operation.node), period: period))
        }
        if operation.outcome == .fail { hasRefusals = true }
        findings.add(.noEcho, describeNone(operation, number, isAnswered: isAnswered))
      }
    }
    if answeredCount == 0 { findings.excuse(.noEcho, by: .downtime(requests: unanswered)) }
    return findings.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort
    ) { $0 == .noEcho && !hasRefusals ? .beyond : .invalid }
  }

  private func describeOther(_ operation: EchoOperation, _ number: Int, _ value: [UInt8]) -> Finding
  {
    Finding(
      summary: "c\(operation.client) asked for \"\(Self.value(operation.number))\" and was "
        + "answered with another value.",
      evidence: [
        Evidence(number, .request(.member("echo")), "this is sent"),
        Evidence(number, .reply(.member("echo")), "and this came back"),
      ], symptoms: symptoms(of: operation, answeredWith: String(decoding: value, as: UTF8.self)))
  }

  /// Classifies a wrong value by its likely origin.
  ///
  /// - Complexity: O(operations).
  private func symptoms(of operation: EchoOperation, answeredWith value: String) -> Set<Symptom> {
    if Symptom.ofUnwritten(value) == .placeholder { return [.placeholder] }
    guard let number = UInt32(value.filter(\.isNumber)), value == "\"\(Self.value(number))\"" else {
      return [.malformed]
    }
    var symptoms: Set<Symptom> = []
    for other in operations
    where other.number == number && other.node == operation.node
      && other.invoked <= operation.completed
    {
      symptoms.formUnion(other.overlaps(operation) ? [.misplaced, .concurrent] : [.stale])
    }
    return symptoms.isEmpty ? [.malformed] : symptoms
  }

  private func describeNone(
    _ operation: EchoOperation, _ number: Int, isAnswered: Bool
  ) -> Finding {
    Finding(
      summary: "c\(operation.client) asked for \"\(Self.value(operation.number))\" and "
        + (operation.outcome == .fail
          ? "was refused." : isAnswered ? "got something else." : "got no reply."),
      evidence: [Evidence(number, .request(.member("echo")), "this is sent")]
        + (isAnswered
          ? [Evidence(number, .reply(.member("code")), "and this is not an echo")] : []),
      symptoms: [operation.outcome == .fail ? .refused : isAnswered ? .wrongReply : .unanswered])
  }
}
