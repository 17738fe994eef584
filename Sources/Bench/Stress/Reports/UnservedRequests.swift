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
// 3. A timeout or another error is certain only if no fault or delay can explain it, and if it is not one of
//    the occasional failures that the working handlers have too.

/// Types of request that never succeeded on the same nodes.
struct UnservedRequests: Sendable {
  /// The name in reports.
  static let name: String = "unserved-request"
  /// Fewer failures than this may be chance if the working handlers sometimes fail too.
  static let failureCountMin: Int = 5
  /// How often each node must have refused a type that no node has served.
  private static let refusalCountMin: Int = 10

  private(set) var rpcs: [RPC] = []
  /// The affected nodes; empty if they are all nodes, or several and no node has served the type.
  let nodes: [Int]
  /// Whether a correct node cannot have failed like this.
  let isCertain: Bool
  private(set) var tally: RequestOutcomes.Tally = RequestOutcomes.Tally()

  /// Finds the unserved requests in outcomes from which `excuse` has removed the explained failures.
  static func find(in outcomes: RequestOutcomes) -> [UnservedRequests] {
    let table: [[RequestOutcomes.Tally]] = outcomes.rpcs.indices.map { rpc in
      (0..<outcomes.nodeCount).map { outcomes[rpc, $0] }
    }
    let isFlaky: Bool = table.joined().contains {
      $0.okCount > 0 && !$0.failureTimes.isEmpty && !$0.failures.keys.allSatisfy(\.isRefusal)
    }
    func isCertain(_ tally: RequestOutcomes.Tally) -> Bool {
      tally.failures.keys.contains(where: \.isDefect)
        || !tally.failureTimes.isEmpty && (!isFlaky || tally.failureCount >= failureCountMin)
    }
    var found: [UnservedRequests] = []
    func add(_ rpc: Int, on nodes: [Int], isCertain: Bool) {
      let isGeneral: Bool =
        table[rpc].allSatisfy { $0.okCount == 0 } && nodes.count >= min(outcomes.nodeCount, 2)
      let named: [Int] = isGeneral ? [] : nodes
      let index: Int =
        found.firstIndex { $0.nodes == named && $0.isCertain == isCertain } ?? found.count
      if index == found.count { found.append(UnservedRequests(nodes: named, isCertain: isCertain)) }
      found[index].rpcs.append(outcomes.rpcs[rpc])
      for node in nodes { found[index].tally.add(table[rpc][node]) }
    }
    for (rpc, tallies) in table.enumerated() {
      let nodes: [Int] = tallies.indices.filter { tallies[$0].seemsBroken }
      let certain: [Int] = nodes.filter { isCertain(tallies[$0]) }
      guard !nodes.isEmpty else { continue }
      // A node that a partition isolates is not named beside one that is certainly broken.
      let isServed: Bool = tallies.contains { $0.okCount > 0 }
      add(rpc, on: isServed && !certain.isEmpty ? certain : nodes, isCertain: !certain.isEmpty)
    }
    guard found.isEmpty else { return found }
    for (rpc, tallies) in table.enumerated()
    where tallies.allSatisfy({ $0.okCount == 0 && $0.failureCount >= refusalCountMin }) {
      add(rpc, on: Array(tallies.indices), isCertain: tallies.allSatisfy(isCertain))
    }
    return found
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
    return "Every \(subject) failed: \(failures)." + (isCertain ? "" : " This may not be a bug.")
  }
}

extension RequestOutcomes {
  /// A correct node that the faults leave alone answers within this time.
  private static let answerNanoseconds: Int64 = 1_000_000_000
  /// How many nodes without a failure are compared with one that has failed.
  private static let witnessCountMax: Int = 10

  /// Removes the times of the failures that faults or delays may explain.
  ///
  /// - Parameters:
  ///   - faults: the injected faults.
  ///   - hasLosses: whether any message was lost; otherwise no partition has had an effect.
  ///   - isDisturbed: whether messages or replies may have been slow or lost throughout the run.
  mutating func excuse(
    by faults: [InjectedFault], in workload: WorkloadDescription, hasLosses: Bool, isDisturbed: Bool
  ) {
    // Nodes that only converge serve again at once. Others may have to elect a leader first.
    let recovery: Int64 = Self.answerNanoseconds * (workload.hasSingleFinalRead ? 1 : 5)
    let faults: [InjectedFault] = faults.filter {
      !$0.event.isWithoutEffect && (hasLosses || !$0.event.kind.blocksLinks)
    }
    for rpc in rpcs.indices {
      let witnesses: ArraySlice<Int> = (0..<nodeCount)
        .filter { self[rpc, $0].okCount > 0 && self[rpc, $0].failures.isEmpty }
        .prefix(Self.witnessCountMax)
      for node in 0..<nodeCount where !self[rpc, node].failureTimes.isEmpty {
        let periods: [ClosedRange<Int64>] = faults.filter { fault in
          !witnesses.contains { fault.event.treatsAlike(node, $0) }
        }.map(\.period)
        self[rpc, node].failureTimes.removeAll { time in
          isDisturbed
            || periods.contains { $0.overlaps(time - recovery...time + Self.answerNanoseconds) }
        }
      }
    }
  }
}

extension FaultEvent {
  /// Whether this is a partition that has two nodes on the same side.
  fileprivate func treatsAlike(_ one: Int, _ other: Int) -> Bool {
    guard case .partition(let grudge) = self, max(one, other) < grudge.links.endpointCount else {
      return false
    }
    return (0..<grudge.links.endpointCount).allSatisfy { peer in
      grudge.links.contains(from: one, to: peer) == grudge.links.contains(from: other, to: peer)
        && grudge.links.contains(from: peer, to: one)
          == grudge.links.contains(from: peer, to: other)
    }
  }
}

extension RequestOutcomes.Tally {
  /// The failures with their counts, the most frequent first.
  var sortedFailures: [(key: RequestOutcomes.Failure, value: Int)] {
    failures.sorted { ($1.value, $0.key.text) < ($0.value, $1.key.text) }
  }

  var hasRefusals: Bool { failures.keys.contains(where: \.isRefusal) }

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
