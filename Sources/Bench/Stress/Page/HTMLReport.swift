import MKChecking
import MKDriving
import MKExplaining

/// A run as a self-contained HTML page with SVG charts, no scripts, and a light and a dark theme.
///
/// The verdict and the violations come first, and the figures after them.
struct HTMLReport {
  let judgement: RunJudgement
  /// The smallest run that fails in the same way, if shrinking found one.
  var small: SmallRun?
  /// How a hunt found the run, with the hunt's seed; it replaces the setup of the replay.
  var huntText: String?

  var result: RunResult { judgement.result }

  var html: String {
    let sections: [String] = [
      header, small?.html ?? "", violations, tiles, charts, operations, cluster, observations,
      footer,
    ]
    return HTML.page(
      title: "\(result.programName): \(judgement.challenge?.text ?? judgement.verdict.rawValue)",
      sections.joined(separator: "\n"))
  }

  private var header: String {
    let conditions: [(text: String, kind: SentenceKind)] = judgement.conditions.filter(\.holds)
      .map { ("assert \($0.text)", .success) }
    let summary: [(text: String, kind: SentenceKind)] =
      judgement.verdict == .valid && judgement.check.anomalies.isEmpty && judgement.remark == nil
        && judgement.closingWarningCount == 0
      ? [("No anomalies. \(result.workload.validSummary)", .success)] : []
    return HTML.header(
      title: result.programName, verdict: judgement.verdict,
      badge: judgement.remark == nil ? nil : "violations that Maelstrom tolerates",
      subtitle: "Maelstrom’s \(result.workload.name) workload · \(huntText ?? result.setupText)",
      challenge + judgement.sentences(includingOverload: true) + summary + conditions)
  }

  private var challenge: [(text: String, kind: SentenceKind)] {
    guard let challenge: ChallengeResult = judgement.challenge else { return [] }
    let kind: SentenceKind =
      switch challenge.outcome {
      case .passed: .success
      case .notPassed: .failure
      case .changed, .interrupted: .warning
      }
    return [("C\(challenge.text.dropFirst()).", kind)]
  }

  private var tiles: String {
    let figures: LoadFigures = result.figures
    let latencies: [String] = figures.latencies.texts(at: [0.5, 0.99, 1])
    let nodeTime: String = figures.nodeTimeText ?? "unknown"
    let tiles: [(name: String, value: String?)] = [
      ("operations per second", Quantity.grouped(Quantity.clamped(figures.rate))),
      ("median latency", latencies[0]),
      ("99th percentile", latencies[1]),
      ("maximum latency", latencies[2]),
      ("availability", judgement.availabilityText),
      ("errors", Quantity.grouped(figures.errorCount)),
      ("node CPU per operation", judgement.hasTimePerOperation ? nodeTime : nil),
      ("node peak memory", result.usage.peakMemoryByteCount.map(Quantity.size) ?? "unknown"),
    ]
    let cells: [String] = tiles.compactMap { name, value in
      value.map { "<div class=\"tile\"><b>\($0)</b><span>\(name)</span></div>" }
    }
    return "<section class=\"tiles\">\(cells.joined(separator: "\n"))</section>"
  }

  private var operations: String {
    let facts: [String] = judgement.facts.map { label, text in
      "<dt>\(label)</dt><dd>\(HTML.escape(text))</dd>"
    }
    return HTML.section(
      "Operations",
      [
        HTML.table(LoadFigures.columnNames, result.figures.rows(Quantity.grouped)),
        "<dl>\(facts.joined(separator: "\n"))</dl>",
      ])
  }

  private var footer: String {
    let command: String = (huntText == nil ? nil : small?.commands.first) ?? result.command
    return """
      <footer>
      <p>To repeat the requests: <code>\(HTML.escape(command))</code></p>
      <p>In this run, \(result.latencyOriginText). Rates and latencies exclude the final phase.</p>
      </footer>
      """
  }
}
