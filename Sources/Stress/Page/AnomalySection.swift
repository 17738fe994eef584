import Checking
import Cluster
import Driving
import Foundation

/// One kind of anomaly as a part of a page: its rule, its cause, and the first few times with the lines that
/// went over the pipes.
struct AnomalySection {
  let anomaly: Anomaly
  /// What struck the cluster meanwhile.
  let faults: [InjectedFault]

  init(_ anomaly: Anomaly, _ faults: [InjectedFault]) {
    self.anomaly = anomaly
    self.faults = faults
  }

  var html: String {
    let tone = anomaly.consequence == .invalid ? "bad" : "open"
    let explanations = anomaly.explanations.map { explanation in
      """
      <li><p>\(HTML.escape(explanation.summary))</p>
      \(IntervalDrawing(intervals: explanation.intervals).svg)
      <div class="lines">\(explanation.lines.map(Self.line).joined(separator: "\n"))</div>\
      \(SpaceTimeDiagram(explanation, faults)?.html ?? "")</li>
      """
    }
    let rest = anomaly.count - anomaly.explanations.count
    return """
      <details open>
      <summary><b class="\(tone)">\(anomaly.kind.rawValue)</b> \(Quantity.times(anomaly.count))\
      \(HTML.escape(anomaly.consequence.remark))</summary>
      <p>\(HTML.escape(anomaly.kind.rule))</p>
      <p class="note">Cause: \(HTML.escape(anomaly.cause))</p>
      <ol>\(explanations.joined(separator: "\n"))</ol>
      \(rest > 0 ? "<p class=\"note\">… and \(Quantity.grouped(rest)) more.</p>" : "")
      </details>
      """
  }

  /// A line of an explanation.
  static func line(_ line: ExplainedLine) -> String {
    let parties = line.parties.replacingOccurrences(of: "->", with: "→")
      .replacingOccurrences(of: "<-", with: "←").replacingOccurrences(of: "-x", with: "⇥")
    let scalars = Array(line.text.unicodeScalars)
    func text(_ range: Range<Int>) -> String {
      var piece = String.UnicodeScalarView()
      piece.append(contentsOf: scalars[range.clamped(to: 0..<scalars.count)])
      return HTML.escape(String(piece))
    }
    let body: String
    if let mark = line.mark {
      body =
        text(0..<mark.lowerBound) + "<mark>" + text(mark) + "</mark>"
        + text(mark.upperBound..<max(scalars.count, mark.upperBound))
    } else {
      body = text(0..<scalars.count)
    }
    let note = line.note.isEmpty ? "" : "<span class=\"hint\">\(HTML.escape(line.note))</span>"
    return """
      <div class="wire"><span class="when">\(line.seconds) s</span>\
      <span class="who">\(parties)</span>\
      <code>\(HTML.escape(line.elisionBefore))\(body)\(HTML.escape(line.elisionAfter))\(note)</code></div>
      """
  }
}
