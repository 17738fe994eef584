import MKDriving
import MKExplaining

// One success keeps a type of request from being unserved, and Maelstrom accepts any number of failures. A
// handler that seldom answers, or works only at first, therefore shows only in these sentences. They give counts
// and no cause, because the same counts can come from a dead handler, a partition or chance.

extension RequestOutcomes {
  /// After at most this many served requests, the last failures get a warning even if a fault may explain them.
  private static let earlyServedCountMax: Int = 20
  /// A type gets a warning, whatever its errors, if this percentage of at least this many requests failed.
  private static let failurePercentageMin: Int = 99
  private static let requestCountMin: Int = 100

  /// The warnings about the types of request that succeeded at times.
  ///
  /// - Parameters:
  ///   - unserved: the types that other sentences name already.
  ///   - areTimeoutsExpected: whether the run had faults or delays. Most requests of a type must then have
  ///     timed out.
  ///   - decidingRun: the run that would show whether failures are a bug if faults or delays may explain them.
  ///   - totals: the outcomes that the sentences count, if these are only the part that decides on a warning.
  func warnings(
    besides unserved: [UnservedRequests], areTimeoutsExpected: Bool, decidingRun: String?,
    counting totals: RequestOutcomes? = nil
  ) -> [String] {
    let warnings: [String] = types.indices.flatMap { type in
      let named: UnservedRequests? = unserved.first { $0.types.contains(types[type]) }
      return sentences(
        about: type, besides: named, areTimeoutsExpected: areTimeoutsExpected,
        counting: totals ?? self
      ).map { $0 + types[type].ambiguity }
    }
    return warnings.map { Warning.doubtful($0, decidedBy: areTimeoutsExpected ? decidingRun : nil) }
  }

  private func sentences(
    about type: Int, besides unserved: UnservedRequests?, areTimeoutsExpected: Bool,
    counting totals: RequestOutcomes
  ) -> [String] {
    // An unserved type without a list of nodes is already reported for the whole cluster.
    if let unserved, unserved.nodes.isEmpty { return [] }
    let nodes: [Int] = (0..<nodeCount).filter { totals[type, $0].requestCount > 0 }
    let all: Tally = sum(of: type, on: nodes)
    if hasNearlyAlwaysFailed(all) { return [totals.failureSentence(about: type, on: nodes)] }
    guard unserved == nil else { return [] }

    let suspects: [Int] = nodes.filter { endsSuspiciously(self[type, $0]) }
    var sentences: [String] =
      suspects.isEmpty ? [] : [totals.failureSentence(about: type, on: suspects)]
    let timeoutCount: Int = all.failures[.timeout] ?? 0
    let namedCount: Int = sum(of: type, on: suspects).failures[.timeout] ?? 0
    if timeoutCount > namedCount, !areTimeoutsExpected || 2 * timeoutCount > all.requestCount {
      let total: Tally = totals.sum(of: type, on: nodes)
      sentences.append("\(fraction(total.failures[.timeout] ?? 0, of: total, type)) timed out.")
    }
    return sentences
  }

  private func hasNearlyAlwaysFailed(_ tally: Tally) -> Bool {
    tally.requestCount >= Self.requestCountMin
      && 100 * tally.failureCount >= Self.failurePercentageMin * tally.requestCount
  }

  /// Returns whether the last requests were not served, either early in the run or without an explanation.
  private func endsSuspiciously(_ tally: Tally) -> Bool {
    tally.endsUnserved
      && (tally.servedCount <= Self.earlyServedCountMax || !tally.unservedPeriods.isEmpty)
  }

  /// Counts the failures of a type of request on some nodes.
  ///
  /// For example: `312 of 370 txn requests on n0, n1 failed, including the last 15: 312 got error 13.`
  private func failureSentence(about type: Int, on nodes: [Int]) -> String {
    let tally: Tally = sum(of: type, on: nodes)
    let lastCount: String = Quantity.grouped(tally.lastFailureCount)
    let last: String =
      isSumOfTrials ? "\(lastCount) at the end of a trial" : "the last \(lastCount)"
    return "\(fraction(tally.failureCount, of: tally, type)) on \(nodes.listed { nodeNames[$0] }) "
      + "failed\(tally.lastFailureCount > 1 ? ", including \(last)" : ""): \(tally.failures.text)."
  }

  /// `312 of 370 txn requests`.
  private func fraction(_ count: Int, of tally: Tally, _ type: Int) -> String {
    let noun: String = "\(types[type].name) \(types[type].noun)"
    return "\(Quantity.grouped(count)) of \(Quantity.counted(tally.requestCount, noun))"
  }
}
