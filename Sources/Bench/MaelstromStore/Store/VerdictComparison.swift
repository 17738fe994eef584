import Checking
import Platform

/// Our verdict on a run beside Maelstrom's.
package struct VerdictComparison: Equatable, Sendable {
  /// Our verdict on everything that Maelstrom judges: the workload, whether each kind of operation
  /// succeeded, and the requested availability.
  package private(set) var verdict: Verdict
  /// Why it is not `valid`, a plain sentence each.
  package private(set) var reasons: [String]
  /// What Maelstrom says, in one line if it says the same.
  package private(set) var maelstrom: String

  /// Whether Maelstrom says the same.
  package private(set) var areEqual = false

  package init(_ judgement: Judgement, _ run: StoredRun) {
    verdict = judgement.verdict
    reasons = run.hasBegun ? judgement.reasons : ["The test did not begin."]
    maelstrom = ""
    if let asked = run.log?.availability, !run.isUnfinished {
      let least = asked == "total" ? 1 : Double(asked) ?? 0
      if judgement.okFraction < least {
        verdict = .invalid
        reasons.append(
          "Fewer operations succeeded than --availability \(PrintableText.of(asked)) asks for.")
      }
    }
    for (node, _) in run.log?.ended ?? [] {
      verdict = .invalid
      reasons.append("\(PrintableText.of(node)) ended before the test did.")
    }
    // If the test itself came to its end, only the analysis is missing.
    if run.verdict == nil, !run.isUnfinished, verdict == .valid,
      run.log.map({ $0.crash != nil }) ?? true
    {
      verdict = .unknown
      reasons.append("Every operation is in order, but Maelstrom's test did not come to its end.")
    }
    maelstrom = compare(judgement, run)
  }

  private mutating func compare(_ judgement: Judgement, _ run: StoredRun) -> String {
    guard let theirs = run.verdict else {
      if let crash = run.log?.crash {
        return "Maelstrom has no verdict, since its test broke: \(crash)"
      }
      return run.isUnfinished
        ? "Maelstrom has no verdict: the run was killed, or is still going on."
        : "Maelstrom has no verdict: its analysis was ended, or is still going on."
    }
    let overall = Verdict(theirs.overall)
    if !theirs.failures.isEmpty { return tell(theirs, overall) }
    if overall == verdict {
      areEqual = true
      return "Maelstrom says the same."
    }
    let ours = judgement.anomalies.filter { $0.consequence != .beyond }.map { $0.kind.rawValue }
    var text = "Maelstrom says \(overall.rawValue)"
    let found = theirs.anomalies + theirs.otherFaults
    text += found.isEmpty ? "" : ", for \(found.joined(separator: ", "))"
    text += ours.isEmpty ? "." : "; here \(ours.joined(separator: ", ")) decided."
    if run.isModelGuessed {
      text +=
        " Which consistency model was asked for is not known without jepsen.log; "
        + "--consistency-models names it."
    }
    return text
  }

  /// Describes an analysis that failed, and what it had found all the same.
  private func tell(_ theirs: MaelstromVerdict, _ overall: Verdict) -> String {
    var text = "Maelstrom says \(overall.rawValue), since its own analysis failed"
    if let failure = theirs.failures.first {
      text += ": \(failure.reason)\(failure.reason.hasSuffix(".") ? "" : ".")"
      text += Self.cause(of: failure.reason).map { " \($0)" } ?? ""
    }
    if let workload = theirs.workload, !theirs.failures.contains(where: { $0.part == "workload" }) {
      text += " Its checker of the workload says \(Verdict(workload).rawValue)."
    }
    return text
  }

  /// What is known of the usual failures.
  private static func cause(of reason: String) -> String? {
    if reason.contains("gnuplot") {
      return "Install gnuplot, which draws its plots; the workload is judged without it."
    }
    if reason.contains("\"dot\"") {
      return "Install Graphviz, whose dot draws cycles of transactions, allowed ones too."
    }
    if reason.contains("No transaction wrote") { return "A node told a value that nobody wrote." }
    if reason.contains("IndexOutOfBounds") || reason.contains("Index ") {
      return "Offsets are missing or odd: it looks for a record where there is none."
    }
    if reason.contains("OutOfMemory") || reason.contains("heap space") {
      return "It needs memory for each offset up to the highest, and for each operation."
    }
    return nil
  }
}

extension Verdict {
  /// What `:valid?` says.
  init(_ word: String) {
    self = word == "true" ? .valid : word == "false" ? .invalid : .unknown
  }
}
