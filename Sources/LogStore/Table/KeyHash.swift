import MKPlatform

// A hash in the manner of wyhash: each step multiplies two 64-bit words to 128 bits and folds the
// halves into each other. Both factors are mixed with secrets drawn at random when the table is
// made, so that keys that collide cannot be chosen without knowing them.

/// A seeded hash of keys.
@usableFromInline
package struct KeyHash: Sendable {
  @usableFromInline let first: UInt64
  @usableFromInline let second: UInt64
  @usableFromInline let third: UInt64

  /// Derives the secrets from `seed`.
  package init(seed: UInt64) {
    var random = SplitMix64(seed: seed)
    first = random.next()
    second = random.next() | 1
    third = random.next() | 1
  }

  /// The hash of a key of up to 8 bytes, packed.
  @inlinable
  @inline(__always)
  package func hash(word: UInt64, byteCount: Int) -> UInt64 {
    let mixed = Self.fold(word ^ first, second ^ UInt64(truncatingIfNeeded: byteCount) &<< 1)
    return Self.fold(mixed, third)
  }

  /// The hash of a key of any length; for up to 8 bytes the same as that of the packed word.
  ///
  /// - Complexity: O(n), one multiplication for 8 bytes.
  @usableFromInline
  package func hash(_ key: RawSpan) -> UInt64 {
    guard key.byteCount > 8 else { return hash(word: key.packedWord, byteCount: key.byteCount) }
    var mixed = first
    var position = 0
    while position < key.byteCount - 8 {
      mixed = Self.fold(mixed ^ key.load64(at: position), second)
      position += 8
    }
    // The last 8 bytes, some of them a second time; the length tells such keys apart.
    let last = key.load64(at: key.byteCount - 8)
    mixed = Self.fold(mixed ^ last, second ^ UInt64(key.byteCount) << 1)
    return Self.fold(mixed, third)
  }

  @inlinable
  @inline(__always)
  static func fold(_ left: UInt64, _ right: UInt64) -> UInt64 {
    let product = left.multipliedFullWidth(by: right)
    return product.high ^ product.low
  }
}
