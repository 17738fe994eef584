import MKPlatform

/// A node's seeded random number generator.
public struct NodeRandom: RandomNumberGenerator, Sendable {
  private var generator: SplitMix64

  /// Creates a generator whose sequence is determined by `seed`.
  public init(seed: UInt64) { generator = SplitMix64(seed: seed) }

  /// Returns the next 64 random bits.
  public mutating func next() -> UInt64 { generator.next() }
}
