import MKChecking
import MKCluster
import MKExplaining
import MKPlatform
import Synchronization

// A history lacks the operations that are still open, and a checker would misjudge it: a read may return a
// write that has not been acknowledged yet. So a check uses a snapshot to which the open operations are added
// with an unknown outcome. That is the history of a run in which they timed out, and in such a run a correct
// node breaks no rule. Later replies only narrow down what the open operations did. They can supply a missing
// value, so that is never a reason to stop; every other anomaly shows a wrong reply that has been sent already.
//
// The event loop only takes the snapshot, which shares its storage with the history. Another thread checks it,
// so a slow check delays no request and no reply.

/// Checks the history of a run in progress for violations that no later reply can undo.
final class FailFastChecker: Sendable {
  /// The interval between two checks, which grows with the run: it is a quarter of the time so far.
  private static let intervalNanoseconds: ClosedRange<UInt64> = 100_000_000...1_000_000_000
  /// A check is followed by a pause of at least this many times its duration, to spare the nodes' processors.
  private static let pauseFactor: UInt64 = 10

  private struct State {
    /// When the next check is due; `distantFuture` while one is running.
    var dueAt: Instant = 0
    /// The length of the history at the latest check.
    var operationCount: Int = 0
    var isViolationCertain: Bool = false
  }

  /// Shared by the event loop and the checking thread; neither holds the lock during a check.
  private let state: Mutex<State> = Mutex(State())

  /// Starts a check if one is due, and returns whether a violation is certain; called on each tick.
  ///
  /// The final phase is left alone, because the run is checked right after it.
  func poll(_ load: borrowing Load) -> Bool {
    guard load.phase == .main || load.phase == .draining else { return false }
    let isStrict: Bool = load.options.isStrict
    let current: State = state.withLock { $0 }
    if current.isViolationCertain
      || load.violations.kinds.contains(where: { $0.failsRun(isStrict) })
    {
      return true
    }
    let (now, operationCount): (Instant, Int) = (load.now, load.workload.operationCount())
    guard now >= current.dueAt, operationCount > current.operationCount else { return false }
    let limits: ClosedRange<UInt64> = Self.intervalNanoseconds
    let interval: UInt64 = min(
      max(now.since(load.mainPhase.lowerBound) / 4, limits.lowerBound), limits.upperBound)
    let judge: () -> Judgement = load.historySnapshot()
    state.withLock { $0 = State(dueAt: .distantFuture, operationCount: operationCount) }
    // If the thread cannot be started, the run continues to its end without further checks.
    try? SystemThread.start { [self] in
      let clock: MonotonicClock = MonotonicClock()
      let isCertain: Bool = judge().hasCertainViolation(isStrict: isStrict)
      let duration: UInt64 = clock.now().nanoseconds
      state.withLock { state in
        state.dueAt = now + duration + max(interval, Self.pauseFactor * duration)
        state.isViolationCertain = isCertain
      }
    }.detach()
    return false
  }
}

extension Load {
  /// Returns a function that judges the history as it is now, with an unknown outcome for open operations.
  func historySnapshot() -> () -> Judgement {
    var open: [(slot: Int, ended: EndedOperation)] = []
    for slot in 0..<clients.count where clients[slot].request != nil {
      open.append((slot, clients[slot].ended(.info, at: latestStamp + 1)))
    }
    return workload.snapshot(abandoning: open)
  }
}

extension Judgement {
  /// Whether a run fails however it continues, given this judgement of a snapshot.
  ///
  /// The judgement omits the anomalies that need the final reads.
  func hasCertainViolation(isStrict: Bool) -> Bool {
    anomalies.contains { anomaly in
      switch anomaly.consequence {
      case .invalid: true
      case .unknown(_, let endsAnalysis): endsAnalysis
      case .tolerated: isStrict
      case .none: false
      }
    }
  }
}

extension ProtocolViolationKind {
  /// Whether this violation fails a run that it does not end anyway.
  fileprivate func failsRun(_ isStrict: Bool) -> Bool {
    consequence == .leavesVerdictOpen || isStrict && isToleratedViolation
  }
}
