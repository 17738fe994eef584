import Checking
import Platform

extension StoreExplanation {
  /// The explanation as a page of HTML.
  var html: String {
    let title = "\(workloadName): \(comparison.verdict.rawValue)"
    return HTML.page(
      title: title,
      """
      <header>
      <h1>\(HTML.escape(workloadName)) <span class="verdict \(comparison.verdict.rawValue)">\
      \(comparison.verdict.rawValue)</span></h1>
      <p class="sub">A run of Maelstrom · \(HTML.escape(heading)) · \(HTML.escape(run.folder))</p>
      \((sentences + agreement).map { "<p class=\"reason\">\(HTML.escape($0))</p>" }.joined())
      </header>
      <section><h2>What went wrong</h2>
      \(stderr)
      \(anomalies.map { AnomalySection($0, faults).html }.joined(separator: "\n"))
      \(anomalies.isEmpty ? "<p class=\"note\">Nothing.</p>" : "")
      </section>
      """)
  }

  private var agreement: [String] { comparison.areEqual ? [comparison.maelstrom] : [] }

  private var stderr: String {
    lastWords.map { node, lines in
      """
      <details open><summary><b>stderr</b> the last lines of \(HTML.escape(node))</summary>
      <pre>\(HTML.escape(lines.joined(separator: "\n")))</pre></details>
      """
    }.joined(separator: "\n")
  }
}
