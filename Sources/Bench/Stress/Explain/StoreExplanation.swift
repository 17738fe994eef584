import Explaining
import Checking
import Cluster
import Driving
import MaelstromStore
import Platform

/// A Maelstrom run with its verdict and explanations.
struct StoreExplanation {
  /// The maximum numbers of nodes whose stderr is shown, and of lines for each.
  private static let stderrNodeCountMax = 5
  private static let stderrLineCountMax = 10

  let run: StoredRun
  /// Problems that are independent of the workload.
  let diagnostics: [Anomaly]
  let comparison: VerdictComparison
  let faults: [InjectedFault]
  /// By node, the last lines on stderr.
  let stderrTail: [(node: String, lines: [String])]

  init(_ run: StoredRun) {
    self.run = run
    diagnostics = run.diagnostics
    var judgement = run.judge()
    let messages = StoredMessages(run)
    faults = messages.faults
    MessageExplainer(
      messages.log, between: messages.endpoints, requests: run.journal, replies: run.journal
    ).review(
      &judgement, faults: faults, hasLosses: !messages.haveAllArrived,
      isSilent: messages.areNone && !run.isUnfinished)
    comparison = VerdictComparison(judgement, run)
    stderrTail = run.suspectNodes.prefix(Self.stderrNodeCountMax).compactMap { node in
      let lines = run.lastLines(of: node, countMax: Self.stderrLineCountMax)
      return lines.isEmpty ? nil : (node: node, lines: lines)
    }
  }

  /// The anomalies to show: no mere hints, and no second report of a failed request.
  var anomalies: [Anomaly] {
    let hasDiagnostics = !diagnostics.isEmpty
    return diagnostics
      + comparison.anomalies.filter {
        $0.consequence != .none
          && !(hasDiagnostics && $0.consequence == .beyond
            && $0.kind.rawValue == EchoAnomaly.noEcho.rawValue)
      }
  }

  // MARK: Output

  func text(columnCount: Int?) -> String {
    var sections = stderrTail.map { node, lines in
      "\(node)'s last lines on stderr:\n" + lines.joined(separator: "\n") + "\n"
    }
    sections += anomalies.map { $0.text(columnCount: columnCount) }
    let width = TerminalColumns.sentence(within: columnCount)
    let wrapped = sentences.map {
      TerminalColumns.wrapped($0, head: "", indent: 2, columnCount: width)
    }
    sections.append(([heading, "", headline] + wrapped).joined(separator: "\n"))
    return sections.joined(separator: "\n")
  }

  /// The explanation as an HTML page.
  var html: String {
    let header: String = HTML.header(
      title: workloadName, verdict: comparison.verdict,
      subtitle: "\(heading) · \(PrintableText.of(run.location.path))",
      sentences.map { ($0, false) }
        + (comparison.areEqual ? [(comparison.maelstrom, comparison.verdict == .valid)] : []))
    let parts: [String] = anomalies.map { $0.html(faults: faults) } + HTML.stderrTails(stderrTail)
    return HTML.page(
      title: "\(workloadName): \(comparison.verdict.rawValue)",
      header + "\n" + HTML.section("What went wrong", parts))
  }

  var workloadName: String { run.workload?.rawValue ?? "unknown workload" }

  var heading: String {
    "\(workloadName), \(Quantity.counted(run.operationCount, "operation"))"
      + (run.isUnfinished ? ", unfinished" : "")
  }

  var headline: String {
    let verdict = comparison.verdict.rawValue
    return comparison.areEqual ? "\(verdict), as Maelstrom says" : verdict
  }

  /// The reasons for the verdict, and Maelstrom's verdict if it differs.
  var sentences: [String] {
    let remarks: [String?] = [
      comparison.areEqual ? nil : comparison.maelstrom, comparison.outcome.remark,
      comparison.modelRemark,
    ]
    return comparison.reasons + remarks.compactMap(\.self) + run.fileProblems
  }
}
