import Explaining
import Checking
import Driving
import Foundation

/// A run as a self-contained HTML page with SVG charts, no scripts, and a light and a dark theme.
struct HTMLReport {
  let judgement: RunJudgement
  /// The smallest run that fails in the same way, if it was looked for and found.
  var small: SmallRun?

  var result: RunResult { judgement.result }

  var html: String {
    HTML.page(
      title: "\(result.programName): \(judgement.verdict.rawValue)",
      """
      \(header)
      \(small?.html ?? "")
      \(tiles)
      \(charts)
      \(operations)
      \(cluster)
      \(conditions)
      \(findings)
      \(footer)
      """)
  }

  // MARK: Head

  private var header: String {
    let options = result.options
    let remarks = [judgement.remark, judgement.benchFailure].compactMap(\.self)
    let reasons =
      ([judgement.overload].compactMap(\.self) + judgement.warnings + judgement.reasons + remarks)
      .map { "<p class=\"reason\">\(HTML.escape($0))</p>" }.joined()
    return """
      <header>
      <h1>\(HTML.escape(result.programName)) <span class="verdict \(judgement.verdict.rawValue)">\
      \(judgement.verdict.rawValue)</span>\(beyond)</h1>
      <p class="sub">Maelstrom’s \(result.workload.name) workload · \(nodeCount)\(options.clientCount) clients, \(result.loadText) · \
      \(Quantity.fixed(result.figures.seconds, digits: 1)) s · seed \(result.seed)\
      \(result.isInterrupted ? " · interrupted" : "")</p>
      \(reasons)
      </header>
      """
  }

  /// A second badge, if there are anomalies that Maelstrom accepts.
  private var beyond: String {
    judgement.remark == nil ? "" : " <span class=\"verdict unknown\">wrong beyond Maelstrom</span>"
  }

  private var nodeCount: String {
    result.options.nodeCount == 1 ? "" : "\(result.options.nodeCount) nodes, "
  }

  private var tiles: String {
    let figures = result.figures
    let latencies = figures.latencies.texts(at: [0.5, 0.99, 1])
    let usage = result.usage
    let tiles = [
      ("operations a second", Quantity.grouped(Quantity.whole(figures.rate))),
      ("median latency", latencies[0]),
      ("99th percentile", latencies[1]),
      ("longest", latencies[2]),
      ("available", Quantity.share(figures.availability)),
      ("errors", Quantity.grouped(figures.errorCount)),
      ("node’s CPU an operation", figures.nodeTimeText ?? "unknown"),
      ("node’s peak memory", usage.peakMemoryByteCount.map(Quantity.size) ?? "unknown"),
    ]
    let cells = tiles.map { name, value in
      "<div class=\"tile\"><b>\(value)</b><span>\(name)</span></div>"
    }
    return "<section class=\"tiles\">\(cells.joined(separator: "\n"))</section>"
  }

  // MARK: Tables

  private var operations: String {
    let head = ["", "count", "a second", "errors", "p50", "p90", "p99", "p99.9", "max"]
    return """
      <section>
      <h2>Operations</h2>
      \(HTML.table(head, result.figures.rows(Quantity.grouped)))
      <p class="note">\(facts)</p>
      </section>
      """
  }

  private var facts: String {
    let figures = result.figures
    return """
      \(Quantity.size(figures.requestByteCount)) to the node and \
      \(Quantity.size(figures.replyByteCount)) from it, \
      \(Quantity.fixed(figures.messagesPerOperation, digits: 2)) messages an operation.\
      \(reachedRate)\(finalPhase) \
      \(Quantity.grouped(judgement.operationCount)) operations were checked in \
      \(Quantity.fixed(judgement.analysisSeconds, digits: 2)) s: with load and final phase, \
      \(Quantity.grouped(Quantity.whole(judgement.checkedRate))) checked operations a second. \
      \(Quantity.grouped(result.secondReading.comparedCount)) replies were read a second time with \
      Foundation’s JSON.\(figuresOfMaelstrom)
      """
  }

  private var figuresOfMaelstrom: String {
    let figures = judgement.check.figures
    guard !figures.isEmpty else { return "" }
    let texts = figures.map { "\(HTML.escape($0.name)) \(HTML.escape($0.value))" }
    return " What Maelstrom reports: \(texts.joined(separator: ", "))."
  }

  private var finalPhase: String {
    guard let subject = result.workload.finalSubject else { return "" }
    let final = result.final
    return """
       At the end \(final.finishedReaderCount) of \(Quantity.counted(final.readerCount, "client")) read \
      \(subject.text(count: final.subjectCount)) in \
      \(Quantity.fixed(final.seconds, digits: 2)) s.
      """
  }

  private var reachedRate: String { result.rateText.map { " The run reached \($0)." } ?? "" }

  private var conditions: String {
    guard !judgement.conditions.isEmpty else { return "" }
    let rows = judgement.conditions.map { condition in
      "<tr><th><code>\(HTML.escape(condition.assertion.text))</code></th>"
        + "<td>\(HTML.escape(condition.valueText))</td><td class=\"\(condition.holds ? "good" : "bad")\">"
        + "\(condition.holds ? "holds" : "fails")</td></tr>"
    }
    return """
      <section>
      <h2>Conditions</h2>
      <div class="scroll"><table class="narrow"><tbody>\(rows.joined(separator: "\n"))</tbody></table></div>
      </section>
      """
  }

  private var footer: String {
    return """
      <footer>
      <p>The same requests again: <code>\(HTML.escape(result.command))</code></p>
      <p>In this run, \(result.latencyOriginText). The polls of the final phase \
      are left out of all figures.</p>
      </footer>
      """
  }
}
