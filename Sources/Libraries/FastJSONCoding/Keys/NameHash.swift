// Detection of duplicate names in an object.
//
// Duplicates are rare, so the check must be cheap. Six bits of a name's 64-bit hash select a bit of a
// filter. If that bit is clear, the name is new. Otherwise the hash is searched among the earlier ones:
// linearly if they are few, in a set if they are many.
//
// Two names may have the same hash, so a match only means that they may be equal, and the caller compares
// them. The hash is randomly seeded, so that names cannot be chosen to collide.

/// A randomly seeded hash function for names.
struct NameHash {
  private let seed: UInt64
  private let factor: UInt64

  /// The function of this process; a session copies it, since each access to a lazy global is a call.
  static let shared = NameHash(
    seed: .random(in: 0 ... .max), factor: .random(in: 0 ... .max) | 1)

  /// Hashes a name, eight bytes at a time; each step is one multiplication to 128 bits.
  ///
  /// - Parameter inspect: receives each word. The last two may overlap, and a short name is padded with spaces.
  @inline(__always)
  func callAsFunction(
    _ bytes: RawSpan, start: Int, count: Int, inspect: (UInt64) -> Void = { _ in }
  ) -> UInt64 {
    var hash: UInt64 = seed &* UInt64(truncatingIfNeeded: count &+ 1)
    @inline(__always)
    func add(_ word: UInt64) {
      inspect(word)
      let product: (high: UInt64, low: UInt64) = (hash ^ word).multipliedFullWidth(by: factor)
      hash = product.high ^ product.low
    }
    guard count >= 8 else {
      let padding: UInt64 = 0x2020_2020_2020_2020 &<< UInt64(truncatingIfNeeded: count &* 8)
      add(bytes.word(at: start, count: count) | padding)
      return hash
    }
    let last: Int = start &+ count &- 8
    var position: Int = start
    while position < last {
      add(bytes.word(at: position, count: 8))
      position &+= 8
    }
    add(bytes.word(at: last, count: 8))
    return hash
  }
}
