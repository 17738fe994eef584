import MKDriving
import MKExplaining

// One success keeps a type of request from being unserved, and Maelstrom accepts any number of failures. A
// handler that seldom answers, or works only at first, therefore shows only in these sentences.

extension RequestOutcomes {
  /// A handler that stops after at most this many requests gets a warning even if a fault may explain it.
  private static let earlyStopServedCountMax: Int = 20

  /// The warnings about the types of request that succeeded at times.
  ///
  /// - Parameters:
  ///   - unserved: the types that other sentences name already.
  ///   - areTimeoutsExpected: whether the run had faults or delays. Most requests of a type must then have
  ///     timed out.
  ///   - decidingRun: the run that would show whether failures are a bug if faults or delays may explain them.
  func warnings(
    besides unserved: [UnservedRequests], areTimeoutsExpected: Bool, decidingRun: String?
  ) -> [String] {
    let named: [RequestType] = unserved.flatMap(\.types)
    let warnings: [String] = types.indices.filter { !named.contains(types[$0]) }.flatMap { type in
      self.warnings(about: type, areTimeoutsExpected: areTimeoutsExpected)
    }
    return warnings.map { Warning.doubtful($0, decidedBy: areTimeoutsExpected ? decidingRun : nil) }
  }

  private func warnings(about type: Int, areTimeoutsExpected: Bool) -> [String] {
    let noun: String = "\(types[type].name) \(types[type].noun)"
    var sentences: [String] = []
    let stoppedNodes: [Int] = (0..<nodeCount).filter { hasStoppedSuspiciously(self[type, $0]) }
    let stopped: Tally = sum(of: type, on: stoppedNodes)
    if !stoppedNodes.isEmpty {
      sentences.append(
        "\(stoppedNodes.listed { nodeNames[$0] }) stopped serving \(noun)s: "
          + "\(Quantity.grouped(stopped.servedCount)) \(stopped.servedCount == 1 ? "was" : "were") "
          + "served, and then \(stopped.lastFailures.text).")
    }
    let all: Tally = sum(of: type, on: Array(0..<nodeCount))
    let timeoutCount: Int = all.failures[.timeout] ?? 0
    let namedCount: Int = stopped.lastFailures[.timeout] ?? 0
    let count: Int = all.okCount + all.failureCount
    if timeoutCount > namedCount, !areTimeoutsExpected || 2 * timeoutCount > count {
      sentences.append(
        "\(Quantity.grouped(timeoutCount)) of \(Quantity.counted(count, noun)) timed out.")
    }
    return sentences.map { $0 + types[type].ambiguity }
  }

  /// Returns whether a handler has stopped working either early or without an explanation.
  private func hasStoppedSuspiciously(_ tally: Tally) -> Bool {
    guard tally.hasStopped else { return false }
    return tally.servedCount <= Self.earlyStopServedCountMax
      || tally.failurePeriods.contains { $0.lowerBound >= tally.lastServedAt }
  }
}
