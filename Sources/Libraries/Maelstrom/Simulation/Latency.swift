import MKPlatform

/// The latency distribution of messages between nodes, and between nodes and services.
///
/// As with Maelstrom's `--latency` and `--latency-dist`, client messages have no latency.
public enum Latency: Sendable {
  /// Every message has the given latency.
  case constant(Duration)
  /// Latency is uniformly distributed between zero and twice the mean.
  case uniform(mean: Duration)
  /// Latency is approximately exponential: mostly below the mean, with a long tail.
  case exponential(mean: Duration)

  /// Samples a latency, in nanoseconds.
  func draw(_ random: inout NodeRandom) -> UInt64 {
    switch self {
    case .constant(let time): return time.nanoseconds
    case .uniform(let mean): return UInt64.random(in: 0...2 * mean.nanoseconds, using: &random)
    case .exponential(let mean):
      // A geometric number of half-lives plus a uniform fraction of one approximates an exponential
      // distribution. This avoids a logarithm, whose last bit differs between platforms.
      let halfLife = mean.nanoseconds / 10 * 7
      var time = UInt64.random(in: 0...halfLife, using: &random)
      while Bool.random(using: &random) { time += halfLife }
      return time
    }
  }
}
