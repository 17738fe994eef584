// Maelstrom's checker (`maelstrom.workload.echo`) pairs each invocation with its completion and
// compares what was sent with `:echo` of what came back. An operation that was refused brought nothing back,
// which differs from all that is sent. One whose outcome is unknown is not looked at.

extension EchoHistory {
  /// Judges a run of the echo workload as Maelstrom's checker does.
  ///
  /// - Complexity: O(operations).
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    var findings = Findings<EchoAnomaly>()
    var answeredCount = 0
    var hasRefusals = false
    for (number, operation) in operations.enumerated() {
      switch received(by: operation) {
      case .same: break
      case .other: findings.add(.wrongEcho, tellOther(operation, number))
      case nil:
        let reply = operations.exchanges(of: operation).first?.reply
        let isAnswered = reply ?? Exchange.noLine >= 0
        if isAnswered { answeredCount += 1 }
        if operation.outcome == .fail { hasRefusals = true }
        findings.add(.noEcho, tellNone(operation, number, isAnswered: isAnswered))
      }
    }
    if answeredCount == 0 { findings.note(cause: EchoAnomaly.causeOfSilence, of: [.noEcho]) }
    return findings.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort
    ) { $0 == .noEcho && !hasRefusals ? .beyond : .invalid }
  }

  private func tellOther(_ operation: EchoOperation, _ number: Int) -> Finding {
    Finding(
      summary: "c\(operation.client) asked for \"\(Self.value(operation.number))\" and was "
        + "answered with another value.",
      evidence: [
        Evidence(number, .request(.member("echo")), "this is sent"),
        Evidence(number, .reply(.member("echo")), "and this came back"),
      ])
  }

  private func tellNone(
    _ operation: EchoOperation, _ number: Int, isAnswered: Bool
  ) -> Finding {
    Finding(
      summary: "c\(operation.client) asked for \"\(Self.value(operation.number))\" and "
        + (operation.outcome == .fail
          ? "was refused." : isAnswered ? "got something else." : "got no reply."),
      evidence: [Evidence(number, .request(.member("echo")), "this is sent")]
        + (isAnswered ? [Evidence(number, .reply(.member("code")), "and this is no echo")] : []))
  }
}
