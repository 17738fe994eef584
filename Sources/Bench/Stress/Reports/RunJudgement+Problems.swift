import MKChecking
import MKCluster
import MKDriving
import MKExplaining

extension RunJudgement {
  /// The maximum number of nodes whose standard error is quoted.
  private static let excerptCountMax: Int = 3
  /// How many lines are quoted if the node is still running, and they report no error.
  private static let plainLineCountMax: Int = 10

  /// The ends of the standard error of the nodes that exited, failed, or let requests time out.
  ///
  /// A node that only waits for a failed one times out too, so the failed nodes come first.
  var stderrExcerpts: [StderrExcerpt] {
    let areTimeoutsReported: Bool = reportedFailures.contains { $0.name == FailureReport.noReply }
    let nodes: [NodeOutcome] = result.nodes.filter { !$0.stderrTail.isEmpty }
    var excerpts: [StderrExcerpt] = nodes.filter(\.isGone).map(\.stderr)
    excerpts += nodes.filter { !$0.isGone }.map(\.stderr).filter(\.reportsError)
    for (index, node) in result.nodes.enumerated()
    where areTimeoutsReported && !node.isGone && !node.stderrTail.isEmpty
      && !node.stderr.reportsError && result.requests.sum(on: index).failures[.timeout] != nil
    {
      excerpts.append(
        StderrExcerpt(node: node.name, lines: node.stderrTail.suffix(Self.plainLineCountMax)))
    }
    return Array(excerpts.prefix(Self.excerptCountMax))
  }

  /// What a terminal shows above the summary, one paragraph each; a cause precedes its effects.
  func problems(columnCount: Int?) -> [String] {
    func texts(of kinds: [ProtocolViolationKind]) -> [String] {
      kinds.map { result.violations.text(of: $0, columnCount: columnCount) }
    }
    let isShown: Bool = !result.options.isQuiet || !isSuccess
    // A correct node may answer late once it has been partitioned or paused.
    let kinds: [ProtocolViolationKind] = result.violations.kinds.filter {
      isShown && ($0 != .lateReply || result.disturbances.faults.isEmpty)
    }
    var paragraphs: [String] = texts(of: kinds.filter { $0 == .flood })
    if let overload, isShown {
      let width: Int = TerminalColumns.sentence(within: columnCount)
      paragraphs += [
        TerminalColumns.wrapped(Warning.labelled(overload), head: "", indent: 0, columnCount: width)
          + "\n"
      ]
    }
    paragraphs += texts(of: kinds.filter { $0.consequence == .failsTest })
    if isShown { paragraphs += stderrExcerpts.map(\.text) }
    paragraphs += texts(of: kinds.filter { $0.consequence != .failsTest && $0 != .flood })
    paragraphs += reportedFailures.map { $0.text(columnCount: columnCount) }
    // Anomalies that are only hints appear in the output files alone.
    paragraphs += check.anomalies.filter { $0.consequence != .none }
      .map { $0.text(columnCount: columnCount) }
    return paragraphs
  }
}

extension NodeOutcome {
  fileprivate var stderr: StderrExcerpt { StderrExcerpt(node: name, lines: stderrTail) }
}
