/// The results of the checks: a count for each kind of anomaly, and its first few findings.
///
///     findings.add(.duplicate, describeDuplicate(id))
///     findings.add(.pollSkip, following: origin, describeSkip(place))
///
/// A node that is wrong in every reply makes tens of millions of anomalies, so only the kept
/// findings are put into words. A finding that follows from another anomaly is only counted.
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

  /// How many of each kind are kept to be explained.
  private static var keptCount: Int { 3 }

  /// The kinds that occurred, in the order in which they did.
  private(set) var kinds: [Kind] = []
  /// One tally for each of these kinds.
  private var tallies: [Tally] = []

  /// Counts an anomaly, and keeps it if it is among the first few of its kind.
  ///
  /// - Parameter origin: the reported anomaly of which this one is only a consequence, if any.
  mutating func add(
    _ kind: Kind, following origin: Kind? = nil, _ finding: @autoclosure () -> Finding
  ) {
    if count(kind, following: origin) { keep(kind, finding()) }
  }

  /// Counts an anomaly.
  ///
  /// - Returns: whether it is to be kept.
  mutating func count(_ kind: Kind, following origin: Kind? = nil) -> Bool {
    let index: Int = index(of: kind)
    if let origin, origin != kind {
      tallies[index].attribute(1, to: origin)
      return false
    }
    tallies[index].ownCount += 1
    return tallies[index].ownCount <= Self.keptCount
  }

  /// Keeps an anomaly that was counted.
  mutating func keep(_ kind: Kind, _ finding: Finding) {
    tallies[index(of: kind)].kept.append(finding)
  }

  /// The findings of a kind that were kept.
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

  /// Records the conditions under which a correct node has a kind that was found.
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
