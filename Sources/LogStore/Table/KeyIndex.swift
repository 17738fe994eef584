import MKPlatform

// The index maps the hash of a key to its log, by open addressing with linear probing in an array
// of words:
//
//     entry = tag (upper 32 bits of the hash) │ number of the log + 1        0: free
//
// The array's length is a power of two, and it is at most three quarters full. A key's home slot is
// given by the high bits of its tag, so an entry can be rehashed without its key.
//
// Resizing is incremental, so no request waits for it. The old array stays unchanged, and each
// insertion migrates a few of its entries, from front to back. Until all have migrated, a search
// that fails in the new array continues in the old one.

/// The zero-based number of a log in its table, which is never reused.
public struct LogIndex: Hashable, Sendable {
  @usableFromInline let rawValue: UInt32

  @inlinable
  init(_ index: Int) {
    rawValue = UInt32(truncatingIfNeeded: index)
  }

  @inlinable
  var index: Int { Int(rawValue) }

  /// Refers to the log with this number, which must exist in the table that the index is used with.
  public init(number: Int) {
    self.init(number)
  }

  /// The zero-based number of the log, in order of creation.
  public var number: Int { index }
}

/// A hash table of log indexes, which leaves the comparison of keys to the caller.
@usableFromInline
struct KeyIndex: ~Copyable {
  @usableFromInline var entries: Table
  /// The array from before the last resize, as long as some of its entries have not migrated.
  @usableFromInline var previous = Table(bits: nil)
  /// The number of slots of `previous` that have been migrated.
  private var migratedSlotCount = 0
  private var count = 0

  /// Creates an empty index with 2 to the power of `bits` slots.
  init(bits: Int = 6) {
    entries = Table(bits: bits)
  }

  /// The number of slots that each insertion migrates.
  ///
  /// Any value above 4/3 completes the migration before the new array is three quarters full.
  static var migratedSlotsPerInsertion: Int { 8 }

  /// Whether a search that fails in `entries` must continue in `previous`.
  @inlinable
  var isMigrating: Bool { previous.slotCount > 0 }

  /// Adds a log that is not in the index.
  ///
  /// - Complexity: O(1); the kernel supplies a new array as zeroed pages, so it is not written
  ///   here.
  mutating func insert(_ hash: UInt64, _ index: LogIndex) {
    if (count + 1) * 4 > entries.slotCount * 3 {
      var larger = Table(bits: entries.bits + 1)
      swap(&entries, &larger)
      previous = larger
      migratedSlotCount = 0
    }
    entries.insert(hash & 0xFFFF_FFFF_0000_0000 | UInt64(index.rawValue) + 1)
    count += 1
    if isMigrating { migrateSome() }
  }

  private mutating func migrateSome() {
    let end = min(migratedSlotCount + Self.migratedSlotsPerInsertion, previous.slotCount)
    for slot in migratedSlotCount..<end {
      let entry = previous.entry(at: slot)
      if entry != 0 { entries.insert(entry) }
    }
    migratedSlotCount = end
    if end == previous.slotCount { previous = Table(bits: nil) }
  }

  /// Bytes allocated.
  var footprint: Int { entries.words.footprint + previous.words.footprint }

  /// Returns the peak memory of an index with this many logs: the current array plus the previous
  /// one.
  static func peakFootprint(forLogCount count: Int) -> Int {
    let leastSlotCount: Int = max((4 * count + 2) / 3, 64)
    let slotCount: Int = 1 << (Int.bitWidth - (leastSlotCount - 1).leadingZeroBitCount)
    return 12 * slotCount + 32
  }
}

extension KeyIndex {
  /// One array of entries.
  @usableFromInline
  struct Table: ~Copyable {
    @usableFromInline var words: ZeroedWords
    /// The right shift that turns a hash into a slot index.
    @usableFromInline let shift: UInt8

    /// Creates an array of 2 to the power of `bits` empty slots, or of no slots if `bits` is nil.
    init(bits: Int?) {
      words = ZeroedWords(count: bits.map { 1 << $0 } ?? 0)
      shift = UInt8(64 - (bits ?? 0))
    }

    var bits: Int { 64 - Int(shift) }

    /// The number of slots, including empty ones.
    @inlinable
    var slotCount: Int { words.count }

    @inlinable
    func entry(at slot: Int) -> UInt64 { words[slot] }

    /// Returns the log with this hash for which `isSought` is true.
    ///
    /// - Complexity: expected O(1).
    @inlinable
    @inline(__always)
    func find(_ hash: UInt64, where isSought: (LogIndex) -> Bool) -> LogIndex? {
      var slot = Int(truncatingIfNeeded: hash &>> UInt64(shift))
      while true {
        let entry = entry(at: slot)
        guard entry != 0 else { return nil }
        // Compare the tags, which are the upper 32 bits.
        if (entry ^ hash) &>> 32 == 0 {
          let index = LogIndex(Int(truncatingIfNeeded: entry & 0xFFFF_FFFF) &- 1)
          if isSought(index) { return index }
        }
        slot = (slot &+ 1) & (slotCount &- 1)
      }
    }

    /// Writes an entry to the first empty slot at or after its home slot; one must exist.
    mutating func insert(_ entry: UInt64) {
      var slot = Int(entry >> UInt64(shift))
      while self.entry(at: slot) != 0 {
        slot = (slot + 1) & (slotCount - 1)
      }
      words[slot] = entry
    }
  }
}
