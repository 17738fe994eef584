/// A quick test that the keys of one request are distinct.
///
/// It is a hash table without keys: each slot holds the stamp of the last request that had a key with that
/// hash. A key that finds the current stamp in its slot may be a duplicate. Changing the stamp empties the
/// table. A collision, or a stamp that has wrapped around, only causes an exact check.
@safe
struct KeyFilter: ~Copyable {
  /// 4,096 slots: a poll of a few dozen keys seldom has a collision.
  private static var slotBitCount: Int { 12 }
  /// The factor of the multiplicative hash: 2⁶⁴ divided by the golden ratio.
  private static var hashFactor: UInt64 { 0x9E37_79B9_7F4A_7C15 }

  private let stamps: UnsafeMutablePointer<UInt16>
  private var stamp: UInt16 = 1
  /// Whether two keys since the last `reset` may be equal; false only if all are distinct.
  private(set) var mayHoldDuplicates: Bool = false

  init() {
    // SAFETY: all slots are initialised here, and live until `deinit`.
    unsafe stamps = .allocate(capacity: 1 << Self.slotBitCount)
    unsafe stamps.initialize(repeating: 0, count: 1 << Self.slotBitCount)
  }

  deinit {
    // SAFETY: this is the only owner, and its lifetime ends here.
    unsafe stamps.deallocate()
  }

  /// Forgets all keys.
  @inline(__always)
  mutating func reset() {
    stamp &+= 1
    mayHoldDuplicates = false
  }

  /// Adds a key; only its first eight bytes count.
  @inline(__always)
  mutating func add(_ key: Key) {
    let slot: Int = Int(
      truncatingIfNeeded: (key.word &* Self.hashFactor) >> (64 - Self.slotBitCount))
    // SAFETY: the shift leaves `slotBitCount` bits, so the slot is in the table.
    if unsafe _slowPath(stamps[slot] == stamp) { mayHoldDuplicates = true }
    unsafe stamps[slot] = stamp
  }
}
