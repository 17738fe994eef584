import Explaining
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
      <p class="sub">A run of Maelstrom · \(HTML.escape(heading)) · \(HTML.escape(PrintableText.of(run.location.path)))</p>
      \((sentences + agreement).map { "<p class=\"reason\">\(HTML.escape($0))</p>" }.joined())
      </header>
      <section><h2>What went wrong</h2>
      \(HTML.stderrTail(stderrTail))
      \(anomalies.map { $0.html(faults: faults) }.joined(separator: "\n"))
      \(anomalies.isEmpty ? "<p class=\"note\">Nothing.</p>" : "")
      </section>
      """)
  }

  private var agreement: [String] { comparison.areEqual ? [comparison.maelstrom] : [] }
}
