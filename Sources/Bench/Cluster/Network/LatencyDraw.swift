import MKLibc
import MKPlatform

/// Samples message latencies (`maelstrom.net`, `latency-dist` and `latency-for`).
///
/// Maelstrom truncates every latency to whole milliseconds, so uniform and exponential latencies average half
/// a millisecond less than the configured mean. `.ideal` delivery does not truncate.
struct LatencyDraw {
  /// The longest exponential latency, as a multiple of the mean.
  ///
  /// About one sample in 10^13 exceeds it and is clamped.
  private static let exponentialMax = 30.0

  private let mean: Double
  private let distribution: NetworkOptions.Distribution
  private let isInWholeMilliseconds: Bool
  private var random: SplitMix64

  init(_ options: NetworkOptions, seed: UInt64) {
    mean = options.latency
    distribution = options.distribution
    isInWholeMilliseconds = options.delivery == .maelstrom
    random = SplitMix64(seed: seed)
  }

  /// The latency of the next message, in nanoseconds.
  mutating func next() -> UInt64 {
    guard mean > 0 else { return 0 }
    let milliseconds =
      switch distribution {
      case .constant: mean
      case .uniform: 2 * mean * random.unit()
      case .exponential: mean * min(-log(1 - random.unit()), Self.exponentialMax)
      }
    // Multiplying whole numbers is exact. A division could fall short by a nanosecond, which would later be
    // truncated to a whole millisecond less.
    let nanoseconds = (isInWholeMilliseconds ? milliseconds.rounded(.down) : milliseconds) * 1e6
    return UInt64(exactly: nanoseconds.rounded(.down)) ?? .max
  }
}

extension SplitMix64 {
  /// Returns a uniformly distributed number in 0..<1.
  package mutating func unit() -> Double { Double(next() >> 11) * 0x1p-53 }
}
