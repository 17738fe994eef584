import MKChecking
import MKCluster
import MKDriving
import MKExplaining

extension Anomaly {
  /// The rule, its usual cause, and the first few findings with their messages.
  ///
  /// Only the first finding is expanded.
  func html(faults: [InjectedFault]) -> String {
    let examples: [String] = explanations.map { $0.html(faults: faults) }
    var parts: [String] = [
      HTML.paragraph(kind.rule), HTML.paragraph("Cause: \(cause)", style: "note"),
      HTML.list(examples.prefix(1)),
    ]
    if examples.count > 1 {
      parts.append(
        "<details><summary>\(Quantity.counted(examples.count - 1, "more example"))</summary>"
          + HTML.list(examples.dropFirst(), start: 2) + "</details>")
    }
    if let remainder { parts.append(HTML.paragraph("\(remainder).", style: "note")) }
    return HTML.problem(
      kind.rawValue, count: count, remark: consequence.remark, isSevere: consequence == .invalid,
      parts)
  }
}

extension Explanation {
  func html(faults: [InjectedFault]) -> String {
    HTML.paragraph(summary) + IntervalDrawing(intervals: intervals).svg
      + "<div class=\"lines\">\(lines.map(\.html).joined(separator: "\n"))</div>"
      + (SpaceTimeDiagram(self, faults)?.html ?? "")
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
      <div class="wire"><span class="when">\(Self.label(ofTime: time))</span>\
      <span class="who">\(parties)</span>\
      <code>\(HTML.escape(elisionBefore))\(body)\(HTML.escape(elisionAfter))\(note)</code></div>
      """
  }
}
