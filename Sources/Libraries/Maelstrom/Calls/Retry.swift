import Platform

/// Whether a call without an answer is repeated.
public struct Retry: Sendable {
  /// How long it is tried, in nanoseconds; nil: until it is answered.
  let limit: UInt64?
  /// The first pause and the longest, in nanoseconds; nil: it is not tried again.
  let pauses: ClosedRange<UInt64>?

  /// The call is made once.
  public static let never = Retry(limit: nil, pauses: nil)

  /// The call is repeated until it is answered.
  ///
  /// Use it only for what may happen twice without harm: a call without an answer may have been served all the
  /// same. The call is also repeated after error 11, which says that the receiver cannot serve it now. Any other
  /// error is an answer. The pauses double from `pause` to `pauseMax`; each is shortened at random by up to a
  /// half, so that many callers do not come at once.
  ///
  /// - Parameter limit: how long to try; nil: until there is an answer, or the task is cancelled.
  public static func idempotent(
    for limit: Duration? = nil, pause: Duration = .milliseconds(100),
    atMost pauseMax: Duration = .seconds(2)
  ) -> Retry {
    let first = pause.nanoseconds
    return Retry(limit: limit?.nanoseconds, pauses: first...max(first, pauseMax.nanoseconds))
  }
}
