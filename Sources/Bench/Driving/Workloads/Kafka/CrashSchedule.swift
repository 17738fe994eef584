import MKPlatform

/// The schedule of client crashes, as in `crash-client-gen` of `jepsen.tests.kafka`.
///
/// The first crash is immediate. The others follow at random intervals, so that each client crashes once per
/// `secondsPerClient` on average. The schedule has its own random sequence, so that the requests do not
/// depend on timing.
struct CrashSchedule: Sendable {
  private var random: SplitMix64
  /// Nanoseconds from one crash to the next on average; `nil` if no client crashes.
  private let meanGap: Double?
  /// The time of the first query, at which the schedule starts.
  private var start: Int64?
  private var next = 0.0

  init(secondsPerClient seconds: Double, clientCount: Int, seed: UInt64) {
    random = SplitMix64(seed: ~seed)
    meanGap = seconds > 0 && clientCount > 0 ? seconds * 1e9 / Double(clientCount) : nil
  }

  /// Whether a client that is about to begin an operation at this time crashes.
  mutating func isDue(at time: Int64) -> Bool {
    guard let meanGap else { return false }
    let start = start ?? time
    self.start = start
    guard Double(time - start) >= next else { return false }
    next += Double(random.next() >> 11) / Double(1 << 53) * 2 * meanGap
    return true
  }
}
