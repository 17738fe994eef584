// From what was found to a verdict, as Maelstrom's checkers combine (`merge-valid` in jepsen.checker:
// invalid outweighs unknown, and unknown outweighs valid):
//
// 1. *Invalid* if some kind of operation was tried and never succeeded (`stats`; crashes apart, as
//    in `stats-checker` of jepsen.tests.kafka).
// 2. *Unknown* if there was an anomaly at which Jepsen's workload checker throws, and says nothing
//    of those that it had found; they are reported here all the same.
// 3. *Invalid* if there was an anomaly that counts.
// 4. *Unknown* if there was something that the workload checker cannot decide.
// 5. *Valid* otherwise.
//
// If a run was cut short, neither unread values nor a kind of operation without a success count
// against it, and its verdict is at best unknown.

/// What Maelstrom would say of a run.
package enum Verdict: String, Sendable {
  case valid, invalid, unknown
}

/// What the checker has to say of a whole run.
package struct Judgement: Sendable {
  package var verdict: Verdict
  /// Why the verdict is not `valid`, a plain sentence each; empty when it is.
  package var reasons: [String]
  /// The kinds that occurred, in their workload's order; those that only follow from others last.
  package var anomalies: [Anomaly]
  /// The anomalies that the requested model allows; a correct node may have them.
  package var allowed: [Anomaly] = []
  /// The share of operations that were ok, not counting crashes; 1 if there were none.
  package var availability: Double
  /// The same share as Maelstrom computes it: a crash counts as an operation that was not ok.
  package var okFraction: Double
  /// What Maelstrom's checker of the workload reports beside its verdict, under its names.
  package var figures: [(name: String, value: String)] = []
  /// For each stable value, the milliseconds until every read found it, in ascending order.
  package var stableLatencies: [Int64] = []
  /// Whether some kind of operation was tried and never succeeded.
  package private(set) var hasFailedKind: Bool

  /// A quantile of `stableLatencies`, as Jepsen picks it; `nil` if there are none.
  package func stableLatency(_ quantile: Double) -> Int64? {
    let count = stableLatencies.count
    return count == 0 ? nil : stableLatencies[min(count - 1, Int(Double(count) * quantile))]
  }

  /// The anomalies that Maelstrom accepts, although no correct node has them.
  package var beyond: [Anomaly] { anomalies.filter { $0.consequence == .beyond } }

  /// - Parameters:
  ///   - counts: how the operations of each kind ended.
  ///   - names: what the first kinds are called, those that can succeed; see `OperationKind.timed`.
  package init(
    anomalies: [Anomaly], counts: [OperationCounts], names: [String], isCutShort: Bool = false
  ) {
    let operationCount = counts.reduce(0) { $0 + $1.count }
    let anomalies = isCutShort ? anomalies.filter { !$0.kind.isOfTheEnd } : anomalies
    self.anomalies = anomalies.filter { !$0.isFollowOn } + anomalies.filter(\.isFollowOn)
    for index in self.anomalies.indices.dropFirst() { self.anomalies[index].isLeading = false }
    (verdict, reasons) = Self.verdict(of: anomalies)
    hasFailedKind = false
    var (count, ok) = (0, 0)
    for (name, counts) in zip(names, counts) {
      count += counts.count
      ok += counts.ok
      guard !isCutShort, counts.count > 0, counts.ok == 0 else { continue }
      hasFailedKind = true
      reasons.removeAll { $0 == Self.lostFindings }
      verdict = .invalid
      reasons.append(
        "No \(name) succeeded, of \(counts.count) that \(counts.count == 1 ? "was" : "were") tried."
      )
    }
    if isCutShort, verdict == .valid {
      verdict = .unknown
      reasons.append("The run was ended before everything had been read.")
    }
    availability = count == 0 ? 1 : Double(ok) / Double(count)
    okFraction = operationCount == 0 ? 1 : Double(ok) / Double(operationCount)
  }

  /// The verdict and its reasons that follow from the anomalies alone.
  private static func verdict(of anomalies: [Anomaly]) -> (Verdict, reasons: [String]) {
    let faults = anomalies.filter { $0.consequence == .invalid }
    var verdict = faults.isEmpty ? Verdict.valid : .invalid
    var reasons: [String] = []
    if !faults.isEmpty {
      let list = faults.map { "\($0.kind.rawValue) (\($0.count))" }.joined(separator: ", ")
      reasons.append("Rules were broken: \(list).")
    }
    for anomaly in anomalies {
      guard case .unknown(let reason, let endsAnalysis) = anomaly.consequence,
        endsAnalysis || faults.isEmpty
      else { continue }
      verdict = .unknown
      reasons.append(reason)
    }
    if verdict == .unknown, !faults.isEmpty { reasons.append(lostFindings) }
    return (verdict, reasons)
  }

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

  /// Does not hold it against the node that no operation of some kind succeeded.
  package mutating func allowFailedKinds() {
    guard hasFailedKind else { return }
    hasFailedKind = false
    (verdict, reasons) = Self.verdict(of: anomalies)
  }

  /// Notes that Maelstrom's checker of the workload fails, for a reason that is not in the history: what
  /// it had found is lost.
  package mutating func endAnalysis(because reason: String) {
    reasons.append(reason)
    guard !hasFailedKind else { return }
    if verdict == .invalid { reasons.append(Self.lostFindings) }
    verdict = .unknown
  }
}
