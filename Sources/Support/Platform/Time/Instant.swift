/// A point on a monotonic clock: nanoseconds since the zero of the system, a run or a simulation.
///
/// Arithmetic saturates, since callers cannot always know which of two points is earlier: a negative
/// difference is zero, and a sum that overflows is `distantFuture`.
///
/// `ContinuousClock.Instant` is too slow for each request: its layout is opaque, so a copy takes calls.
@usableFromInline
package struct Instant: Comparable, Hashable, Sendable {
  package let nanoseconds: UInt64

  /// An instant that no clock reaches: 584 years after zero.
  package static let distantFuture = Instant(nanoseconds: .max)

  package init(nanoseconds: UInt64) { self.nanoseconds = nanoseconds }

  /// Returns the nanoseconds from `earlier` to this instant, or zero if `earlier` is later.
  package func since(_ earlier: Instant) -> UInt64 {
    nanoseconds > earlier.nanoseconds ? nanoseconds - earlier.nanoseconds : 0
  }

  /// Returns the seconds from `earlier` to this instant, or zero if `earlier` is later.
  package func seconds(since earlier: Instant) -> Double { Double(since(earlier)) / 1e9 }

  /// Adds nanoseconds to an instant, saturating at `distantFuture`.
  package static func + (time: Instant, nanoseconds: UInt64) -> Instant {
    let (sum, overflows) = time.nanoseconds.addingReportingOverflow(nanoseconds)
    return overflows ? .distantFuture : Instant(nanoseconds: sum)
  }

  /// Returns the instant that is `seconds` later; a negative number counts as zero.
  package func advanced(bySeconds seconds: Double) -> Instant {
    self + .nanoseconds(inSeconds: seconds)
  }

  /// Returns the instant that is `distance` nanoseconds later, or earlier if that is negative.
  package func advanced(byNanoseconds distance: Int64) -> Instant {
    guard distance < 0 else { return self + distance.magnitude }
    return Instant(nanoseconds: nanoseconds - min(nanoseconds, distance.magnitude))
  }

  /// Milliseconds until a later point, rounded up so that a wait does not end early; 0 if it has
  /// passed.
  package func milliseconds(until later: Instant) -> Int32 {
    let left = later.since(self)
    return Int32(clamping: left / 1_000_000 + (left % 1_000_000 > 0 ? 1 : 0))
  }

  @usableFromInline
  package static func < (left: Instant, right: Instant) -> Bool {
    left.nanoseconds < right.nanoseconds
  }
}

extension Instant: ExpressibleByIntegerLiteral {
  @usableFromInline
  package init(integerLiteral nanoseconds: UInt64) { self.init(nanoseconds: nanoseconds) }
}

extension UInt64 {
  /// Seconds as nanoseconds: zero if negative or NaN, `max` if too large.
  package static func nanoseconds(inSeconds seconds: Double) -> UInt64 {
    let nanoseconds = seconds * 1e9
    guard nanoseconds > 0 else { return 0 }
    return UInt64(exactly: nanoseconds.rounded(.down)) ?? .max
  }
}
