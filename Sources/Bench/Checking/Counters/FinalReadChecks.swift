import Platform

/// Checks the reads of the final phase.
struct FinalReadChecks {
  private static let toldCountMax = 8

  let history: CounterHistory
  let acceptable: AcceptableSums
  private let finalReads: [Int]
  /// By node, the sum of the adds that it acknowledged.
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

  func run(into findings: inout CounterFindings) {
    for number in finalReads where !acceptable.contains(history.operations[number].value) {
      findings.add(.wrongFinalRead, tellWrong(number))
    }
    var last: [UInt32: Int] = [:]
    for number in finalReads { last[UInt32(history.operations[number].node)] = number }
    let reads = last.values.sorted { history.operations[$0].node }
    guard let first = reads.first else { return }
    for number in reads.dropFirst()
    where history.operations[number].value != history.operations[first].value {
      findings.add(.notConverged, tellNotConverged(first, number))
    }
  }

  // MARK: Telling

  private func tellWrong(_ number: Int) -> Finding {
    let read = history.operations[number]
    let ranges = acceptable.ranges
    let (least, greatest) = (ranges[0].lowerBound, ranges[ranges.count - 1].upperBound)
    let expected = least == greatest ? "\(least)" : "\(least) … \(greatest)"
    var summary =
      "The final read by c\(read.client) on n\(read.node) was \(read.value); the acknowledged adds "
      + "sum to \(definite), and acceptable is \(expected)."
    let missing = Int(definite &- read.value)
    let node = acknowledged.keys.filter { acknowledged[$0] == missing }.min()
    if let node, missing != 0, acknowledged.count > 1 {
      summary += " What is missing is what n\(node) acknowledged."
    } else if Int(read.value) == acknowledged[UInt32(read.node)], acknowledged.count > 1 {
      summary += " It is the sum of what n\(read.node) itself acknowledged."
    }
    return Finding(
      summary: summary,
      evidence: lastAdd(before: read) + [
        Evidence(number, .reply(.member("value")), "not acceptable")
      ])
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

  private func tellNotConverged(_ first: Int, _ second: Int) -> Finding {
    let (a, b) = (history.operations[first], history.operations[second])
    return Finding(
      summary: "The last read on n\(a.node) was \(a.value), and that on n\(b.node) \(b.value).",
      evidence: [
        Evidence(first, .reply(.member("value")), "n\(a.node) has this"),
        Evidence(second, .reply(.member("value")), "n\(b.node) has this"),
      ])
  }
}
