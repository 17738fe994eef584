import MKCluster
import MKDriving
import MKExplaining
import MKNodeServices

// Maelstrom accepts a run if each kind of operation succeeds once on any node, so it passes a cluster in which
// a node or a handler does not work at all. The bench looks for types of request that never succeeded on some
// node, and tells a broken handler from a correct one by how the requests failed. A certain bug is a remark,
// and a doubtful one is a warning. The first of these rules that matches the node's failures applies:
//
// 1. If one of them is a defect, the result is a remark. The defects are error 10, error 12 and a malformed
//    reply, which no fault makes a correct node send.
// 2. If one of them is a refusal, such as a follower's error 11, the handler exists, and the type does not count
//    as unserved. The exception is a type that never succeeded on any node and failed at least 10 times on each.
//    It continues with rule 3, but only if nothing else is unserved: without a write, every read gets error 20.
// 3. If one of them is a refusal of `read` or `cas` in lin-kv, and all nodes together returned errors 20 and 22
//    for that type 1 to 99 times, the result is a warning. Most correct compare-and-sets get these errors.
// 4. If two requests with unexplained failures began at least 5 s apart, the result is a remark.
// 5. If at least two requests failed, with or without an explanation, and an unexplained failure took less than
//    100 ms, the result is a remark.
// 6. Otherwise the result is a warning, because the failures may be one stall, such as a slow start.
//
// A failure is explained if the run's `Disturbances` may have caused it, or if it may be one of the occasional
// failures that the working handlers have too. In a replay, the result is never a remark.

/// Types of request that never succeeded on the same nodes.
struct UnservedRequests: Sendable {
  /// What the failures of a type of request on a node show.
  enum Evidence: Comparable {
    /// Faults, delays or chance may explain them.
    case explained
    /// Nothing in the run explains them, but they may be a single stall, or chance.
    case brief
    /// A correct node cannot have failed like this.
    case certain
  }

  /// The name in reports.
  static let name: String = "unserved-request"
  /// Fewer failures than this may be chance if the working handlers sometimes fail too.
  static let failureCountMin: Int = 5
  /// How often each node must have refused a type that no node has served.
  private static let refusalCountMin: Int = 10
  /// A correct node refuses about six of seven compare-and-sets, but hardly ever this many in a row.
  private static let mismatchCountMin: Int = 100
  /// A request that failed sooner than this has not waited for a timeout, not even for one of the node's own.
  private static let promptNanoseconds: Int64 = 100_000_000
  /// The longest stall of a correct node that no fault has caused: Maelstrom's usual reply timeout.
  private static let stallNanosecondsMax: Int64 = 5_000_000_000

  private(set) var types: [RequestOutcomes.RequestType] = []
  /// The names of the affected nodes; empty if they are all nodes, or several and no node has served the type.
  let nodes: [String]
  let evidence: Evidence
  private(set) var tally: RequestOutcomes.Tally = RequestOutcomes.Tally()

  var isCertain: Bool { evidence == .certain }

  /// One type of request that never succeeded on some nodes.
  private struct Finding {
    let type: Int
    let nodes: [Int]
    let evidence: Evidence
  }

  /// The tallies of each type of request on each node.
  private typealias Table = [[RequestOutcomes.Tally]]

  /// Finds the unserved requests in outcomes from which `excuse` has removed the explained failures.
  static func find(in outcomes: RequestOutcomes) -> [UnservedRequests] {
    let table: Table = outcomes.types.indices.map { type in
      (0..<outcomes.nodeCount).map { outcomes[type, $0] }
    }
    let isFlaky: Bool = table.joined().contains {
      $0.okCount > 0 && !$0.failurePeriods.isEmpty && !$0.failures.keys.allSatisfy(\.isRefusal)
    }
    let broken: [Finding] = brokenHandlers(in: table, isFlaky: isFlaky)
    let findings: [Finding] =
      broken.isEmpty ? refusals(in: table, of: outcomes.types, isFlaky: isFlaky) : broken
    return grouped(findings, of: outcomes)
  }

  /// Returns the types whose handler seems not to work at all on some nodes.
  private static func brokenHandlers(in table: Table, isFlaky: Bool) -> [Finding] {
    table.enumerated().compactMap { type, tallies in
      let nodes: [Int] = tallies.indices.filter { tallies[$0].seemsBroken }
      let byNode: [Evidence] = tallies.map { evidence(in: $0, isFlaky: isFlaky) }
      guard let strongest: Evidence = nodes.map({ byNode[$0] }).max() else { return nil }
      // A node that a partition isolates is not named beside one that is certainly broken.
      let isServed: Bool = tallies.contains { $0.okCount > 0 }
      let named: [Int] = isServed ? nodes.filter { byNode[$0] == strongest } : nodes
      return Finding(type: type, nodes: named, evidence: strongest)
    }
  }

  /// Returns the types that every node has refused many times, and never served.
  private static func refusals(
    in table: Table, of types: [RequestOutcomes.RequestType], isFlaky: Bool
  ) -> [Finding] {
    table.enumerated().compactMap { type, tallies in
      guard tallies.allSatisfy({ $0.okCount == 0 && $0.failureCount >= refusalCountMin }),
        let weakest: Evidence = tallies.map({ evidence(in: $0, isFlaky: isFlaky) }).min()
      else { return nil }
      let mismatchCount: Int = tallies.reduce(0) { $0 + $1.mismatchCount }
      let mayBeChance: Bool =
        types[type].isConditional && (1..<mismatchCountMin).contains(mismatchCount)
      return Finding(
        type: type, nodes: Array(tallies.indices),
        evidence: mayBeChance ? min(weakest, .brief) : weakest)
    }
  }

