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
      example.symptoms = [symptom(of: String(decoding: value, as: UTF8.self))]
      return example
    case .noValue(let number, let hasReply):
      let isRefused: Bool = operations[number].outcome == .fail
      var example: Example = describe(
        number, isRefused ? "was refused" : hasReply ? "got something else" : "got no reply")
      if hasReply {
        example.evidence.append(
          Evidence(number, .reply(.member("code")), "and this is not an echo"))
      }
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
  private func symptom(of value: String) -> Symptom {
    let isSent: Bool = UInt32(value.filter(\.isNumber)).map { "\"\(Self.value($0))\"" } == value
    return isSent
      ? .misplaced : Symptom.ofUnwritten(value) == .placeholder ? .placeholder : .malformed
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
