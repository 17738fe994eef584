import Platform

/// Turns findings into explanations by fetching their lines and marking the relevant bytes.
struct Explainer {
  let history: any ExplainedHistory
  let requests: (any RecordedLines)?
  let replies: (any RecordedLines)?

  /// Explains a finding with lines sorted by time; lines with equal times stay in the order of the evidence.
  func explain(_ finding: Finding) -> Explanation {
    let lines = finding.evidence.map { line(of: $0, in: history) }
    var explanation: Explanation = Explanation(
      summary: finding.summary, lines: lines.sorted(on: \.time), intervals: finding.intervals)
    explanation.symptoms = symptoms(of: finding, in: history)
    explanation.cause = finding.cause
    return explanation
  }

  /// The finding's own symptoms, plus the node and timing symptoms of its operations if it has none.
  private func symptoms(of finding: Finding, in history: some ExplainedHistory) -> Set<Symptom> {
    var symptoms: Set<Symptom> = finding.symptoms
    let numbers: [Int] = finding.evidence.map(\.operation)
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
    let place = evidence.place
    var line = ExplainedLine(
      time: history.time(of: place, in: operation), client: operation.client,
      direction: place.direction, text: "", note: evidence.note)
    line.node = Int(operation.node)
    let isRequest = place.direction == .request
    let exchange = history.operations.exchanges(of: operation).dropFirst(place.exchange).first
    guard let position = isRequest ? exchange?.request : exchange?.reply,
      let lines = isRequest ? requests : replies, let bytes = lines.line(at: position)
    else {
      line.text = "(the line was not kept) \(history.reconstructLine(place, in: operation))"
      return line
    }
    line.time = lines.time(at: position) ?? line.time
    let marked = place.find(in: bytes)
    line.show(bytes, around: marked)
    if isRequest { line.subject = Subject(at: place, in: bytes) }
    return line
  }
}
