/// The outcomes of the clients' requests, for each type of request and each node.
///
/// Operations are too coarse to show which handler fails: a kafka poll also fails if its commit does.
package struct RequestOutcomes: Sendable {
  package enum Failure: Hashable, Sendable {
    case timeout, malformedReply
    /// An error reply; the code is `nil` if it is no integer.
    case error(Int64?)
  }

  package struct Tally: Sendable {
    /// The maximum number of distinct failures; further ones count as errors without a code.
    private static let kindCountMax: Int = 50
    /// The minimum distance between the beginnings of two `failurePeriods`.
    private static let sampleNanoseconds: Int64 = 250_000_000

    package var okCount: Int = 0
    package var failures: [Failure: Int] = [:]
    /// When a sample of the failed requests began and ended, in nanoseconds.
    package var failurePeriods: [ClosedRange<Int64>] = []

    package init() {}

    package var failureCount: Int { failures.values.reduce(0, +) }

    package mutating func record(_ failure: Failure, begun: Int64, ended: Int64) {
      let hasRoom: Bool = failures.count < Self.kindCountMax || failures[failure] != nil
      failures[hasRoom || failure == .timeout ? failure : .error(nil), default: 0] += 1
      let earliest: Int64 =
        failurePeriods.last.map { $0.lowerBound &+ Self.sampleNanoseconds } ?? .min
      if begun >= earliest { failurePeriods.append(begun...max(begun, ended)) }
    }

    package mutating func add(_ other: Tally) {
      okCount += other.okCount
      failures.merge(other.failures, uniquingKeysWith: +)
      failurePeriods += other.failurePeriods
    }
  }

  package let rpcs: [RPC]
  package let nodeCount: Int
  private var tallies: [Tally]

  package init(_ rpcs: [RPC], nodeCount: Int) {
    self.rpcs = rpcs
    self.nodeCount = nodeCount
    tallies = Array(repeating: Tally(), count: rpcs.count * nodeCount)
  }

  /// The tally of the requests with an index in `rpcs`, on one node.
  package subscript(rpc: Int, node: Int) -> Tally {
    _read { yield tallies[rpc * nodeCount + node] }
    _modify { yield &tallies[rpc * nodeCount + node] }
  }

  /// The sum of the tallies of one node, or of all, and of one kind of operation, or of all.
  package func sum(on node: Int? = nil, of kind: String? = nil) -> Tally {
    var sum: Tally = Tally()
    for rpc in rpcs.indices where kind == nil || kind == rpcs[rpc].operationName {
      for node in node.map({ $0..<$0 + 1 }) ?? 0..<nodeCount { sum.add(self[rpc, node]) }
    }
    return sum
  }

  package mutating func add(_ other: RequestOutcomes) {
    for index in tallies.indices { tallies[index].add(other.tallies[index]) }
  }
}
