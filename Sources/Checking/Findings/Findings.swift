/// What the checks find: each kind of anomaly is counted, and the first few of it are kept.
///
///     findings.add(.duplicate, tellDuplicate(id))
///
/// A node that is wrong in every reply makes tens of millions of anomalies. So only what is kept is told.
package struct Findings<Kind: AnomalyKind, Place: LinePlace> {
  /// One kind that occurred.
  package struct Tally {
    package let kind: Kind
    package var count = 0
    package var kept: [Finding<Place>] = []
  }

  /// How many of each kind are kept to be explained.
  static var keptCount: Int { 3 }

  /// What the history shows to have caused some kinds, by their names.
  private var causes: [String: String] = [:]
  /// The kinds that occurred, in the order in which they did.
  package private(set) var tallies: [Tally] = []

  package init() {}

  /// Counts an anomaly, and keeps it if it is among the first few of its kind.
  mutating func add(_ kind: Kind, _ finding: @autoclosure () -> Finding<Place>) {
    if count(kind) { keep(kind, finding()) }
  }

  /// Counts an anomaly.
  ///
  /// - Returns: whether it is to be kept.
  mutating func count(_ kind: Kind) -> Bool {
    let place = place(of: kind)
    tallies[place].count += 1
    return tallies[place].count <= Self.keptCount
  }

  /// Keeps an anomaly that was counted.
  mutating func keep(_ kind: Kind, _ finding: Finding<Place>) {
    tallies[place(of: kind)].kept.append(finding)
  }

  /// Notes what caused some kinds, unless that is known already.
  mutating func note(cause: String, of kinds: [Kind]) {
    for kind in kinds where causes[kind.rawValue] == nil { causes[kind.rawValue] = cause }
  }

  /// The place of a kind among the few that occur: found sooner in a short list than by hashing.
  private mutating func place(of kind: Kind) -> Int {
    if let place = tallies.firstIndex(where: { $0.kind == kind }) { return place }
    tallies.append(Tally(kind: kind))
    return tallies.count - 1
  }

  /// Judges the run in whose history this was found.
  ///
  /// - Parameters:
  ///   - requests: the lines that explain what was found, as far as they were kept; so are `replies`.
  ///   - isCutShort: whether the run ended before everything had been read. What is missing then is no
  ///     fault.
  ///   - consequence: what a kind does to the verdict of this run.
  func judgement<History: ExplainedHistory>(
    on history: History, requests: (any RecordedLines)?, replies: (any RecordedLines)?,
    isCutShort: Bool, consequence: (Kind) -> AnomalyConsequence = { $0.consequence }
  ) -> Judgement where History.Place == Place {
    let explainer = Explainer(history: history, requests: requests, replies: replies)
    let circumstances = tallies.isEmpty ? .all : history.operations.circumstances()
    let anomalies = Kind.allCases.compactMap { kind -> Anomaly? in
      guard let tally = tallies.first(where: { $0.kind == kind }) else { return nil }
      var anomaly = Anomaly(
        kind: kind, consequence: consequence(kind), count: tally.count,
        explanations: tally.kept.map(explainer.explain))
      anomaly.circumstances = circumstances
      anomaly.shownCause = causes[kind.rawValue]
      return anomaly
    }
    return Judgement(
      anomalies: anomalies, counts: history.operations.countsByKind(),
      names: History.Detail.Kind.timed.map(history.name), isCutShort: isCutShort)
  }
}
