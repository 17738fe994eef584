// The estimator is TCP's (RFC 6298): a smoothed mean and mean deviation, in which each new sample has a
// weight of an eighth and a quarter. Each message has its own number, so even a late acknowledgement
// identifies its message. The timeout is therefore not doubled after each loss, as in TCP, but extended to
// cover the delay that was observed.

/// How long to wait for an acknowledgement.
struct RoundTrip: Equatable, Sendable {
  /// The shortest time that was measured, in nanoseconds; nil until there is one.
  private(set) var shortest: Int64?
  /// Nanoseconds.
  private var mean: Int64 = 0
  private var deviation: Int64 = 0
  /// How long a peer may hold an acknowledgement back.
  private let acknowledgementDelay: Int64
  private static let longest: Int64 = 5_000_000_000
  private static let reserve: Int64 = 50_000_000

  /// After how many nanoseconds a message that is not acknowledged is overdue.
  private(set) var timeout: Int64

  init(acknowledgementDelay: Int64) {
    self.acknowledgementDelay = acknowledgementDelay
    timeout = 2 * acknowledgementDelay + 500_000_000
  }

  /// Counts how long a message took to be acknowledged.
  mutating func measure(_ time: Int64) {
    if let shortest {
      deviation += (abs(time - mean) - deviation) / 4
      mean += (time - mean) / 8
      self.shortest = min(shortest, time)
    } else {
      mean = time
      deviation = time / 2
      shortest = time
    }
    let least = 2 * acknowledgementDelay + 2 * (shortest ?? 0) + Self.reserve
    timeout = min(max(mean + 4 * deviation, least), Self.longest)
  }

  /// Lengthens the timeout, until the next measurement, after a message was acknowledged too late.
  mutating func extendTimeout(toCover time: Int64) {
    timeout = min(max(timeout, time + time / 4), Self.longest)
  }
}
