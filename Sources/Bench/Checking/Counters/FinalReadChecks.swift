import Platform

/// Checks the reads of the final phase.
struct FinalReadChecks {
  private static let toldCountMax = 8

  let history: CounterHistory
  let acceptable: AcceptableSums
  private let finalReads: [Int]
  /// The sum of the acknowledged adds of each node.
  private var acknowledged: [UInt32: Int] = [:]
  private let definite: Int64

  init(_ history: CounterHistory) {
    self.history = history
    var unknown: [Int64: Int] = [:]
    var reads: [Int] = []
    for (number, operation) in history.operations.enumerated() {
      switch (operation.kind, operation.outcome) {
      case (.add, .ok): acknowledged[UInt32(operation.node), default: 0] += Int(operation.delta)
      case (.add, .info): unknown[operation.delta, default: 0] += 1
      case (.read, .ok) where operation.isFinalRead: reads.append(number)
      default: break
      }
    }
    definite = Int64(acknowledged.values.reduce(0, +))
    acceptable = AcceptableSums(definite: definite, unknown: unknown)
    finalReads = reads
  }

  /// What Maelstrom reports beside its verdict.
  var figures: [(name: String, value: String)] {
    let ranges = acceptable.ranges
    let reads = finalReads.map { String(history.operations[$0].value) }
    return [
      ("acceptable", Self.list(ranges.map { "[\($0.lowerBound) \($0.upperBound)]" })),
      ("final-reads", Self.list(reads)),
    ]
  }

  private static func list(_ items: [String]) -> String {
    let rest = items.count > toldCountMax ? " …" : ""
    return "(\(items.prefix(toldCountMax).joined(separator: " "))\(rest))"
  }

  /// Checks the final reads.
  ///
  /// - Parameter impossible: the reads that were reported as `impossible-read`.
  func run(into findings: inout CounterFindings, impossible: Set<Int>) {
    func isWrong(_ number: Int) -> Bool { !acceptable.contains(history.operations[number].value) }
    for number in finalReads where isWrong(number) {
      findings.add(
        .wrongFinalRead, following: impossible.contains(number) ? .impossibleRead : nil,
        describeWrong(number))
    }
    var last: [UInt32: Int] = [:]
    for number in finalReads { last[UInt32(history.operations[number].node)] = number }
    let reads = last.values.sorted { history.operations[$0].node }
    guard let first = reads.first else { return }
    for number in reads.dropFirst()
    where history.operations[number].value != history.operations[first].value {
      findings.add(
        .notConverged, following: isWrong(first) || isWrong(number) ? .wrongFinalRead : nil,
        describeNotConverged(first, number))
    }
  }

  // MARK: Explanations

  private func describeWrong(_ number: Int) -> Finding {
    let read: CounterOperation = history.operations[number]
    let bounds: ClosedRange<Int64> = acceptable.bounds
    var summary: String =
      "The final read by c\(read.client) on n\(read.node) returned \(read.value), but the "
      + "acknowledged adds sum to \(definite)"
    if bounds.lowerBound < bounds.upperBound {
      summary +=
        bounds.contains(read.value)
        ? ", and no choice of the adds with an unknown outcome makes up the difference"
        : ", and those with an unknown outcome allow only \(bounds.lowerBound) to \(bounds.upperBound)"
    }
    summary += "."
    let symptoms: Set<Symptom> = symptoms(of: read)
    let missing: Int = Int(definite &- read.value)
    if symptoms.contains(.ownUpdatesOnly) {
      summary += " The read equals the sum of the adds that n\(read.node) acknowledged."
    } else if missing != 0, acknowledged.count > 1,
      let node: UInt32 = acknowledged.keys.filter({ acknowledged[$0] == missing }).min()
    {
      summary += " The difference equals the sum of the adds that n\(node) acknowledged."
    }
    let note: String =
      read.value < bounds.lowerBound
      ? "too low" : read.value > bounds.upperBound ? "too high" : "not a possible sum"
    return Finding(
      summary: summary,
      evidence: lastAdd(before: read) + [Evidence(number, .reply(.member("value")), note)],
      symptoms: symptoms)
  }

  private func symptoms(of read: CounterOperation) -> Set<Symptom> {
    var symptoms: Set<Symptom> = []
    // With negative deltas, a lost add and a repeated one can each move the sum either way.
    if history.canFall || read.value < acceptable.bounds.upperBound { symptoms.insert(.tooLow) }
    if history.canFall || read.value > acceptable.bounds.lowerBound { symptoms.insert(.tooHigh) }
    let values: [Int64] = finalReads.map { history.operations[$0].value }
    if !values.contains(where: acceptable.contains) { symptoms.insert(.notStored) }
    if values.contains(where: { $0 != read.value }) { symptoms.insert(.notReceived) }
    // One node's sum can match by chance, so another node's final read must match too.
    let isolatedNodes: Set<UInt16> = Set(
      finalReads.lazy.map { history.operations[$0] }
        .filter { Int($0.value) == acknowledged[UInt32($0.node), default: 0] }.map(\.node))
    if isolatedNodes.count > 1, isolatedNodes.contains(read.node) {
      symptoms.insert(.ownUpdatesOnly)
    }
    var positiveSum: Int64 = 0
    var latestEnd: Int64 = .min
    var overlap: Bool = false
    for add in history.operations where add.kind == .add && add.outcome == .ok {
      positiveSum += max(add.delta, 0)
      overlap = overlap || add.invoked <= latestEnd
      latestEnd = max(latestEnd, add.completed)
    }
    symptoms.insert(overlap ? .concurrent : .sequential)
    if read.value == positiveSum { symptoms.insert(.positiveOnly) }
    if read.invoked < latestEnd &+ Symptom.convergenceNanoseconds {
      symptoms.insert(.soonAfterWrite)
    }
    return symptoms
  }

  /// The last acknowledged add with a delta other than 0, to show that the load was over.
  private func lastAdd(before read: CounterOperation) -> [Evidence] {
    let last = history.operations.lastIndex {
      $0.kind == .add && $0.outcome == .ok && $0.delta != 0 && $0.completed < read.invoked
    }
    guard let last else { return [] }
    return [
      Evidence(last, .request(.member("delta")), "the last add that was acknowledged"),
      Evidence(last, .reply(), "n\(history.operations[last].node) acknowledges it"),
    ]
  }

  private func describeNotConverged(_ first: Int, _ second: Int) -> Finding {
    let (a, b) = (history.operations[first], history.operations[second])
    return Finding(
      summary: "The final read returned \(a.value) on n\(a.node) and \(b.value) on n\(b.node).",
      evidence: [
        Evidence(first, .reply(.member("value")), "n\(a.node) has this"),
        Evidence(second, .reply(.member("value")), "n\(b.node) has this"),
      ], symptoms: [.tooLow])
  }
}
