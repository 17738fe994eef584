/// The results of the checks: a count for each kind of anomaly, and its first few findings.
///
///     findings.add(.duplicate, tellDuplicate(id))
///
/// A node that is wrong in every reply makes tens of millions of anomalies, so only the kept
/// findings are put into words.
struct Findings<Kind: AnomalyKind> {
  /// How many of each kind are kept to be explained.
  private static var keptCount: Int { 3 }

  /// The kinds that occurred, in the order in which they did.
  private(set) var kinds: [Kind] = []
  /// One tally for each of these kinds.
  private var tallies: [Tally] = []

  /// Counts an anomaly, and keeps it if it is among the first few of its kind.
  mutating func add(_ kind: Kind, _ finding: @autoclosure () -> Finding) {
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
  mutating func keep(_ kind: Kind, _ finding: Finding) {
    tallies[place(of: kind)].kept.append(finding)
  }

  /// Notes the cause of those of `kinds` that have been found so far and have no cause yet.
  mutating func note(cause: String?, of kinds: [Kind]) {
    for place in tallies.indices where kinds.contains(self.kinds[place]) {
      tallies[place].cause = tallies[place].cause ?? cause
    }
  }

  /// The index of a kind's tally; few kinds occur, so a linear search beats hashing.
  private mutating func place(of kind: Kind) -> Int {
    if let place = kinds.firstIndex(of: kind) { return place }
    kinds.append(kind)
    tallies.append(Tally())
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
  ) -> Judgement {
    let explainer = Explainer(history: history, requests: requests, replies: replies)
    let circumstances = tallies.isEmpty ? .all : history.operations.circumstances()
    let anomalies = Kind.allCases.compactMap { kind -> Anomaly? in
      guard let place = kinds.firstIndex(of: kind) else { return nil }
      let tally = tallies[place]
      var anomaly = Anomaly(
        kind: kind, consequence: consequence(kind), count: tally.count,
        explanations: tally.kept.map(explainer.explain))
      anomaly.circumstances = circumstances
      anomaly.shownCause = tally.cause
      return anomaly
    }
    return Judgement(
      anomalies: anomalies, counts: history.operations.countsByKind(),
      names: History.Detail.Kind.timed.map(history.name), isCutShort: isCutShort)
  }
}

/// The findings of one kind.
private struct Tally {
  var count = 0
  var kept: [Finding] = []
  /// The cause, if the history shows it.
  var cause: String?
}
