import MKCluster
import MKDriving
import MKExplaining

extension HTMLReport {
  /// What went wrong: the violations that end a test, stderr, the anomalies, and the rest.
  var violations: String {
    // The page of a hunt is about the smallest run, whose own section shows its violation.
    let shown: SmallRun? = huntText == nil ? nil : small
    let kinds: [ProtocolViolationKind] = result.violations.kinds.filter {
      Self.isViolation($0) && $0 != shown?.protocolViolation?.kind
    }
    let anomalies: [Anomaly] = judgement.check.anomalies.filter {
      $0.consequence != .none && $0.kind.rawValue != shown?.anomaly?.kind.rawValue
    }
    var parts: [String] = kinds.filter { !$0.isToleratedViolation }.map(section)
    parts += judgement.stderrExcerpts.map(HTML.stderr)
    parts += anomalies.map { $0.html(faults: result.injectedFaults) }
    parts += kinds.filter(\.isToleratedViolation).map(section)
    parts += judgement.reportedFailures.map(section)
    return HTML.section("What went wrong", parts)
  }

  /// What a correct node can cause too: hints, advisory violations and ordinary errors.
  var observations: String {
    let reported: [String] = judgement.reportedFailures.map(\.title)
    let hints: [Anomaly] = judgement.check.anomalies.filter { $0.consequence == .none }
    var parts: [String] = hints.map { $0.html(faults: result.injectedFaults) }
    parts += result.violations.kinds.filter { !Self.isViolation($0) }.map(section)
    parts += judgement.failures.filter { !reported.contains($0.title) }.map(section)
    return HTML.section("Other observations", parts)
  }

  private static func isViolation(_ kind: ProtocolViolationKind) -> Bool {
    kind.consequence != .isIgnored || !kind.isAdvisory
  }

  private func section(_ kind: ProtocolViolationKind) -> String {
    let examples: [String] = result.violations.examples.filter { $0.kind == kind }.map {
      violation in
      let line: String = """
        <div class="wire"><span class="when">\(Quantity.duration(violation.time))</span>\
        <span class="who">\(HTML.escape(violation.node))</span>\
        <code>\(HTML.escape(violation.line))</code></div>
        """
      return HTML.paragraph(violation.detail) + (violation.line.isEmpty ? "" : line)
    }
    let notes: String =
      HTML.paragraph(kind.rule) + HTML.paragraph(kind.verdictOfMaelstrom, style: "note")
    return HTML.problem(
      kind.name, count: result.violations.count(of: kind), isSevere: kind.consequence != .isIgnored,
      [notes, HTML.list(examples)])
  }

  private func section(_ failure: FailureReport) -> String {
    HTML.problem(
      failure.title, count: failure.count, isSevere: !failure.isOrdinary,
      [failure.explanation.html(faults: result.injectedFaults)])
  }
}
