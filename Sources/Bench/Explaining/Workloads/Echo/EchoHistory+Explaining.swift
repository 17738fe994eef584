import MKChecking
import MKPlatform

extension EchoHistory: ExplainedHistory {
  package func judgement(by explainer: Explainer) -> Judgement {
    let findings: Findings<EchoAnomaly, EchoFinding> = check()
    // Maelstrom ignores an operation with an unknown outcome.
    let hasRefusals: Bool = findings.summary.circumstances.contains(.refusals)
    return explainer.judge(findings, describe) {
      $0 == .noEcho && !hasRefusals ? .tolerated : .invalid
    }
  }

  private func describe(_ finding: EchoFinding) -> Example {
    switch finding {
    case .wrongValue(let number, let value):
      var example: Example = describe(number, "was answered with another value")
      example.evidence.append(Evidence(number, .reply(.member("echo")), "and this came back"))
      example.symptoms = symptoms(of: String(decoding: value, as: UTF8.self), operations[number])
      return example
    case .noValue(let number, hasReply: false) where operations[number].outcome != .fail:
      var example: Example = describe(number, "got no reply")
      example.symptoms = [.unanswered]
      return example
    case .noValue(let number, let hasReply):
      let isRefused: Bool = operations[number].outcome == .fail
      var example: Example = describe(number, isRefused ? "was refused" : "got something else")
      if hasReply {
        example.evidence.append(
          Evidence(number, .reply(.member("code")), "and this is not an echo"))
      }
      example.symptoms = [isRefused ? .refused : .wrongReply]
      return example
    }
  }

  private func describe(_ number: Int, _ result: String) -> Example {
    Example(
      summary:
        "\(client(number)) asked for \"\(Self.value(operations[number].number))\" and \(result).",
      evidence: [Evidence(number, .request(.member("echo")), "this is sent")])
  }

  /// Classifies a wrong value by its likely origin.
  private func symptoms(of value: String, _ operation: EchoOperation) -> Set<Symptom> {
    if wasSent(value, by: operation) {
      // The clients send few distinct values, so a node's own constant may be one of them.
      return isConstant(value) ? [.misplaced, .malformed] : [.misplaced]
    }
    return Symptom.ofUnwritten(value) == .placeholder ? [.placeholder] : [.malformed]
  }

  package func reconstructLine(_ location: LineLocation, of number: Int) -> String {
    let operation: EchoOperation = operations[number]
    if location.direction == .request { return "echo of \"\(Self.value(operation.number))\"" }
    return switch received(by: operation) {
    case .same: "echo_ok"
    case .other(let value): "echo_ok with \(PrintableText.of(value, byteCountMax: 40))"
    case nil: "error"
    }
  }
}
