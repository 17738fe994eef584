import Checking
import Cluster
import Driving
import Explaining

// The findings of a run: the rules, how often each was violated, and the first few violations with their
// messages.

extension HTMLReport {
  /// What went wrong: the violations that end a test, then the anomalies, and then the lesser problems.
  var violations: String {
    let kinds: [ProtocolViolationKind] = result.faults.kinds.filter(Self.isViolation)
    let anomalies: [Anomaly] = judgement.check.anomalies.filter { $0.consequence != .none }
    var parts: [String] = kinds.filter { !$0.isToleratedViolation }.map(section)
    parts += anomalies.map { $0.html(faults: result.injectedFaults) }
    parts += kinds.filter(\.isToleratedViolation).map(section)
    parts += judgement.toldFailures.map(section)
    parts += HTML.stderrTails(result.nodes.map { ($0.name, $0.stderrTail) })
    return HTML.section("What went wrong", parts)
  }

  /// What a correct node can cause too: hints, advisory violations and ordinary errors.
  var observations: String {
    let reported: [String] = judgement.toldFailures.map(\.title)
    let hints: [Anomaly] = judgement.check.anomalies.filter { $0.consequence == .none }
    var parts: [String] = hints.map { $0.html(faults: result.injectedFaults) }
    parts += result.faults.kinds.filter { !Self.isViolation($0) }.map(section)
    parts += judgement.failures.filter { !reported.contains($0.title) }.map(section)
    return HTML.section("Other observations", parts)
  }

  private static func isViolation(_ kind: ProtocolViolationKind) -> Bool {
    kind.consequence != .isIgnored || !kind.isAdvisory
  }

  private func section(_ kind: ProtocolViolationKind) -> String {
    let count = result.faults.count(of: kind)
    let tone = kind.consequence == .isIgnored ? "open" : "bad"
    let examples = result.faults.kept.filter { $0.kind == kind }.map { violation in
      let detail = violation.detail.isEmpty ? "" : "<p>\(HTML.escape(violation.detail))</p>"
      let line =
        violation.line.isEmpty
        ? ""
        : """
        <div class="lines"><div class="wire"><span class="when">\(Quantity.duration(violation.time))\
        </span><span class="who">\(HTML.escape(violation.node))</span><code>\(HTML.escape(violation.line))</code></div></div>
        """
      return "<li>\(detail)\(line)</li>"
    }
    return """
      <details open>
      <summary><b class="\(tone)">\(kind.name)</b> \(Quantity.times(count))</summary>
      <p>\(HTML.escape(kind.rule))</p>
      <p class="note">\(HTML.escape(kind.verdictOfMaelstrom))</p>
      <ol>\(examples.joined(separator: "\n"))</ol>
      </details>
      """
  }

  /// One kind of failed requests, with the lines of the first.
  private func section(_ failure: FailureReport) -> String {
    """
    <details open>
    <summary><b class="\(failure.isOrdinary ? "open" : "bad")">\(HTML.escape(failure.title))</b> \
    \(Quantity.times(failure.count))</summary>
    <p>\(HTML.escape(failure.explanation.summary))</p>
    <div class="lines">\(failure.explanation.lines.map(\.html).joined(separator: "\n"))</div>
    </details>
    """
  }
}
