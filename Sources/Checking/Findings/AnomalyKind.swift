/// A way in which a run of one workload can be wrong; its raw values are Jepsen's names.
package protocol AnomalyKind: RawRepresentable, CaseIterable, Hashable, Sendable
where RawValue == String {
  /// What it does to the verdict.
  var consequence: AnomalyConsequence { get }
  /// Whether it says that something is still missing when the run ends.
  ///
  /// Of a run that was cut short it then says nothing.
  var isOfTheEnd: Bool { get }
  /// The rule that was broken, in one sentence.
  var rule: String { get }
  /// What can have caused it, the most usual first; at least one needs nothing.
  var causes: [Cause] { get }
}

/// What an anomaly does to the verdict, as Maelstrom judges.
package enum AnomalyConsequence: Equatable, Sendable {
  case invalid
  /// Maelstrom cannot say whether the run is valid, for this reason; a rule that was broken elsewhere
  /// still makes it invalid.
  ///
  /// `endsAnalysis`: its checker of the workload fails at this, and all that it had found is lost.
  case unknown(because: String, endsAnalysis: Bool = false)
  /// Nothing, as Maelstrom judges; but no correct node does it.
  ///
  /// A strict judgement holds it against the node.
  case beyond
  /// Nothing: it is a hint, and not held against the node.
  case none

  /// What is to be said of it behind the name of an anomaly; empty where the verdict says it.
  package var remark: String {
    switch self {
    case .invalid, .unknown: ""
    case .beyond: "; Maelstrom lets it pass"
    case .none: "; no fault"
    }
  }
}
