/// The results of the checks: a count for each kind of anomaly, and its first few findings.
///
///     findings.add(.duplicate, describeDuplicate(id))
///     findings.add(.pollSkip, following: origin, describeSkip(place))
///
/// A node that is wrong in every reply produces tens of millions of anomalies, so only the retained
/// findings are described. A finding that follows from another anomaly is only counted.
struct Findings<Kind: AnomalyKind> {
  /// The findings of one kind.
  private struct Tally {
    /// How many follow from no other anomaly.
    var ownCount: Int = 0
    var kept: [Finding] = []
    /// The others, by the anomaly that they follow from.
    var origins: [(kind: Kind, count: Int)] = []
    var cause: String?
    var excuse: Excuse?

    mutating func attribute(_ count: Int, to origin: Kind) {
      guard let index: Int = origins.firstIndex(where: { $0.kind == origin }) else {
        return origins.append((origin, count))
      }
      origins[index].count += count
    }
  }

  /// The number of findings of each kind that are retained for explanation.
  private static var keptCount: Int { 3 }

  /// The kinds that occurred, in order of first occurrence.
  private(set) var kinds: [Kind] = []
  /// One tally for each of these kinds.
  private var tallies: [Tally] = []

  /// Counts a finding, and retains it if it is among the first few of its kind.
  ///
  /// - Parameter origin: the reported anomaly of which this one is only a consequence, if any.
  mutating func add(
    _ kind: Kind, following origin: Kind? = nil, _ finding: @autoclosure () -> Finding
  ) {
    if count(kind, following: origin) { keep(kind, finding()) }
  }

  /// Counts a finding.
  ///
  /// - Returns: whether the caller should pass it to `keep(_:_:)`.
  mutating func count(_ kind: Kind, following origin: Kind? = nil) -> Bool {
    let index: Int = index(of: kind)
    if let origin, origin != kind {
      tallies[index].attribute(1, to: origin)
      return false
    }
    tallies[index].ownCount += 1
    return tallies[index].ownCount <= Self.keptCount
  }

  /// Retains a finding that has already been counted.
  mutating func keep(_ kind: Kind, _ finding: Finding) {
    tallies[index(of: kind)].kept.append(finding)
  }

  /// The retained findings of a kind.
  func kept(_ kind: Kind) -> [Finding] {
    kinds.firstIndex(of: kind).map { tallies[$0].kept } ?? []
  }

  /// Records one bug that explains several kinds of anomalies.
  ///
  /// The first of `kinds` that has findings of its own is reported with the cause, and the others
  /// follow from it. Nothing changes if `cause` is `nil`, or if that kind has a cause already.
  mutating func note(cause: String?, of kinds: [Kind]) {
    let indices: [Int] = kinds.compactMap { self.kinds.firstIndex(of: $0) }
      .filter { tallies[$0].ownCount > 0 }
    guard let cause, let root: Int = indices.first, tallies[root].cause == nil else { return }
    tallies[root].cause = cause
    for index in indices.dropFirst() where tallies[index].cause == nil {
      tallies[index].attribute(tallies[index].ownCount, to: self.kinds[root])
      tallies[index].ownCount = 0
      tallies[index].kept = []
    }
  }

  /// Records the conditions under which a correct node has this kind of anomaly too, if it was found.
  mutating func excuse(_ kind: Kind, by excuse: Excuse) {
    if let index: Int = kinds.firstIndex(of: kind) { tallies[index].excuse = excuse }
  }

  /// The index of a kind's tally; few kinds occur, so a linear search beats hashing.
  private mutating func index(of kind: Kind) -> Int {
    if let index: Int = kinds.firstIndex(of: kind) { return index }
    kinds.append(kind)
    tallies.append(Tally())
    return tallies.count - 1
  }

  /// The origins of a tally, each traced back to an anomaly that has an explanation.
  private func roots(of tally: Tally) -> [Anomaly.Origin] {
    var traced: Tally = Tally()
    for origin in tally.origins {
      var root: Kind = origin.kind
      for _ in kinds.indices {
        guard let index: Int = kinds.firstIndex(of: root), tallies[index].ownCount == 0 else {
          break
        }
        root = tallies[index].origins[0].kind
      }
      traced.attribute(origin.count, to: root)
    }
    return traced.origins.map { Anomaly.Origin(kind: $0.kind, count: $0.count) }
  }

  /// Judges the run that these findings belong to.
  ///
  /// - Parameters:
  ///   - requests: the recorded requests, used for explanations together with `replies`.
  ///   - isCutShort: whether the run ended before the final reads were complete. Missing values are then
  ///     not a violation.
  ///   - consequence: the effect of each kind on the verdict of this run.
  func judgement<History: ExplainedHistory>(
    on history: History, requests: (any RecordedLines)?, replies: (any RecordedLines)?,
    isCutShort: Bool, consequence: (Kind) -> AnomalyConsequence = { $0.consequence }
  ) -> Judgement {
    let explainer = Explainer(history: history, requests: requests, replies: replies)
    let circumstances = tallies.isEmpty ? .all : history.operations.circumstances()
    let anomalies = Kind.allCases.compactMap { kind -> Anomaly? in
      guard let index: Int = kinds.firstIndex(of: kind) else { return nil }
      let tally: Tally = tallies[index]
      var anomaly = Anomaly(
        kind: kind, consequence: consequence(kind),
        count: tally.origins.reduce(tally.ownCount) { $0 + $1.count },
        explanations: tally.kept.map(explainer.explain))
      anomaly.origins = roots(of: tally).filter { $0.kind.rawValue != kind.rawValue }
      anomaly.circumstances = circumstances
      anomaly.shownCause = tally.cause
      anomaly.excuse = tally.excuse
      return anomaly
    }
    return Judgement(
      anomalies: anomalies, counts: history.operations.countsByKind(),
      names: History.Detail.Kind.timed.map(history.name), isCutShort: isCutShort)
  }
}
