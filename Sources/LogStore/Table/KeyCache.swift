import MKPlatform

// A direct-mapped cache in front of the hash index holds the most recently written keys.
//
//     slot = high bits of key × constant       │ packed key │ key length + 1 │ log │
//
// The number of probes in the index differs from key to key, and the mispredicted branch costs more
// than the rest of a lookup. The cache makes one comparison, which almost always succeeds, since few
// keys are busy at a time.
//
// Two keys with the same slot evict each other, and a miss falls back to the index. Deliberate
// collisions do no harm, because the index uses a hash with a secret seed.

/// Finds the log of a recently written key of up to 8 bytes.
@usableFromInline
struct KeyCache: ~Copyable {
  @usableFromInline var block = Block(zeroed: KeyCache.entryByteCount << KeyCache.slotBits)

  /// The base-2 logarithm of the number of slots; only the used pages of the 64 KiB are ever
  /// touched.
  @inlinable
  static var slotBits: UInt64 { 12 }

  @inlinable
  static var entryByteCount: Int { 16 }

  init() {}

  /// Returns the log of a key that is packed into a little-endian, zero-padded word.
  ///
  /// - Complexity: O(1).
  @inlinable
  @inline(__always)
  func find(word: UInt64, byteCount: Int) -> LogIndex? {
    // SAFETY: a position is a slot index below 2^`slotBits` times `entryByteCount`, which lies
    // within the block.
    let entry = unsafe block.start.unsafelyUnwrapped + Self.position(of: word)
    let key = unsafe UInt64(littleEndian: entry.load(as: UInt64.self))
    let value = unsafe UInt64(littleEndian: entry.load(fromByteOffset: 8, as: UInt64.self))
    // An empty slot is all zero and matches no key, because the stored length is one too high.
    guard key == word, value &>> 32 == UInt64(truncatingIfNeeded: byteCount &+ 1) else {
      return nil
    }
    return LogIndex(Int(truncatingIfNeeded: value & 0xFFFF_FFFF))
  }

  /// Stores the log of a key in its slot.
  @inlinable
  mutating func insert(_ index: LogIndex, word: UInt64, byteCount: Int) {
    let position = Self.position(of: word)
    block.store(word, at: position)
    block.store(
      UInt64(truncatingIfNeeded: byteCount &+ 1) &<< 32 | UInt64(index.rawValue), at: position &+ 8)
  }

  /// Bytes allocated.
  var footprint: Int { block.footprint }

  /// Fibonacci hashing: the constant is 2⁶⁴ divided by the golden ratio, which spreads consecutive
  /// numbers.
  @inlinable
  @inline(__always)
  static func position(of word: UInt64) -> Int {
    Int(truncatingIfNeeded: (word &* 0x9E37_79B9_7F4A_7C15) &>> (64 &- slotBits)) &* entryByteCount
  }
}
