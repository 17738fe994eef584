import Explaining
import Checking
import Cluster
import Driving
import Foundation

extension Anomaly {
  /// The rule, its usual cause, and the first few findings with their messages.
  func html(faults: [InjectedFault]) -> String {
    let tone = consequence == .invalid ? "bad" : "open"
    let items = explanations.map { explanation in
      """
      <li><p>\(HTML.escape(explanation.summary))</p>
      \(IntervalDrawing(intervals: explanation.intervals).svg)
      <div class="lines">\(explanation.lines.map(\.html).joined(separator: "\n"))</div>\
      \(SpaceTimeDiagram(explanation, faults)?.html ?? "")</li>
      """
    }
    let rest: String = remainder.map { "<p class=\"note\">\(HTML.escape($0)).</p>" } ?? ""
    return """
      <details open>
      <summary><b class="\(tone)">\(kind.rawValue)</b> \(Quantity.times(count))\
      \(HTML.escape(consequence.remark))</summary>
      <p>\(HTML.escape(kind.rule))</p>
      <p class="note">Cause: \(HTML.escape(cause))</p>
      <ol>\(items.joined(separator: "\n"))</ol>
      \(rest)
      </details>
      """
  }
}

extension ExplainedLine {
  var html: String {
    let parties = parties.replacingOccurrences(of: "->", with: "→")
      .replacingOccurrences(of: "<-", with: "←").replacingOccurrences(of: "-x", with: "⇥")
    let scalars = Array(text.unicodeScalars)
    func piece(_ range: Range<Int>) -> String {
      HTML.escape(String(String.UnicodeScalarView(scalars[range.clamped(to: scalars.indices)])))
    }
    let marked = mark.map {
      "\(piece(0..<$0.lowerBound))<mark>\(piece($0))</mark>\(piece($0.upperBound..<Int.max))"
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
