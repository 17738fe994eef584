import MKPlatform

/// The policy for retrying a call that receives no reply.
public struct Retry: Sendable {
  /// The total time allowed for all attempts, in nanoseconds; `nil` if it is unlimited.
  let limit: UInt64?
  /// The initial and the maximum backoff, in nanoseconds; `nil` if the call is not retried.
  let backoffRange: ClosedRange<UInt64>?

  /// A policy that makes a single attempt.
  public static let never = Retry(limit: nil, backoffRange: nil)

  /// Returns a policy that retries a call until it receives a reply.
  ///
  /// Use it only for idempotent requests: an attempt without a reply may still have taken effect. The call is
  /// also retried after error 11 (temporarily unavailable); any other error ends it. The backoff doubles from
  /// `pause` to `pauseMax`, and each one is randomly shortened by up to half, so that callers do not retry in
  /// lockstep.
  ///
  /// The call fails once `limit` has elapsed since its first attempt was sent. If `limit` is `nil`, it is retried
  /// until a reply arrives or the task is cancelled.
  public static func idempotent(
    for limit: Duration? = nil, pause: Duration = .milliseconds(100),
    atMost pauseMax: Duration = .seconds(2)
  ) -> Retry {
    let first = pause.nanoseconds
    return Retry(limit: limit?.nanoseconds, backoffRange: first...max(first, pauseMax.nanoseconds))
  }
}
