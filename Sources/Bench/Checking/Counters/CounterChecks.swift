import MKPlatform

// Maelstrom only checks that each final read is an acceptable sum. We also compare every read with
// the adds that had begun by then, and with the client's previous read.
//
// Sources: `maelstrom.workload.pn-counter`, `maelstrom.workload.g-counter`.

/// One occurrence of a counter anomaly; operations are indices in the history.
package enum CounterFinding {
  /// A read lies outside the sums that the adds that had begun allow.
  case outOfBounds(read: Int, ClosedRange<Int64>)
  /// A client's read is lower than its previous one.
  case decrease(from: Int, to: Int)
  /// A final read is not an acceptable sum; `lastAdd` is the last add that changed the counter before it.
  case wrongSum(read: Int, lastAdd: Int?)
  /// The final reads of two nodes differ.
  case disagreement(Int, Int)
}

/// The sums of the adds of a whole run, and its final reads.
package struct CounterTotals {
  package let acceptable: AcceptableSums
  package private(set) var finalReads: [Int] = []
  /// The sum of the acknowledged adds of each node, and of the positive ones of all nodes.
  package private(set) var nodeSums: [UInt32: Int] = [:]
  package private(set) var positiveSum: Int64 = 0
  /// When the last add was acknowledged.
  package private(set) var lastAcknowledged: Int64 = .min

  init(_ history: CounterHistory) {
    var unknown: [Int64: Int] = [:]
    for (number, operation) in history.operations.enumerated() {
      switch (operation.kind, operation.outcome) {
      case (.add, .ok):
        nodeSums[UInt32(operation.node), default: 0] += Int(operation.delta)
        positiveSum += max(operation.delta, 0)
        lastAcknowledged = max(lastAcknowledged, operation.completed)
      case (.add, .info): unknown[operation.delta, default: 0] += 1
      case (.read, .ok) where operation.isFinalRead && number >= history.finalPhaseStart:
        finalReads.append(number)
      default: break
      }
    }
    acceptable = AcceptableSums(definite: Int64(nodeSums.values.reduce(0, +)), unknown: unknown)
  }
}

package typealias CounterFindings = Findings<CounterAnomaly, CounterFinding>

extension CounterHistory {
  /// Checks every read that was ok.
  ///
  /// - Complexity: O(operations), apart from sorting the adds by invocation time.
  package func check() -> (findings: CounterFindings, totals: CounterTotals) {
    var findings: CounterFindings = Findings(HistorySummary(operations))
    let totals: CounterTotals = CounterTotals(self)
    let impossible: Set<Int> = checkReads(&findings)
    checkFinalReads(totals, impossible: impossible, &findings)
    return (findings, totals)
  }

  /// Checks each read against the adds that began before it ended, and against its client's last read.
  ///
  /// - Returns: the final reads that are impossible.
  private func checkReads(_ findings: inout CounterFindings) -> Set<Int> {
    var impossibleFinalReads: Set<Int> = []
    let adds: [CounterOperation] = operations.filter { $0.kind == .add && $0.outcome != .fail }
      .sorted(on: \.invoked)
    var next: Int = 0
    var bounds: ClosedRange<Int64> = 0...0
    // A client runs one operation at a time, so its reads never overlap.
    var last: [UInt32: (number: Int, isImpossible: Bool)] = [:]
    for (number, read) in operations.enumerated() where read.kind == .read && read.outcome == .ok {
      while next < adds.count, adds[next].invoked <= read.completed {
        let delta: Int64 = adds[next].delta
        bounds = bounds.lowerBound + min(delta, 0)...bounds.upperBound + max(delta, 0)
        next += 1
      }
      let isImpossible: Bool = !bounds.contains(read.value)
      if isImpossible {
        findings.add(.impossibleRead, .outOfBounds(read: number, bounds))
        if read.isFinalRead { impossibleFinalReads.insert(number) }
      }
      if let before = last.updateValue((number, isImpossible), forKey: read.client), !canDecrease,
        read.value < operations[before.number].value
      {
        findings.add(
          .readWentBack, following: isImpossible || before.isImpossible ? .impossibleRead : nil,
          .decrease(from: before.number, to: number))
      }
    }
    return impossibleFinalReads
  }

  /// Checks that each final read is an acceptable sum, and that the last ones of all nodes agree.
  private func checkFinalReads(
    _ totals: CounterTotals, impossible: Set<Int>, _ findings: inout CounterFindings
  ) {
    func isWrong(_ number: Int) -> Bool { !totals.acceptable.contains(operations[number].value) }
    for number in totals.finalReads where isWrong(number) {
      findings.add(
        .wrongFinalRead, following: impossible.contains(number) ? .impossibleRead : nil,
        .wrongSum(read: number, lastAdd: lastAdd(before: operations[number].invoked)))
    }
    var last: [UInt32: Int] = [:]
    for number in totals.finalReads { last[UInt32(operations[number].node)] = number }
    let reads: [Int] = last.values.sorted { operations[$0].node }
    guard let first: Int = reads.first else { return }
    for number in reads where operations[number].value != operations[first].value {
      findings.add(
        .notConverged, following: isWrong(first) || isWrong(number) ? .wrongFinalRead : nil,
        .disagreement(first, number))
    }
  }

  /// How many reads its node was serving during a read.
  package func readCount(during number: Int) -> Int {
    let read: CounterOperation = operations[number]
    return operations.count { $0.kind == .read && $0.node == read.node && $0.overlaps(read) }
  }

  private func lastAdd(before time: Int64) -> Int? {
    operations.lastIndex {
      $0.kind == .add && $0.outcome == .ok && $0.delta != 0 && $0.completed < time
    }
  }
}
