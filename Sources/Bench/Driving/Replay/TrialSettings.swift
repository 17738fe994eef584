import Synchronization

/// The settings of a trial: a run of the shrinker or of a hunt, which prints nothing and may wait less than
/// Maelstrom does.
///
/// A slow node may therefore appear to fail, so such a failure is reproduced with the full waiting times.
package struct TrialSettings: Equatable, Sendable {
  /// How long a client waits for a reply while the nodes are idle; `nil` for the ordinary timeout.
  ///
  /// While a node is running or runnable, the ordinary timeout applies, so that the machine's load does not
  /// affect the result.
  package var replyTimeoutNanoseconds: UInt64?
  /// Whether the final phase continues while values are missing, or ends once no request is outstanding.
  package var waitsForMissing: Bool
  /// Whether the wait for a processor is measured during final reads after the full recovery time.
  package var measuresWaits: Bool
  package var control: TrialControl?

  package init(
    replyTimeoutNanoseconds: UInt64? = nil, waitsForMissing: Bool = true,
    measuresWaits: Bool = false
  ) {
    self.replyTimeoutNanoseconds = replyTimeoutNanoseconds
    self.waitsForMissing = waitsForMissing
    self.measuresWaits = measuresWaits
  }
}

/// Lets another thread observe and cancel a trial.
package final class TrialControl: Equatable, Sendable {
  /// How far a trial has come.
  package enum Stage: Int, AtomicRepresentable, Sendable {
    /// The nodes are being started and initialised.
    case starting
    case loading
    /// The load has ended.
    case recovering
    /// Values were missing, and the nodes get more time.
    case extended
    /// Values were missing from slow replies, so the nodes are read again on a quieter machine.
    case rereading
  }

  private let cancelled: Atomic<Bool> = Atomic(false)
  private let currentStage: Atomic<Stage> = Atomic(.starting)

  package init() {}

  package var isCancelled: Bool { cancelled.load(ordering: .relaxed) }

  package var stage: Stage {
    get { currentStage.load(ordering: .relaxed) }
    set { currentStage.store(newValue, ordering: .relaxed) }
  }

  /// Ends the trial at its next turn; its result means nothing.
  package func cancel() { cancelled.store(true, ordering: .relaxed) }

  package static func == (left: TrialControl, right: TrialControl) -> Bool { left === right }
}
