import MKChecking

// Findings are combined into a verdict as in Maelstrom (`merge-valid` in jepsen.checker: invalid outweighs
// unknown, and unknown outweighs valid):
//
// 1. *Invalid* if some kind of operation was tried and never succeeded (`stats`; crashes are excluded, as
//    in `stats-checker` of jepsen.tests.kafka).
// 2. *Unknown* if an anomaly makes Jepsen's workload checker throw and lose its other findings. Those
//    findings are still reported here.
// 3. *Invalid* if an anomaly is a violation.
// 4. *Unknown* if the workload checker cannot decide.
// 5. *Valid* otherwise.
//
// If a run was cut short, neither unread values nor a kind of operation without a success count against it,
// and its verdict is at best unknown.

/// The verdict that Maelstrom would give for a run.
package enum Verdict: String, Sendable {
  case valid, invalid, unknown
}

/// The result of checking a run.
package struct Judgement: Sendable {
  package var verdict: Verdict
  /// The reasons why the verdict is not `valid`, one sentence each; empty if it is valid.
  package var reasons: [String]
  /// The kinds that occurred, in their workload's order; those that only follow from others last.
  package var anomalies: [Anomaly]
  /// The anomalies that the requested model allows; a correct node may have them.
  package var allowed: [Anomaly] = []
  /// The share of ok operations as Maelstrom computes it: a crash counts as an operation that was not ok.
  package var okFraction: Double
  /// The figures that Maelstrom's workload checker reports beside its verdict, under Maelstrom's names.
  package var figures: [(name: String, value: String)] = []
  /// For each stable value, the milliseconds until every read found it, in ascending order.
  package var stableLatencies: [Int64] = []
  /// The kinds of operation that were tried and never succeeded, each with its sentence in `reasons`.
  package private(set) var failedKinds: [(name: String, reason: String)] = []

  /// A quantile of `stableLatencies`, as Jepsen picks it; `nil` if there are none.
  package func stableLatency(_ quantile: Double) -> Int64? {
    let count = stableLatencies.count
    return count == 0 ? nil : stableLatencies[min(count - 1, Int(Double(count) * quantile))]
  }

  /// The anomalies that Maelstrom tolerates, although no correct node has them.
  package var tolerated: [Anomaly] { anomalies.filter { $0.consequence == .tolerated } }

  /// Derives the verdict from the anomalies and the operation counts.
  ///
  /// - Parameters:
  ///   - counts: the outcomes of the operations of each kind.
  ///   - names: the names of the leading kinds, which can succeed; see `OperationKind.timed`.
  package init(
    anomalies: [Anomaly], counts: [OperationCounts], names: [String], isCutShort: Bool = false
  ) {
    let operationCount = counts.reduce(0) { $0 + $1.count }
    let okCount: Int = counts.reduce(0) { $0 + $1.ok }
    okFraction = operationCount == 0 ? 1 : Double(okCount) / Double(operationCount)
    let anomalies = isCutShort ? anomalies.filter { !$0.kind.needsFinalRead } : anomalies
    self.anomalies = anomalies.filter { !$0.isFollowOn } + anomalies.filter(\.isFollowOn)
    for index in self.anomalies.indices.dropFirst() { self.anomalies[index].isLeading = false }
    (verdict, reasons) = Self.verdict(of: anomalies)
    for (name, counts) in zip(names, counts) where !isCutShort && counts.count > 0 && counts.ok == 0
    {
      let tried: String = "\(counts.count) that \(counts.count == 1 ? "was" : "were") tried"
      failedKinds.append((name, "No \(name) succeeded, of \(tried)."))
      reasons.removeAll { $0 == Self.lostFindings }
      verdict = .invalid
    }
    reasons += failedKinds.map(\.reason)
    if isCutShort, verdict == .valid {
      verdict = .unknown
      reasons.append(Self.cutShortReason)
    }
  }

  /// The verdict and its reasons that follow from the anomalies alone.
  private static func verdict(of anomalies: [Anomaly]) -> (Verdict, reasons: [String]) {
    let violations = anomalies.filter { $0.consequence == .invalid }
    var verdict = violations.isEmpty ? Verdict.valid : .invalid
    var reasons: [String] = []
    if !violations.isEmpty {
      let list = violations.map { "\($0.kind.rawValue) (\($0.count))" }.joined(separator: ", ")
      reasons.append("Rules were broken: \(list).")
    }
    for anomaly in anomalies {
      guard case .unknown(let reason, let endsAnalysis) = anomaly.consequence,
        endsAnalysis || violations.isEmpty
      else { continue }
      verdict = .unknown
      reasons.append(reason)
    }
    if verdict == .unknown, !violations.isEmpty { reasons.append(lostFindings) }
    return (verdict, reasons)
  }

  /// Why a run that was cut short is not valid, although it breaks no rule.
  package static let cutShortReason: String = "The run was ended before everything had been read."

  /// Names the one exception to the rule that invalid outweighs unknown.
  private static let lostFindings: String =
    "The node is wrong, but Maelstrom's checker fails before it reports the broken rules, so they "
    + "count as unknown, not as invalid."

  /// The anomaly with this name or, if it only follows from another, the one that has the evidence.
  package func anomaly(explaining name: String) -> Anomaly? {
    guard let anomaly: Anomaly = anomalies.first(where: { $0.kind.rawValue == name }) else {
      return nil
    }
    guard anomaly.isFollowOn else { return anomaly }
    return anomalies.first { $0.kind.rawValue == anomaly.origins[0].kind.rawValue } ?? anomaly
  }

  /// Recomputes the verdict without the rule that every kind of operation must succeed once.
  package mutating func allowFailedKinds() {
    guard !failedKinds.isEmpty else { return }
    failedKinds = []
    (verdict, reasons) = Self.verdict(of: anomalies)
  }

  /// Records that Maelstrom's workload checker fails, and loses its findings, for a reason outside the history.
  package mutating func endAnalysis(because reason: String) {
    reasons.append(reason)
    guard failedKinds.isEmpty else { return }
    if verdict == .invalid { reasons.append(Self.lostFindings) }
    verdict = .unknown
  }

  /// Narrows the causes to those that the conditions allow, and withdraws the anomalies that a
  /// correct node has under them.
  ///
  /// Maelstrom's verdict does not change: only anomalies beyond its checks are withdrawn.
  package mutating func account(for conditions: RunConditions) {
    anomalies.removeAll {
      $0.consequence == .tolerated && $0.excuse?.holds(under: conditions) == true
    }
    for index in anomalies.indices {
      anomalies[index].circumstances.subtract([.lostMessages, .nodeMessages])
      anomalies[index].circumstances.formUnion(conditions.circumstances)
    }
  }
}
