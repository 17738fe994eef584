import Cluster
import Platform

/// What came of a run, before it has been judged.
package struct RunResult: Sendable {
  package let options: Options
  package let workload: WorkloadFacts
  package let program: String
  package let seed: UInt64
  package let figures: LoadFigures
  package let timeline: [Timeline.Interval]
  package let faults: ProtocolFaults
  package var failures = FailedRequests()
  package let secondReading: SecondReading
  package let final: FinalPhaseFigures
  /// How many messages there were, final phase and all.
  package var network = NetworkCounts(nodeCount: 1)
  /// The kinds of messages between nodes, by their numbers.
  package var messageKinds: [String] = []
  package var injectedFaults: [InjectedFault] = []
  /// What became of each node, by its number.
  package let nodes: [NodeOutcome]
  package let isInterrupted: Bool
  /// Whether the bench was asked to end before everything had been read.
  package var isCutShort = false
  /// The phase that reached its wall-clock limit and so ended the run, if any.
  package var expiredPhase: PhaseLimit?
  /// How the bench crashed, if it did: what was recorded until then is all there is.
  package var crash: String?
}

/// A bound on a phase of the run by the wall clock.
package struct PhaseLimit: Sendable {
  /// What the phase does, as the subject of a sentence.
  package let name: String
  package let nanoseconds: UInt64
  /// When the phase began, by `Patience.elapsed`.
  let start: Instant
}

/// What became of a node.
package struct NodeOutcome: Sendable {
  package let name: String
  package let ending: NodeProcess.Ending
  /// How often it was started.
  package var startCount = 1
  /// The last lines of its standard error, when it ended before the bench ended it.
  package let lastWords: [String]
}

package struct FinalPhaseFigures: Equatable, Sendable {
  package var seconds = 0.0
  /// How many items of the workload's `FinalSubject` there were.
  package var subjectCount = 0
  /// How many clients read it.
  package var readerCount = 0
  /// How many of these read all of it.
  package var finishedReaderCount = 0
}
