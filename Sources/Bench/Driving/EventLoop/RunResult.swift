import MKCluster
import MKPlatform

/// The results of a run, before its history is checked.
package struct RunResult: Sendable {
  package let options: Options
  package let workload: WorkloadDescription
  package let program: String
  package let seed: UInt64
  package var figures: LoadFigures
  package let timeline: [Timeline.Interval]
  package let violations: ProtocolViolations
  package var failures = FailedRequests()
  /// The outcomes of all requests, and of those before the final phase.
  package let requests: RequestOutcomes
  package let loadRequests: RequestOutcomes
  package let crossCheck: CrossCheck
  package var final: FinalPhaseFigures
  /// The message counts, including the final phase.
  package var network = NetworkCounts(nodeCount: 1)
  /// The names of the kinds of messages between nodes, indexed by kind.
  package var messageKinds: [String] = []
  package var injectedFaults: [InjectedFault] = []
  /// The outcome of each node, indexed by node.
  package let nodes: [NodeOutcome]
  package let isInterrupted: Bool
  /// Whether the run ended before the final phase was complete, or lost a node.
  package var isCutShort = false
  /// Whether the run was cut short because a violation was certain.
  package var isStoppedEarly: Bool = false
  /// The phase that reached its wall-clock limit and so ended the run, if any.
  package var expiredPhase: PhaseLimit?
  /// How the bench crashed, if it did; the record ends at the crash.
  package var crash: String?
}

/// A bound on a phase of the run by the wall clock.
package struct PhaseLimit: Sendable {
  /// What the phase does, as the subject of a sentence.
  package let name: String
  package let nanoseconds: UInt64
  /// When the phase began, by `TimeoutClock.elapsed`.
  let start: Instant
}

/// How a node's process ended.
package struct NodeOutcome: Sendable {
  package let name: String
  package let ending: NodeProcess.Ending
  /// How often it was started.
  package var startCount = 1
  /// Whether its output ended before the bench stopped it.
  package var isGone: Bool = false
  /// The last lines of its standard error, if it is gone or if a request to any node timed out.
  package let stderrTail: [String]
}

package struct FinalPhaseFigures: Equatable, Sendable {
  package var seconds = 0.0
  /// How many items of the workload's `FinalSubject` there were.
  package var subjectCount = 0
  /// The number of clients that took part in the final phase.
  package var readerCount = 0
  /// The number of those clients that completed their final reads, whatever the outcomes.
  package var finishedReaderCount = 0
  /// The number of those clients that read everything.
  package var successfulReaderCount: Int = 0
  /// Whether clients tried to read, and none of their reads succeeded.
  package var haveAllReadsFailed: Bool = false
  /// The time from the end of the load to the start of the phase.
  package var recoverySeconds: Double = 0
  /// The indices of its operations in the history.
  package var operations: Range<Int> = 0..<0
  /// The longest time that the bench or one node waited for a processor.
  ///
  /// It is measured only in replays and in the trials of a hunt, after the full recovery time.
  package var runQueueSeconds: Double = 0
}

/// The record of a run that the checker needs.
package struct RunRecord {
  /// The workload, which holds the history.
  package let workload: AnyWorkload
  package let requests: Spool
  package let replies: Spool
  /// The delivery log of messages between nodes.
  package let messages: DeliveryLog
}
