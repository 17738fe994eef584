import MKCluster
import MKDriving
import MKExplaining
import MKNodeServices

// Maelstrom accepts a run if each kind of operation succeeds once on any node, so it passes a cluster in which
// a node or a handler does not work at all. The bench looks for types of request that never succeeded on some
// node, and tells a broken handler from a correct one by how the requests failed:
//
// 1. Error 10, error 12 and a malformed reply are certain, because no fault makes a correct node send them.
// 2. A refusal, such as a follower's error 11, shows that the handler exists. It counts only if every node
//    refuses a type many times, and no other type is broken: without a write, every read gets error 20.
//    Errors 20 and 22 must be far more numerous, because most compare-and-sets of a correct node get them.
// 3. A timeout or another error does not count if a fault or a delay can explain it, or if it may be one of the
//    occasional failures that the working handlers have too.
// 4. The remaining failures are certain if there are several, and they are more than one stall, such as a slow
//    start: either the node failed at once, or new requests still failed five seconds after the first.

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

  private(set) var rpcs: [RPC] = []
  /// The affected nodes; empty if they are all nodes, or several and no node has served the type.
  let nodes: [Int]
  let evidence: Evidence
  private(set) var tally: RequestOutcomes.Tally = RequestOutcomes.Tally()

  var isCertain: Bool { evidence == .certain }

  /// Finds the unserved requests in outcomes from which `excuse` has removed the explained failures.
  static func find(in outcomes: RequestOutcomes) -> [UnservedRequests] {
    let table: [[RequestOutcomes.Tally]] = outcomes.rpcs.indices.map { rpc in
      (0..<outcomes.nodeCount).map { outcomes[rpc, $0] }
    }
    let isFlaky: Bool = table.joined().contains {
      $0.okCount > 0 && !$0.failurePeriods.isEmpty && !$0.failures.keys.allSatisfy(\.isRefusal)
    }
    var found: [UnservedRequests] = []
    func add(_ rpc: Int, on nodes: [Int], _ evidence: Evidence) {
      let isGeneral: Bool =
        table[rpc].allSatisfy { $0.okCount == 0 } && nodes.count >= min(outcomes.nodeCount, 2)
      let named: [Int] = isGeneral ? [] : nodes
      let index: Int =
        found.firstIndex { $0.nodes == named && $0.evidence == evidence } ?? found.count
      if index == found.count { found.append(UnservedRequests(nodes: named, evidence: evidence)) }
      found[index].rpcs.append(outcomes.rpcs[rpc])
      for node in nodes { found[index].tally.add(table[rpc][node]) }
    }
    for (rpc, tallies) in table.enumerated() {
      let nodes: [Int] = tallies.indices.filter { tallies[$0].seemsBroken }
      let byNode: [Evidence] = tallies.map { evidence(in: $0, isFlaky: isFlaky) }
      guard let strongest: Evidence = nodes.map({ byNode[$0] }).max() else { continue }
      // A node that a partition isolates is not named beside one that is certainly broken.
      let isServed: Bool = tallies.contains { $0.okCount > 0 }
      add(rpc, on: isServed ? nodes.filter { byNode[$0] == strongest } : nodes, strongest)
    }
    guard found.isEmpty else { return found }
    for (rpc, tallies) in table.enumerated()
    where tallies.allSatisfy({ $0.okCount == 0 && $0.failureCount >= refusalCountMin }) {
      var weakest: Evidence? = tallies.map { evidence(in: $0, isFlaky: isFlaky) }.min()
      let mismatchCount: Int = tallies.reduce(0) { $0 + $1.mismatchCount }
      if weakest == .certain, (1..<mismatchCountMin).contains(mismatchCount) { weakest = .brief }
      add(rpc, on: Array(tallies.indices), weakest ?? .explained)
    }
    return found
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
    let names: [String] = rpcs.map { "\($0.type)" }
    let others: String = names.count > 1 ? names.dropLast().joined(separator: ", ") + " or " : ""
    return "\(others)\(names[names.count - 1]) request"
      + (nodes.isEmpty ? "" : " on " + nodes.listed { "n\($0)" })
  }

  var sentence: String {
    let failures: String = tally.sortedFailures.listed { "\(Quantity.grouped($1)) \($0.text)" }
    let doubt: String =
      switch evidence {
      case .explained: " This may not be a bug."
      case .brief: " A longer run would show whether this is a bug."
      case .certain: ""
      }
    return "Every \(subject) failed: \(failures).\(doubt)"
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
  ///   - faults: the injected faults.
  ///   - workload: the workload, which determines how long the nodes may need to recover.
  ///   - isDisturbed: whether messages or replies may have been slow or lost throughout the run.
  mutating func excuse(
    by faults: [InjectedFault], in workload: WorkloadDescription, isDisturbed: Bool
  ) {
    let recovery: Int64 =
      workload.hasSingleFinalRead
      ? Self.convergingRecoveryNanoseconds : Self.electingRecoveryNanoseconds
    for rpc in rpcs.indices {
      for node in 0..<nodeCount {
        self[rpc, node].failurePeriods.removeAll { failure in
          let period: ClosedRange<Int64> = (failure.lowerBound - recovery)...failure.upperBound
          return isDisturbed || faults.contains { $0.period.overlaps(period) }
        }
      }
    }
  }
}

extension RequestOutcomes.Tally {
  /// The failures with their counts, the most frequent first.
  var sortedFailures: [(key: RequestOutcomes.Failure, value: Int)] {
    failures.sorted { ($1.value, $0.key.text) < ($0.value, $1.key.text) }
  }

  var hasRefusals: Bool { failures.keys.contains(where: \.isRefusal) }

  /// The number of requests that were refused because a key was absent or had another value.
  fileprivate var mismatchCount: Int {
    failures.filter(\.key.isMismatch).values.reduce(0, +)
  }

  fileprivate var seemsBroken: Bool {
    okCount == 0 && !failures.isEmpty && (!hasRefusals || failures.keys.contains(where: \.isDefect))
  }
}

extension RequestOutcomes.Failure {
  /// Maelstrom leaves the codes from this one up to the nodes.
  private static let customCodeMin: Int64 = 1000

  fileprivate var isRefusal: Bool {
    guard case .error(let code?) = self else { return false }
    return StandardErrorCode(code)?.isOrdinary ?? (code >= Self.customCodeMin)
  }

  fileprivate var isMismatch: Bool {
    guard case .error(let code?) = self else { return false }
    return [.keyDoesNotExist, .preconditionFailed].contains(StandardErrorCode(code))
  }

  fileprivate var isDefect: Bool {
    guard case .error(let code) = self else { return self == .malformedReply }
    return [.notSupported, .malformedRequest].contains(StandardErrorCode(code))
  }

  /// What happened to a request: `timed out`.
  var text: String {
    switch self {
    case .timeout: "timed out"
    case .malformedReply: "got a malformed reply"
    case .error(let code): code.map { "got error \($0)" } ?? "got an error without a valid code"
    }
  }
}
