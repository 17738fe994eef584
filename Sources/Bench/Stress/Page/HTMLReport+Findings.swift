import Explaining
import Checking
import Cluster
import Driving
import Foundation

// The findings of a run: the rules, how often each was violated, and the first few violations with their
// messages.

extension HTMLReport {
  var findings: String {
    let anomalies = judgement.check.anomalies.map { $0.html(faults: result.injectedFaults) }
    let faults = result.faults.kinds.map(section)
    let failures = judgement.failures.map(section)
    guard !anomalies.isEmpty || !faults.isEmpty || !failures.isEmpty else {
      return """
        <section><h2>Anomalies</h2><p class="note">None. \
        \(HTML.escape(result.workload.validSummary))</p></section>
        """
    }
    let nodeLog = HTML.stderrTail(result.nodes.map { ($0.name, $0.stderrTail) })
    return "<section><h2>What went wrong</h2>\n"
      + (faults + failures + anomalies).joined(separator: "\n") + "\n\(nodeLog)</section>"
  }

  private func section(_ kind: ProtocolViolationKind) -> String {
    let count = result.faults.count(of: kind)
    let tone = kind.consequence == .isIgnored ? "open" : "bad"
    let kept = result.faults.kept.filter { $0.kind == kind }.map { fault in
      let detail = fault.detail.isEmpty ? "" : "<p>\(HTML.escape(fault.detail))</p>"
      let line =
        fault.line.isEmpty
        ? ""
        : """
        <div class="lines"><div class="wire"><span class="when">\(Quantity.duration(fault.time))\
        </span><span class="who">\(HTML.escape(fault.node))</span><code>\(HTML.escape(fault.line))</code></div></div>
        """
      return "<li>\(detail)\(line)</li>"
    }
    return """
      <details open>
      <summary><b class="\(tone)">\(kind.name)</b> \(Quantity.times(count))</summary>
      <p>\(HTML.escape(kind.rule))</p>
      <p class="note">\(HTML.escape(kind.verdictOfMaelstrom))</p>
      <ol>\(kept.joined(separator: "\n"))</ol>
      </details>
      """
  }

  /// One kind of failed requests, with the lines of the first.
  func section(_ failure: FailureReport) -> String {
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
