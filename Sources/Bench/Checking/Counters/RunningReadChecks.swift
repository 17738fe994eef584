import Platform

// Reads are ordered by completion and adds by invocation: a read can include exactly the adds that began
// before it ended. A client runs one operation at a time, so its reads never overlap.

/// Checks every read that was ok.
struct RunningReadChecks {
  let history: CounterHistory

  /// Checks the reads, and returns the final reads that are impossible.
  func run(into findings: inout CounterFindings) -> Set<Int> {
    var impossibleFinalReads: Set<Int> = []
    let adds = history.operations.filter { $0.kind == .add && $0.outcome != .fail }
      .sorted(on: \.invoked)
    var next = 0
    var bounds: ClosedRange<Int64> = 0...0
    var last: [UInt32: (number: Int, isImpossible: Bool)] = [:]
    for (number, read) in history.operations.enumerated()
    where read.kind == .read && read.outcome == .ok {
      while next < adds.count, adds[next].invoked <= read.completed {
        let delta = adds[next].delta
        bounds = bounds.lowerBound + min(delta, 0)...bounds.upperBound + max(delta, 0)
        next += 1
      }
      let isImpossible: Bool = !bounds.contains(read.value)
      if isImpossible {
        findings.add(.impossibleRead, describeImpossible(number, bounds))
        if read.isFinalRead { impossibleFinalReads.insert(number) }
      }
      if let before = last.updateValue((number, isImpossible), forKey: read.client),
        !history.canFall, read.value < history.operations[before.number].value
      {
        findings.add(
          .readWentBack, following: isImpossible || before.isImpossible ? .impossibleRead : nil,
          describeWentBack(before.number, number))
      }
    }
    return impossibleFinalReads
  }

  // MARK: Explanations

  private func describeImpossible(_ number: Int, _ bounds: ClosedRange<Int64>) -> Finding {
    let read: CounterOperation = history.operations[number]
    let isAbove: Bool = read.value > bounds.upperBound
    let bound: Int64 = isAbove ? bounds.upperBound : bounds.lowerBound
    // Repeating an add moves the sum in the direction of that add, so there must have been one.
    var symptoms: Set<Symptom> = bound == 0 ? (isAbove ? [] : [.malformed]) : [.tooHigh]
    let isFirst: Bool = !history.operations[..<number].contains {
      $0.kind == .read && $0.outcome == .ok && $0.node == read.node
    }
    if isAbove && bound == 0 || isFirst && (isAbove || history.canFall) { symptoms.insert(.first) }
    return Finding(
      summary: "c\(read.client) read \(read.value) on n\(read.node), when the adds that had begun "
        + "could sum to \(isAbove ? "at most" : "no less than") \(bound).",
      evidence: [Evidence(number, .reply(.member("value")), isAbove ? "too high" : "too low")],
      symptoms: symptoms)
  }

  private func describeWentBack(_ before: Int, _ number: Int) -> Finding {
    let (earlier, later) = (history.operations[before], history.operations[number])
    return Finding(
      summary: "c\(later.client) had read \(earlier.value) on n\(earlier.node); its next read "
        + "returned \(later.value).",
      evidence: [
        Evidence(before, .reply(.member("value")), "the earlier value"),
        Evidence(number, .reply(.member("value")), "and now it is lower"),
      ])
  }
}
