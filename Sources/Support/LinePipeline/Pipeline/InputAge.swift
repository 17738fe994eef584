import MKPlatform

/// Decides whether input may have waited for longer than the reply deadline, as after a pause of the process.
///
/// A pipe does not record when a request arrived. The node knows only when it last checked its input, which it
/// does regularly even if it is idle. A whole deadline without a check is a *stall*. If input is waiting after a
/// stall, that input is too old for a reply, and so is the input that directly follows it.
struct InputAge {
  /// The longest time between two checks of an idle node.
  private static var checkSeconds: Double { 0.25 }
  /// The shortest stall, which is well above `checkSeconds` so that an idle node does not seem stalled.
  private static var stallSecondsMin: Double { 1 }
  /// For how long after a stall further input counts as old, because its sender may have waited at a full pipe.
  private static var backlogSeconds: Double { 0.5 }

  /// Nil before the first read.
  private var lastCheck: Instant?
  /// Input that is read before this time is too old.
  private var backlogEnd: Instant = 0
  private var excludedNanoseconds: UInt64 = 0

  /// Returns until when the next read may wait, which is `now` if a check or the timer is overdue.
  func readDeadline(at now: Instant, timer: Instant?) -> Instant {
    let nextCheck: Instant = (lastCheck ?? now).advanced(bySeconds: Self.checkSeconds)
    return max(now, min(nextCheck, timer ?? .distantFuture))
  }

  /// Keeps the waits for the output since the last check from counting towards a stall; called after each read.
  ///
  /// A reader that resumes expects replies again.
  mutating func excludeOutputWaits(totalNanoseconds: UInt64) {
    let waited: UInt64 = totalNanoseconds - excludedNanoseconds
    lastCheck = lastCheck.map { $0 + waited }
    excludedNanoseconds = totalNanoseconds
  }

  /// Records that the input was empty at `time`.
  mutating func recordNoInput(at time: Instant) {
    lastCheck = time
  }

  /// Records input, and returns the deadline for its replies, which has passed if the input may be too old.
  mutating func recordInput(at now: Instant, replySeconds: Double) -> Instant {
    if let lastCheck, now.seconds(since: lastCheck) >= max(replySeconds, Self.stallSecondsMin) {
      backlogEnd = now.advanced(bySeconds: Self.backlogSeconds)
    }
    lastCheck = now
    return now < backlogEnd ? now : now.advanced(bySeconds: replySeconds)
  }
}
