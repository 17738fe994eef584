import MKLibc

/// A monotonic clock: the system's own, or one that starts at zero when it is created.
package struct MonotonicClock: Sendable {
  private let origin = Self.now

  /// Creates a clock that starts at zero now.
  package init() {}

  /// Returns the time since the clock was created.
  package func now() -> Instant {
    Instant(nanoseconds: Self.now.since(origin))
  }

  /// The time of the system's clock: `CLOCK_MONOTONIC` of clock_gettime(2).
  package static var now: Instant { Instant(on: CLOCK_MONOTONIC) }
}

/// The wall clock, which may be wrong and may jump.
package enum WallClock {
  /// The time since the beginning of 1970: `CLOCK_REALTIME` of clock_gettime(2).
  package static var now: Instant { Instant(on: CLOCK_REALTIME) }
}

extension Instant {
  /// Reads a system clock that is always available.
  fileprivate init(on clock: clockid_t) {
    var time = timespec()
    // SAFETY: `time` lives through the call, which cannot fail for such a clock.
    unsafe _ = clock_gettime(clock, &time)
    self.init(
      nanoseconds: UInt64(bitPattern: Int64(time.tv_sec)) &* 1_000_000_000
        &+ UInt64(bitPattern: Int64(time.tv_nsec)))
  }
}

extension timespec {
  init(nanoseconds: UInt64) {
    self.init(
      tv_sec: time_t(nanoseconds / 1_000_000_000), tv_nsec: Int(nanoseconds % 1_000_000_000))
  }
}

/// Processor time that has been used so far.
package enum ProcessorClock {
  /// The processor time of the calling thread, in seconds.
  package static var secondsOfThisThread: Double? { seconds(CLOCK_THREAD_CPUTIME_ID) }

  static func seconds(_ clock: clockid_t) -> Double? {
    var time = timespec()
    // SAFETY: `time` lives through the call.
    guard unsafe clock_gettime(clock, &time) == 0 else { return nil }
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }
}
