import MKChecking

extension CounterHistory: ExplainedHistory {
  package func judgement(by explainer: Explainer) -> Judgement {
    func list<Item>(_ items: [Item], _ text: (Item) -> String) -> String {
      "(\(items.prefix(8).map(text).joined(separator: " "))\(items.count > 8 ? " …" : ""))"
    }
    let (findings, totals): (CounterFindings, CounterTotals) = check()
    var judgement: Judgement = explainer.judge(findings) { describe($0, totals) }
    judgement.figures = [
      ("acceptable", list(totals.acceptable.ranges) { "[\($0.lowerBound) \($0.upperBound)]" }),
      ("final-reads", list(totals.finalReads) { String(value($0)) }),
    ]
    return judgement
  }

  private func describe(_ finding: CounterFinding, _ totals: CounterTotals) -> Example {
    switch finding {
    case .outOfBounds(let read, let bounds):
      let isAbove: Bool = value(read) > bounds.upperBound
      let bound: Int64 = isAbove ? bounds.upperBound : bounds.lowerBound
      var symptoms: Set<Symptom> = []
      if bound != 0 {
        // Repeating an add moves the sum in the direction of that add, so there must have been one.
        symptoms.insert(.tooHigh)
      } else if isAbove {
        symptoms.insert(.first)
      } else {
        symptoms.insert(.malformed)
      }
      if readCount(during: read) > 1 { symptoms.insert(.concurrent) }
      return Example(
        summary:
          "\(client(read)) read \(value(read)) on \(node(read)), when the adds that had begun "
          + "could sum to \(isAbove ? "at most" : "no less than") \(bound).",
        evidence: [reading(read, isAbove ? "too high" : "too low")], symptoms: symptoms)
    case .decrease(let from, let to):
      return Example(
        summary: "\(client(to)) had read \(value(from)) on \(node(from)); its next read returned "
          + "\(value(to)).",
        evidence: [reading(from, "the earlier value"), reading(to, "and now it is lower")])
    case .wrongSum(let read, let lastAdd):
      var example: Example = describeWrongSum(read, totals)
      guard let lastAdd else { return example }
      let add: [Evidence] = [
        Evidence(lastAdd, .request(.member("delta")), "the last add that was acknowledged"),
        Evidence(lastAdd, .reply(), "\(node(lastAdd)) acknowledges it"),
      ]
      example.evidence = add + example.evidence
      return example
    case .disagreement(let first, let second):
      return Example(
        summary:
          "The final read returned \(value(first)) on \(node(first)) and \(value(second)) on "
          + "\(node(second)).",
        evidence: [first, second].map { reading($0, "\(node($0)) has this") }, symptoms: [.tooLow])
    }
  }

  private func describeWrongSum(_ number: Int, _ totals: CounterTotals) -> Example {
    let read: CounterOperation = operations[number]
    let bounds: ClosedRange<Int64> = totals.acceptable.bounds
    let sum: Int = totals.nodeSums.values.reduce(0, +)
    var summary: String =
      "The final read by c\(read.client) on n\(read.node) returned \(read.value), but the "
      + "acknowledged adds sum to \(sum)"
    if bounds.lowerBound < bounds.upperBound {
      summary +=
        bounds.contains(read.value)
        ? ", and no choice of the adds with an unknown outcome makes up the difference"
        : ", and those with an unknown outcome allow only \(bounds.lowerBound) to \(bounds.upperBound)"
    }
    summary += "."
    let symptoms: Set<Symptom> = symptoms(of: read, totals)
    if symptoms.contains(.ownUpdatesOnly) {
      summary += " The read equals the sum of the adds that n\(read.node) acknowledged."
    }
    let note: String =
      read.value < bounds.lowerBound
      ? "too low" : read.value > bounds.upperBound ? "too high" : "not a possible sum"
    return Example(summary: summary, evidence: [reading(number, note)], symptoms: symptoms)
  }

  private func symptoms(of read: CounterOperation, _ totals: CounterTotals) -> Set<Symptom> {
    var symptoms: Set<Symptom> = []
    // With negative deltas, a lost add and a repeated one can each move the sum either way.
    if canDecrease || read.value < totals.acceptable.bounds.upperBound { symptoms.insert(.tooLow) }
    if canDecrease || read.value > totals.acceptable.bounds.lowerBound { symptoms.insert(.tooHigh) }
    let reads: [CounterOperation] = totals.finalReads.map { operations[$0] }
    if !reads.contains(where: { totals.acceptable.contains($0.value) }) {
      symptoms.insert(.notStored)
    }
    if reads.contains(where: { $0.value != read.value }) { symptoms.insert(.notReceived) }
    // One node's sum can match by chance, so another node's final read must match too.
    let isolated: Set<UInt16> = Set(
      reads.filter { Int($0.value) == totals.nodeSums[UInt32($0.node), default: 0] }.map(\.node))
    if isolated.count > 1, isolated.contains(read.node) { symptoms.insert(.ownUpdatesOnly) }
    if read.value == totals.positiveSum { symptoms.insert(.positiveOnly) }
    if read.invoked < totals.lastAcknowledged &+ Symptom.convergenceNanoseconds {
      symptoms.insert(.soonAfterWrite)
    }
    return symptoms
  }

  private func value(_ read: Int) -> Int64 { operations[read].value }

  private func reading(_ read: Int, _ note: String) -> Evidence {
    Evidence(read, .reply(.member("value")), note)
  }

  package func reconstructLine(_ location: LineLocation, of number: Int) -> String {
    let operation: CounterOperation = operations[number]
    let isAdd: Bool = operation.kind == .add
    if location.direction == .request { return isAdd ? "add of \(operation.delta)" : "read" }
    guard operation.outcome == .ok else { return "error" }
    return isAdd ? "add_ok" : "read_ok with \(operation.value)"
  }
}
