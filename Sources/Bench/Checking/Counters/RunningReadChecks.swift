import Platform

// Reads are ordered by completion and adds by invocation: a read can include exactly the adds that
// began before it ended. A client does one thing at a time, so its reads never overlap.

/// Checks every read that was ok.
struct RunningReadChecks {
  let history: CounterHistory

  func run(into findings: inout CounterFindings) {
    let adds = history.operations.filter { $0.kind == .add && $0.outcome != .fail }
      .sorted(on: \.invoked)
    var next = 0
    var bounds: ClosedRange<Int64> = 0...0
    var last: [UInt32: Int] = [:]
    for (number, read) in history.operations.enumerated()
    where read.kind == .read && read.outcome == .ok {
      while next < adds.count, adds[next].invoked <= read.completed {
        let delta = adds[next].delta
        bounds = bounds.lowerBound + min(delta, 0)...bounds.upperBound + max(delta, 0)
        next += 1
      }
      if !bounds.contains(read.value) {
        findings.add(.impossibleRead, tellImpossible(number, bounds))
      }
      if let before = last.updateValue(number, forKey: read.client), !history.canFall,
        read.value < history.operations[before].value
      {
        findings.add(.readWentBack, tellWentBack(before, number))
      }
    }
  }

  // MARK: Telling

  private func tellImpossible(
    _ number: Int, _ bounds: ClosedRange<Int64>
  ) -> Finding {
    let read = history.operations[number]
    return Finding(
      summary: "c\(read.client) read \(read.value) on n\(read.node), when all adds that had begun "
        + "could make \(bounds.lowerBound) to \(bounds.upperBound).",
      evidence: [Evidence(number, .reply(.member("value")), "no adds make this")])
  }

  private func tellWentBack(_ before: Int, _ number: Int) -> Finding {
    let (earlier, later) = (history.operations[before], history.operations[number])
    return Finding(
      summary: "c\(later.client) had read \(earlier.value) on n\(earlier.node); its next read was "
        + "\(later.value).",
      evidence: [
        Evidence(before, .reply(.member("value")), "it was this already"),
        Evidence(number, .reply(.member("value")), "and now it is less"),
      ])
  }
}
