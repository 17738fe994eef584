/// A way in which a run of one workload can be wrong; its raw values are Jepsen's names.
package protocol AnomalyKind: RawRepresentable, CaseIterable, Hashable, Sendable
where RawValue == String {
  /// What it does to the verdict.
  var consequence: AnomalyConsequence { get }
  /// Whether it says that something is still missing when the run ends.
  ///
  /// Such an anomaly is dropped if the run was cut short.
  var isOfTheEnd: Bool { get }
  /// The rule that was broken, in one sentence.
  var rule: String { get }
  /// The possible causes, the most common first.
  var causes: [Cause] { get }
  /// What happened, in a few words, for the anomalies that follow from this one.
  var gist: String? { get }
}

extension AnomalyKind {
  package var gist: String? { nil }
}

/// What an anomaly does to the verdict, as Maelstrom judges.
package enum AnomalyConsequence: Equatable, Sendable {
  case invalid
  /// Maelstrom cannot say whether the run is valid, for this reason; a rule that was broken elsewhere
  /// still makes it invalid.
  ///
  /// `endsAnalysis`: Maelstrom's workload checker throws at this anomaly and loses its other
  /// findings.
  case unknown(because: String, endsAnalysis: Bool = false)
  /// Maelstrom accepts it, but no correct node does it.
  ///
  /// A strict judgement holds it against the node.
  case beyond
  /// Nothing: it is a hint, and not held against the node.
  case none

  /// The remark that follows an anomaly's name; empty if the verdict says enough.
  package var remark: String {
    switch self {
    case .invalid, .unknown: ""
    case .beyond: "; Maelstrom lets it pass"
    case .none: "; no fault"
    }
  }
}
