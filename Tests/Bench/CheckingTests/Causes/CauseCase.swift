import Testing

@testable import MKChecking
@testable import MKExplaining

/// A history with one bug, and exactly the causes that are to be printed for one of its anomalies.
struct CauseCase {
  let anomaly: Anomaly?
  /// One phrase from each cause.
  let phrases: [String]
  let location: SourceLocation

  /// - Parameter network: what the network did in the run.
  init(
    _ name: String, _ judgement: Judgement, _ network: Circumstances = [], _ phrases: String...,
    location: SourceLocation = #_sourceLocation
  ) {
    var anomaly = (judgement.anomalies + judgement.allowed).first { $0.kind.rawValue == name }
    anomaly?.circumstances.subtract([.lostMessages, .nodeMessages])
    anomaly?.circumstances.formUnion(network)
    self.anomaly = anomaly
    self.phrases = phrases
    self.location = location
  }

  /// Checks each case, and that every cause of the workload is printed by one case and, if it
  /// requires anything, left out by another.
  static func check<Kind: AnomalyKind>(_ cases: [CauseCase], cover: Kind.Type) {
    var printed: Set<String> = []
    var omitted: Set<String> = []
    for one in cases {
      guard let anomaly = one.anomaly, !anomaly.isFollowOn else {
        Issue.record("the anomaly is not explained", sourceLocation: one.location)
        continue
      }
      let known = anomaly.knownCause ?? anomaly.explanations.lazy.compactMap(\.cause).first
      let causes = known.map { [$0] } ?? anomaly.possibleCauses.map(\.text)
      let fits =
        causes.count == one.phrases.count
        && one.phrases.allSatisfy { phrase in causes.contains { $0.contains(phrase) } }
      #expect(fits, "\(causes)", sourceLocation: one.location)
      printed.formUnion(causes)
      omitted.formUnion(anomaly.kind.causes.map(\.text).filter { !causes.contains($0) })
    }
    // `ServiceEvidenceTests` covers the causes that need the messages of a service.
    let untested = Kind.allCases.flatMap(\.causes).filter { cause in
      if cause.isProven || cause.symptoms.contains(.stored) { return false }
      let isConditional = !cause.symptoms.isEmpty || !cause.needs.isEmpty
      return !printed.contains(cause.text) || isConditional && !omitted.contains(cause.text)
    }
    #expect(Set(untested.map(\.text)) == [])
  }
}

extension Judgement {
  /// For each anomaly that only follows from others, their names.
  var followOns: [String: String] {
    Dictionary(
      uniqueKeysWithValues: anomalies.filter(\.isFollowOn).map { anomaly in
        (anomaly.kind.rawValue, anomaly.origins.map { $0.kind.rawValue }.joined(separator: " "))
      })
  }

  /// The names of the anomalies that have explanations.
  var explained: [String] {
    anomalies.filter { !$0.isFollowOn && $0.consequence != .none }.map { $0.kind.rawValue }
  }
}
