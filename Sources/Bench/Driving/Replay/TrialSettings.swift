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
  package var control: TrialControl?

  package init(
    replyTimeoutNanoseconds: UInt64? = nil, waitsForMissing: Bool = true,
    control: TrialControl? = nil
  ) {
    self.replyTimeoutNanoseconds = replyTimeoutNanoseconds
    self.waitsForMissing = waitsForMissing
    self.control = control
  }
}

/// Lets another thread observe and cancel trials.
package final class TrialControl: Equatable, Sendable {
  private let cancelled: Atomic<Bool> = Atomic(false)
  private let loadBegun: Atomic<Bool> = Atomic(false)

  package init() {}

  package var isCancelled: Bool { cancelled.load(ordering: .relaxed) }
  /// Whether the nodes have been started and initialised.
  package var hasLoadBegun: Bool { loadBegun.load(ordering: .relaxed) }

  /// Ends the trials at their next turn; their results mean nothing.
  package func cancel() { cancelled.store(true, ordering: .relaxed) }
  func beginLoad() { loadBegun.store(true, ordering: .relaxed) }

  package static func == (left: TrialControl, right: TrialControl) -> Bool { left === right }
}
