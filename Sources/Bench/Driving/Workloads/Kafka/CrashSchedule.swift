import Platform

/// When clients crash, as `crash-client-gen` of `jepsen.tests.kafka` has it: the first at once, then one
/// after the other at random, so that each crashes every so many seconds on average.
///
/// It has a random sequence of its own: what clients ask does not depend on the time.
struct CrashSchedule: Sendable {
  private var random: SplitMix64
  /// Nanoseconds from one crash to the next on average; `nil` if no client crashes.
  private let meanGap: Double?
  /// When it was asked first, from which it counts.
  private var start: Int64?
  private var next = 0.0

  init(secondsPerClient seconds: Double, clientCount: Int, seed: UInt64) {
    random = SplitMix64(seed: ~seed)
    meanGap = seconds > 0 && clientCount > 0 ? seconds * 1e9 / Double(clientCount) : nil
  }

  /// Whether a client crashes that is about to begin an operation at this time.
  mutating func isDue(at time: Int64) -> Bool {
    guard let meanGap else { return false }
    let start = start ?? time
    self.start = start
    guard Double(time - start) >= next else { return false }
    next += Double(random.next() >> 11) / Double(1 << 53) * 2 * meanGap
    return true
  }
}
