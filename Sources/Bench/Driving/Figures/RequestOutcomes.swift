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

    /// Maelstrom leaves the codes from this one up to the nodes.
    private static let customCodeMin: Int64 = 1000

    /// Whether this is an error that a working handler may return, such as a follower's error 11.
    package var isRefusal: Bool {
      guard case .error(let code?) = self else { return false }
      return StandardErrorCode(code)?.isOrdinary ?? (code >= Self.customCodeMin)
    }
  }

  package struct Tally: Sendable {
    /// The maximum number of distinct failures; further ones count as errors without a code.
    private static let kindCountMax: Int = 50
    /// The minimum distance between the beginnings of two `failurePeriods`.
    private static let sampleNanoseconds: Int64 = 250_000_000
    /// One last failure proves nothing: the end of the run may have interrupted the request.
    private static let lastFailureCountMin: Int = 2

    package private(set) var okCount: Int = 0
    package var failures: [Failure: Int] = [:]
    /// When a sample of the failed requests began and ended, in nanoseconds.
    package var failurePeriods: [ClosedRange<Int64>] = []
    /// When the last request began that was served, which means that it succeeded or was refused.
    package private(set) var lastServedAt: Int64 = .min
    /// The failures of the requests that began after it; empty if none was served.
    package private(set) var lastFailures: [Failure: Int] = [:]

    package init() {}

    package var failureCount: Int { failures.values.reduce(0, +) }

    package var servedCount: Int { okCount + failures.filter(\.key.isRefusal).values.reduce(0, +) }

    /// Whether the handler served requests, and then only failed.
    package var hasStopped: Bool { lastFailures.values.reduce(0, +) >= Self.lastFailureCountMin }

    package mutating func recordSuccess(begun: Int64) {
      okCount += 1
      markServed(begun: begun)
    }

    package mutating func record(_ failure: Failure, begun: Int64, ended: Int64) {
      let hasRoom: Bool = failures.count < Self.kindCountMax || failures[failure] != nil
      let counted: Failure = hasRoom || failure == .timeout ? failure : .error(nil)
      failures[counted, default: 0] += 1
      if failure.isRefusal {
        markServed(begun: begun)
      } else if lastServedAt != .min, begun >= lastServedAt {
        lastFailures[counted, default: 0] += 1
      }
      let earliest: Int64 =
        failurePeriods.last.map { $0.lowerBound &+ Self.sampleNanoseconds } ?? .min
      if begun >= earliest { failurePeriods.append(begun...max(begun, ended)) }
    }

    /// Adds the tally of another node or run; its last failures count only if its handler has stopped.
    package mutating func add(_ other: Tally) {
      okCount += other.okCount
      failures.merge(other.failures, uniquingKeysWith: +)
      failurePeriods += other.failurePeriods
      if other.hasStopped { lastFailures.merge(other.lastFailures, uniquingKeysWith: +) }
    }

    private mutating func markServed(begun: Int64) {
      lastServedAt = max(lastServedAt, begun)
      if !lastFailures.isEmpty { lastFailures.removeAll() }
    }
  }

  package private(set) var types: [RequestType]
  package var nodeNames: [String]
  package let nodeCount: Int
  private var tallies: [Tally]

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

  package mutating func add(_ other: RequestOutcomes) {
    for index in tallies.indices { tallies[index].add(other.tallies[index]) }
  }
}
