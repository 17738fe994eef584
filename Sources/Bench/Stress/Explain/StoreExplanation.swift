import Explaining
import Checking
import Cluster
import Driving
import MaelstromStore
import Platform

/// A Maelstrom run with its verdict and explanations.
struct StoreExplanation {
  /// The maximum numbers of nodes whose stderr is shown, and of lines for each.
  private static let nodeCountTold = 5
  private static let lineCountTold = 10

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
    stderrTail = run.suspectNodes.prefix(Self.nodeCountTold).compactMap { node in
      let lines = run.lastLines(of: node, countMax: Self.lineCountTold)
      return lines.isEmpty ? nil : (node: node, lines: lines)
    }
  }

  /// The anomalies to show: no mere hints, and no second report that a request had no good reply.
  var anomalies: [Anomaly] {
    let isTold = !diagnostics.isEmpty
    return diagnostics
      + comparison.anomalies.filter {
        $0.consequence != .none
          && !(isTold && $0.consequence == .beyond
            && $0.kind.rawValue == EchoAnomaly.noEcho.rawValue)
      }
  }

  // MARK: Text

  func text(columnCount: Int?) -> String {
    var sections = stderrTail.map { node, lines in
      "\(node)'s last lines on stderr:\n" + lines.joined(separator: "\n") + "\n"
    }
    sections += anomalies.map { $0.text(columnCount: columnCount) }
    let width = TerminalColumns.sentence(within: columnCount)
    let told = sentences.map {
      TerminalColumns.wrapped($0, head: "", indent: 2, columnCount: width)
    }
    sections.append(([heading, "", headline] + told).joined(separator: "\n"))
    return sections.joined(separator: "\n")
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
