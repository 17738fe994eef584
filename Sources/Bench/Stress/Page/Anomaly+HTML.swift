import Checking
import Cluster
import Driving
import Explaining

extension Anomaly {
  /// The rule, its usual cause, and the first few findings with their messages.
  ///
  /// Only the first finding is expanded.
  func html(faults: [InjectedFault]) -> String {
    let tone = consequence == .invalid ? "bad" : "open"
    let items = explanations.map { explanation in
      """
      <p>\(HTML.escape(explanation.summary))</p>
      \(IntervalDrawing(intervals: explanation.intervals).svg)
      <div class="lines">\(explanation.lines.map(\.html).joined(separator: "\n"))</div>\
      \(SpaceTimeDiagram(explanation, faults)?.html ?? "")
      """
    }
    let others: String = items.dropFirst().map { "<li>\($0)</li>" }.joined(separator: "\n")
    let more: String =
      items.count < 2
      ? ""
      : "<details><summary>\(Quantity.counted(items.count - 1, "more example"))</summary>"
        + "<ol start=\"2\">\(others)</ol></details>"
    let rest: String = remainder.map { "<p class=\"note\">\(HTML.escape($0)).</p>" } ?? ""
    return """
      <details open>
      <summary><b class="\(tone)">\(kind.rawValue)</b> \(Quantity.times(count))\
      \(HTML.escape(consequence.remark))</summary>
      <p>\(HTML.escape(kind.rule))</p>
      <p class="note">Cause: \(HTML.escape(cause))</p>
      \(items.first.map { "<ol><li>\($0)</li></ol>" } ?? "")\(more)\(rest)
      </details>
      """
  }
}

extension ExplainedLine {
  var html: String {
    let parties = parties.replacing("->", with: "→")
      .replacing("<-", with: "←").replacing("-x", with: "⇥")
    let scalars = Array(text.unicodeScalars)
    func part(_ range: Range<Int>) -> String {
      HTML.escape(String(String.UnicodeScalarView(scalars[range.clamped(to: scalars.indices)])))
    }
    let marked = mark.map {
      "\(part(0..<$0.lowerBound))<mark>\(part($0))</mark>\(part($0.upperBound..<Int.max))"
    }
    let body = marked ?? HTML.escape(text)
    let note = note.isEmpty ? "" : "<span class=\"hint\">\(HTML.escape(note))</span>"
    return """
      <div class="wire"><span class="when">\(seconds) s</span>\
      <span class="who">\(parties)</span>\
      <code>\(HTML.escape(elisionBefore))\(body)\(HTML.escape(elisionAfter))\(note)</code></div>
      """
  }
}
