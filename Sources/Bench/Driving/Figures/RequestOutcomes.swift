import MKNodeServices

/// The outcomes of the clients' requests, for each type of request and each node.
///
/// Operations are too coarse to show which handler fails: a kafka poll also fails if its commit does.
package struct RequestOutcomes: Sendable {
  package struct RequestType: Equatable, Sendable {
    package let name: String
    /// The kind of operation that the request belongs to.
    package let operationName: String
    /// Whether a correct node often answers it with error 20 or 22.
    package let isConditional: Bool
    /// If this stands for a whole operation whose failed request is not known: the types that it may have had.
    package let candidates: [String]
  }

  package enum Failure: Hashable, Sendable {
    case timeout, malformedReply
    /// An error reply; the code is `nil` if it is no integer.
    case error(Int64?)
    /// An error reply whose code was not recorded, and is not one that Maelstrom defines.
    case otherError

    /// Maelstrom leaves the codes from this one up to the nodes.
    private static let customCodeMin: Int64 = 1000

    /// The code of an error reply, if it is known.
    package var code: Int64? { if case .error(let code) = self { code } else { nil } }

    /// Whether this is an error that a working handler may return, such as a follower's error 11.
    package var isRefusal: Bool {
      guard let code else { return false }
      return StandardErrorCode(code)?.isOrdinary ?? (code >= Self.customCodeMin)
    }
  }

  package struct Tally: Sendable {
    /// The minimum distance between the beginnings of two periods in a sample.
    private static let sampleNanoseconds: Int64 = 250_000_000
    /// One last failure proves nothing: the end of the run may have interrupted the request.
    private static let unservedCountMin: Int = 2

    package private(set) var okCount: Int = 0
    package var failures: [Failure: Int] = [:]
    /// The number of refusals among the failures, including those that count as `otherError`.
    package private(set) var refusalCount: Int = 0
    /// When a sample of the failed requests began and ended, in nanoseconds.
    package var failurePeriods: [ClosedRange<Int64>] = []

    /// When the last successful request began.
    private var lastSuccessAt: Int64 = .min
    /// The number of requests that began after it, all of which failed.
    package private(set) var lastFailureCount: Int = 0

    /// When the last request began that was served, which means that it succeeded or was refused.
    private var lastServedAt: Int64 = .min
    /// The number of requests that began after it; 0 if none was served.
    private var unservedCount: Int = 0
    /// When a sample of those requests began and ended.
    package var unservedPeriods: [ClosedRange<Int64>] = []

    package init() {}

    package var failureCount: Int { failures.values.reduce(0, +) }

    package var requestCount: Int { okCount + failureCount }

    package var servedCount: Int { okCount + refusalCount }

    /// Whether the handler served requests, but not the last ones.
    package var endsUnserved: Bool { unservedCount >= Self.unservedCountMin }

    package mutating func recordSuccess(begun: Int64) {
      okCount += 1
      lastSuccessAt = max(lastSuccessAt, begun)
      lastFailureCount = 0
      markServed(begun: begun)
    }

    /// - Parameter counted: the key in `failures`, if it differs; `FailedRequests` limits the number of codes.
    package mutating func record(
      _ failure: Failure, as counted: Failure? = nil, begun: Int64, ended: Int64
    ) {
      failures[counted ?? failure, default: 0] += 1
      let period: ClosedRange<Int64> = begun...max(begun, ended)
      Self.sample(period, into: &failurePeriods)
      if begun >= lastSuccessAt { lastFailureCount += 1 }
      if failure.isRefusal {
        refusalCount += 1
        markServed(begun: begun)
      } else if lastServedAt != .min, begun >= lastServedAt {
        unservedCount += 1
        Self.sample(period, into: &unservedPeriods)
      }
    }

    /// Adds the tally of another node or run.
    package mutating func add(_ other: Tally) {
      okCount += other.okCount
      refusalCount += other.refusalCount
      failures.merge(other.failures, uniquingKeysWith: +)
      failurePeriods += other.failurePeriods
      lastFailureCount += other.lastFailureCount
      // Single last failures of several nodes or runs must not add up to a series.
      guard other.endsUnserved else { return }
      unservedCount += other.unservedCount
      unservedPeriods += other.unservedPeriods
    }

    private mutating func markServed(begun: Int64) {
      lastServedAt = max(lastServedAt, begun)
      if unservedCount > 0 { (unservedCount, unservedPeriods) = (0, []) }
    }

    private static func sample(
      _ period: ClosedRange<Int64>, into periods: inout [ClosedRange<Int64>]
    ) {
      let earliest: Int64 = periods.last.map { $0.lowerBound &+ sampleNanoseconds } ?? .min
      if period.lowerBound >= earliest { periods.append(period) }
    }
  }

  package private(set) var types: [RequestType]
  package var nodeNames: [String]
  package let nodeCount: Int
  private var tallies: [Tally]
  /// Whether the tallies are sums over the trials of a hunt.
  package private(set) var isSumOfTrials: Bool = false

  /// Creates empty tallies; each type has the index of its schema in `rpcs`.
  package init(_ rpcs: [RPC], nodeCount: Int) {
    types = rpcs.map {
      RequestType(
        name: "\($0.type)", operationName: $0.operationName, isConditional: $0.isConditional,
        candidates: [])
    }
    nodeNames = (0..<nodeCount).map { "n\($0)" }
    self.nodeCount = nodeCount
    tallies = Array(repeating: Tally(), count: rpcs.count * nodeCount)
  }

  /// The tally of the requests with an index in `types`, on one node.
  package subscript(type: Int, node: Int) -> Tally {
    _read { yield tallies[type * nodeCount + node] }
    _modify { yield &tallies[type * nodeCount + node] }
  }

  /// Adds a type that stands for all requests of a kind of operation, and returns its index.
  package mutating func addType(forOperation name: String) -> Int {
    let candidates: [String] = types.filter { $0.operationName == name }.map(\.name)
    types.append(
      RequestType(name: name, operationName: name, isConditional: false, candidates: candidates))
    tallies += Array(repeating: Tally(), count: nodeCount)
    return types.count - 1
  }

  /// The sum of the tallies of one node, or of all, and of one kind of operation, or of all.
  package func sum(on node: Int? = nil, of kind: String? = nil) -> Tally {
    var sum: Tally = Tally()
    for type in types.indices where kind == nil || kind == types[type].operationName {
      for node in node.map({ $0..<$0 + 1 }) ?? 0..<nodeCount { sum.add(self[type, node]) }
    }
    return sum
  }

  /// The sum of the tallies of one type on some nodes.
  package func sum(of type: Int, on nodes: [Int]) -> Tally {
    var sum: Tally = Tally()
    for node in nodes { sum.add(self[type, node]) }
    return sum
  }

  /// Adds the outcomes of a trial.
  package mutating func add(_ other: RequestOutcomes) {
    isSumOfTrials = true
    for index in tallies.indices { tallies[index].add(other.tallies[index]) }
  }
}
