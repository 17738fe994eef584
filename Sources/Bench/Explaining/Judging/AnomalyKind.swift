/// A kind of anomaly of one workload; the raw values are Jepsen's names.
package protocol AnomalyKind: RawRepresentable, CaseIterable, Hashable, Sendable
where RawValue == String {
  /// The effect on the verdict.
  var consequence: AnomalyConsequence { get }
  /// Whether the anomaly means that something is still missing at the end of the run.
  ///
  /// Such an anomaly is dropped if the run was cut short.
  var needsFinalRead: Bool { get }
  /// The rule that was broken, in one sentence.
  var rule: String { get }
  /// The possible causes, the most common first.
  var causes: [Cause] { get }
  /// What happened, in a few words, for the anomalies that follow from this one.
  var gist: String? { get }
}

extension AnomalyKind {
  package var needsFinalRead: Bool { false }
  package var gist: String? { nil }
}

/// The effect of an anomaly on Maelstrom's verdict.
package enum AnomalyConsequence: Equatable, Sendable {
  case invalid
  /// Maelstrom cannot decide whether the run is valid, for the given reason.
  ///
  /// Another violation still makes the run invalid, unless `endsAnalysis` is set: then Maelstrom's workload
  /// checker throws at this anomaly and loses its other findings.
  case unknown(because: String, endsAnalysis: Bool = false)
  /// Maelstrom tolerates the anomaly, although no correct node has it.
  ///
  /// A strict judgement counts it as a violation.
  case tolerated
  /// No effect: the anomaly is a hint, not a violation.
  case none

  /// The remark that follows an anomaly's name; empty if the verdict says enough.
  package var remark: String {
    switch self {
    case .invalid, .unknown: ""
    case .tolerated: "; Maelstrom tolerates this"
    case .none: "; not a violation"
    }
  }
}
