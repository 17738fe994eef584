import Checking
import Platform

/// What is counted while the load runs.
package struct LoadFigures: Sendable {
  /// Operations of one kind that ended, with their latencies.
  package struct Tally: Sendable {
    /// Maelstrom's name of the kind.
    package let name: String
    package var counts = OperationCounts()
    package var latencies = LatencyRecorder()
  }

  /// One for each kind that is counted, at its raw value.
  package private(set) var tallies: [Tally]
  /// When the load began and when its latest operation ended.
  let startedAt: Instant
  package private(set) var endedAt: Instant

  package var requestCount = 0
  package var replyCount = 0
  package var requestByteCount = 0
  package var replyByteCount = 0
  package var timeoutCount = 0
  /// Operations of an open loop that were due and for which no client became free.
  package var neverBegunCount = 0
  /// Processor time of the load alone, in seconds: of the node, all its processes and threads, and of
  /// the bench's one thread that drives it.
  ///
  /// `nil` if the system does not tell.
  package var nodeProcessorSeconds: Double?
  var benchProcessorSeconds = 0.0
  /// The longest time that a thread of a node or of the bench waited for a processor during the load.
  package var runQueueSeconds: Double = 0

  /// - Parameter kindNames: the names of the workload's kinds of operations.
  init(of kindNames: [String], startedAt: Instant) {
    tallies = kindNames.map { Tally(name: $0) }
    self.startedAt = startedAt
    endedAt = startedAt
  }

  mutating func record(
    _ kind: Int, outcome: Outcome, nanoseconds: UInt64, at now: Instant
  ) {
    tallies[kind].counts.add(outcome)
    tallies[kind].latencies.record(nanoseconds)
    endedAt = max(endedAt, now)
  }

  /// The tallies of the kinds that occurred.
  package var occurred: [Tally] { tallies.filter { $0.counts.count > 0 } }

  /// The tally of a kind; `nil` when the workload has none of this name.
  package subscript(_ name: String) -> Tally? { tallies.first { $0.name == name } }

  /// How long operations took from the first beginning to the last end, in seconds.
  package var seconds: Double { max(endedAt.seconds(since: startedAt), 1e-9) }

  /// How operations of all kinds ended.
  package var counts: OperationCounts {
    tallies.reduce(into: OperationCounts()) { sum, tally in
      sum.ok += tally.counts.ok
      sum.fail += tally.counts.fail
      sum.info += tally.counts.info
    }
  }

  package var operationCount: Int { counts.count }

  /// Operations that did not succeed.
  package var errorCount: Int { counts.fail + counts.info }

  package var rate: Double { Double(operationCount) / seconds }

  /// The share that succeeded; 1 when none were tried.
  package var availability: Double {
    operationCount == 0 ? 1 : Double(counts.ok) / Double(operationCount)
  }

  /// Requests and replies for each operation.
  package var messagesPerOperation: Double {
    Double(requestCount + replyCount) / Double(max(operationCount, 1))
  }

  /// How much of a core the node kept busy, and how much the bench; more than 1 for several
  /// threads.
  package var nodeBusyShare: Double? { nodeProcessorSeconds.map { $0 / seconds } }
  package var benchBusyShare: Double { benchProcessorSeconds / seconds }

  /// The latencies of all kinds together.
  package var latencies: LatencyRecorder {
    var all = LatencyRecorder()
    for tally in tallies { all.add(tally.latencies) }
    return all
  }
}
