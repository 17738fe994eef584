import MKChecking
import MKPlatform

/// Turns the findings of one run into a judgement: fetches their lines and marks the relevant bytes.
package struct Explainer {
  let history: any ExplainedHistory
  /// The names of the kinds of operations that can succeed.
  let kindNames: [String]
  let requests: (any RecordedLines)?
  let replies: (any RecordedLines)?
  let isCutShort: Bool

  /// Judges the run that the findings belong to.
  ///
  /// - Parameters:
  ///   - describe: puts a finding into words.
  ///   - bugs: the causes that the history as a whole shows, each with the anomalies that it explains.
  ///   - consequence: the effect of each kind on the verdict of this run.
  func judge<Kind: AnomalyKind, Finding>(
    _ findings: Findings<Kind, Finding>, _ describe: (Finding) -> Example,
    bugs: [(cause: String, explains: [Kind])] = [],
    consequence: (Kind) -> AnomalyConsequence = { $0.consequence }
  ) -> Judgement {
    var anomalies: [Anomaly] = Kind.allCases.compactMap { findings[$0] }.map { tally in
      var anomaly: Anomaly = Anomaly(
        kind: tally.kind, consequence: consequence(tally.kind),
        count: tally.origins.reduce(tally.ownCount) { $0 + $1.count },
        explanations: tally.examples.map { explain(describe($0)) })
      anomaly.origins = tally.origins.map { Anomaly.Origin(kind: $0.kind, count: $0.count) }
      anomaly.circumstances = findings.summary.circumstances
      anomaly.excuse = tally.excuse
      return anomaly
    }
    for bug in bugs { anomalies.attribute(bug.explains, to: bug.cause) }
    anomalies.traceOrigins()
    return Judgement(
      anomalies: anomalies, counts: findings.summary.counts, names: kindNames,
      isCutShort: isCutShort)
  }

  /// Fetches the lines of an example, sorted by time; equal times stay in the order of the evidence.
  private func explain(_ example: Example) -> Explanation {
    let lines: [ExplainedLine] = example.evidence.map { line(of: $0, in: history) }
    var explanation: Explanation = Explanation(
      summary: example.summary, lines: lines.sorted(on: \.time), intervals: example.intervals)
    explanation.symptoms = symptoms(of: example, in: history)
    explanation.periods = example.evidence.map { period(of: $0.operation, in: history) }
    explanation.cause = example.cause
    return explanation
  }

  private func period(of number: Int, in history: some ExplainedHistory) -> NodePeriod {
    let operation = history.operations[number]
    return NodePeriod(
      node: Int(operation.node),
      period: operation.invoked...max(operation.invoked, operation.completed))
  }

  /// The example's own symptoms, plus the node and timing symptoms of its operations if it has none.
  private func symptoms(of example: Example, in history: some ExplainedHistory) -> Set<Symptom> {
    var symptoms: Set<Symptom> = example.symptoms
    let numbers: [Int] = example.evidence.map(\.operation)
    func anyPair(_ test: (Int, Int) -> Bool) -> Bool {
      numbers.contains { first in numbers.contains { first < $0 && test(first, $0) } }
    }
    if symptoms.isDisjoint(with: [.acrossNodes, .oneNode]) {
      let differ: Bool = anyPair { history.operations[$0].node != history.operations[$1].node }
      symptoms.insert(differ ? .acrossNodes : .oneNode)
    }
    if symptoms.isDisjoint(with: [.concurrent, .sequential]) {
      let overlap: Bool = anyPair { history.operations[$0].overlaps(history.operations[$1]) }
      symptoms.insert(overlap ? .concurrent : .sequential)
    }
    return symptoms
  }

  private func line(of evidence: Evidence, in history: some ExplainedHistory) -> ExplainedLine {
    let operation = history.operations[evidence.operation]
    let location = evidence.location
    var line = ExplainedLine(
      time: history.time(of: location, in: operation), client: operation.client,
      direction: location.direction, text: "", note: evidence.note)
    line.node = Int(operation.node)
    let isRequest = location.direction == .request
    let exchanges: [Exchange] = history.operations.exchanges(of: operation)
    let exchange = exchanges.dropFirst(location.exchange).first
    guard let position = isRequest ? exchange?.request : exchange?.reply,
      let lines = isRequest ? requests : replies, let bytes = lines.line(at: position)
    else {
      line.text = "(not recorded) \(history.reconstructLine(location, of: evidence.operation))"
      // The history's time can be rounded down, but the line must follow the recorded ones that led to it.
      line.time = exchanges.prefix(location.exchange + 1).flatMap(recordedTimes)
        .reduce(line.time, max)
      return line
    }
    line.time = lines.time(at: position) ?? line.time
    line.show(bytes, around: location.find(in: bytes))
    if isRequest { line.subject = Subject(at: location, in: bytes) }
    return line
  }

  /// The times of a request and its reply, as far as they were recorded with the lines.
  private func recordedTimes(of exchange: Exchange) -> [Int64] {
    [requests?.time(at: exchange.request), replies?.time(at: exchange.reply)].compactMap(\.self)
  }
}
