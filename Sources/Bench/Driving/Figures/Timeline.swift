import MKChecking
import MKPlatform

/// The statistics of each second of the load.
package struct Timeline: Sendable {
  /// One second.
  package struct Interval: Equatable, Sendable {
    /// The number of operations that completed in the interval, by kind.
    package var counts: [Int] = []
    /// The number of those operations that did not succeed.
    package var errorCount = 0
    /// Latencies of the second in nanoseconds.
    package var p50: UInt64 = 0
    package var p99: UInt64 = 0
    package var maximum: UInt64 = 0
    /// The interval's length: one second, or less for the last one.
    package var seconds = 1.0

    package var operationCount: Int { counts.reduce(0, +) }
  }

  private static let intervalNanoseconds: UInt64 = 1_000_000_000

  /// The completed intervals.
  private(set) var intervals: [Interval] = []
  private var current: Interval
  private var latencies = LatencyRecorder()
  /// When the current interval began.
  private var start: Instant

  /// - Parameters:
  ///   - kindCount: how many kinds of operations the workload has.
  ///   - start: when the load begins.
  init(kindCount: Int, start: Instant) {
    self.start = start
    current = Interval(counts: Array(repeating: 0, count: kindCount))
  }

  /// Counts an operation that just ended.
  mutating func record(_ kind: Int, outcome: Outcome, nanoseconds: UInt64) {
    current.counts[kind] += 1
    if outcome != .ok { current.errorCount += 1 }
    latencies.record(nanoseconds)
  }

  /// Closes the intervals that have ended by `now`.
  /// - Returns: whether any interval was closed.
  mutating func advance(to now: Instant) -> Bool {
    let closedCount = intervals.count
    while now.since(start) >= Self.intervalNanoseconds { close(seconds: 1) }
    return intervals.count > closedCount
  }

  /// Closes the last, partial interval.
  ///
  /// A tail too short to give a rate is dropped. There is no tail if the load ended before the current
  /// interval began.
  mutating func finish(at now: Instant) {
    _ = advance(to: now)
    let seconds = now.seconds(since: start)
    if seconds >= 0.1 || intervals.isEmpty { close(seconds: max(seconds, 1e-9)) }
  }

  private mutating func close(seconds: Double) {
    let quantiles = latencies.values(at: [0.5, 0.99])
    current.p50 = quantiles[0]
    current.p99 = quantiles[1]
    current.maximum = latencies.maximum
    current.seconds = seconds
    intervals.append(current)
    current = Interval(counts: Array(repeating: 0, count: current.counts.count))
    latencies.reset()
    start = start + Self.intervalNanoseconds
  }
}