  /// Combines the findings that name the same nodes with the same evidence.
  private static func grouped(_ findings: [Finding], of outcomes: RequestOutcomes)
    -> [UnservedRequests]
  {
    var groups: [UnservedRequests] = []
    for finding in findings {
      let isServed: Bool = (0..<outcomes.nodeCount).contains {
        outcomes[finding.type, $0].okCount > 0
      }
      let isGeneral: Bool = !isServed && finding.nodes.count >= min(outcomes.nodeCount, 2)
      let names: [String] = isGeneral ? [] : finding.nodes.map { outcomes.nodeNames[$0] }
      let index: Int =
        groups.firstIndex { $0.nodes == names && $0.evidence == finding.evidence } ?? groups.count
      if index == groups.count {
        groups.append(UnservedRequests(nodes: names, evidence: finding.evidence))
      }
      groups[index].types.append(outcomes.types[finding.type])
      groups[index].tally.add(outcomes.sum(of: finding.type, on: finding.nodes))
    }
    return groups
  }

  /// Applies the rules above to one node; `isFlaky` tells whether the working handlers sometimes fail too.
  private static func evidence(in tally: RequestOutcomes.Tally, isFlaky: Bool) -> Evidence {
    if tally.failures.keys.contains(where: \.isDefect) { return .certain }
    if isFlaky, tally.failureCount < failureCountMin { return .explained }
    let beginnings: [Int64] = tally.failurePeriods.map(\.lowerBound)
    guard let first: Int64 = beginnings.min(), let last: Int64 = beginnings.max() else {
      return .explained
    }
    if last - first >= stallNanosecondsMax { return .certain }
    let isPrompt: Bool = tally.failurePeriods.contains {
      $0.upperBound - $0.lowerBound < promptNanoseconds
    }
    return isPrompt && tally.failureCount > 1 ? .certain : .brief
  }

  /// `send or poll request on n1`.
  var subject: String {
    let names: [String] = types.map(\.name)
    let others: String = names.count > 1 ? names.dropLast().joined(separator: ", ") + " or " : ""
    // A type that stands for a whole operation comes last.
    let last: RequestOutcomes.RequestType = types[types.count - 1]
    return "\(others)\(last.name) \(last.noun)"
      + (nodes.isEmpty ? "" : " on " + nodes.listed { $0 })
  }

  var sentence: String {
    "Every \(subject) failed: \(tally.failures.text)." + types.map(\.ambiguity).joined()
  }

  /// Returns the sentence, and the run that would decide unless the failures are certain.
  func warning(decidingRun: String?) -> String {
    Warning.doubtful(sentence, decidedBy: isCertain ? nil : decidingRun)
  }
}

extension RequestOutcomes {
  /// After a fault, nodes that only converge serve again within this time.
  private static let convergingRecoveryNanoseconds: Int64 = 1_000_000_000
  /// Other nodes may have to elect a leader first.
  private static let electingRecoveryNanoseconds: Int64 = 5_000_000_000

  /// Removes the periods of the failures that faults or delays may explain.
  ///
  /// Any fault may affect any node, because the bench does not know which nodes a request needs.
  ///
  /// - Parameters:
  ///   - disturbances: the faults and delays of the run.
  ///   - workload: the workload, which determines how long the nodes may need to recover.
  mutating func excuse(by disturbances: Disturbances, in workload: WorkloadDescription) {
    let recovery: Int64 =
      workload.hasSingleFinalRead
      ? Self.convergingRecoveryNanoseconds : Self.electingRecoveryNanoseconds
    func isExplained(_ failure: ClosedRange<Int64>) -> Bool {
      let period: ClosedRange<Int64> = (failure.lowerBound - recovery)...failure.upperBound
      return disturbances.affectWholeRun
        || disturbances.faults.contains { $0.period.overlaps(period) }
    }
    for type in types.indices {
      for node in 0..<nodeCount {
        self[type, node].failurePeriods.removeAll(where: isExplained)
        self[type, node].unservedPeriods.removeAll(where: isExplained)
      }
    }
  }
}

extension RequestOutcomes.Tally {
  var hasRefusals: Bool { refusalCount > 0 }

  /// The number of requests that were refused because a key was absent or had another value.
  fileprivate var mismatchCount: Int {
    failures.filter(\.key.isMismatch).values.reduce(0, +)
  }

  fileprivate var seemsBroken: Bool {
    okCount == 0 && !failures.isEmpty && (!hasRefusals || failures.keys.contains(where: \.isDefect))
  }
}

extension RequestOutcomes.Failure {
  fileprivate var isMismatch: Bool {
    guard case .error(let code?) = self else { return false }
    return [.keyDoesNotExist, .preconditionFailed].contains(StandardErrorCode(code))
  }

  fileprivate var isDefect: Bool {
    guard case .error(let code) = self else { return self == .malformedReply }
    return [.notSupported, .malformedRequest].contains(StandardErrorCode(code))
  }
}
