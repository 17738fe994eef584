import FastJSON
import LogStore
import MKPlatform

// If a request names a key twice, the last entry counts (RFC 8259 §4 leaves that to the parser), and the reply
// must not name the key twice. Few requests do this, so the fast paths come here only if their `KeyFilter`
// reports a possible duplicate.

extension RequestBatch {
  /// Marks a free slot; a line has far fewer entries.
  private static var freeSlot: UInt32 { .max }
  /// The slots that are retained for the next request.
  private static var retainedSlotCountMax: Int { 64 * 1024 }

  /// Keeps only the last entry of each key, among the entries from `first` on.
  ///
  /// It goes through the entries backwards, and finds their keys in a hash table of indices with linear probing.
  /// The hash is seeded, so keys cannot be chosen to collide.
  ///
  /// - Complexity: expected O(n) time, and 8 to 16 bytes for each entry.
  @inline(never)
  mutating func removeDuplicateKeys(from first: Int, in text: RawSpan) {
    let end: Int = entries.count
    guard end - first > 1 else { return }
    // A power of two, and at least twice the number of entries.
    let slotCount: Int = 2 << (Int.bitWidth - (end - first - 1).leadingZeroBitCount)
    for _ in 0..<slotCount { keySlots.append(Self.freeSlot) }
    defer { keySlots.removeAll(capacityMax: Self.retainedSlotCountMax) }

    // The distinct entries gather in `distinctStart..<end`.
    var distinctStart: Int = end
    for index in (first..<end).reversed() {
      let entry: KeyAndOffset = entries[index]
      var slot: Int = Int(truncatingIfNeeded: hash(entry.key, in: text)) & (slotCount - 1)
      while keySlots[slot] != Self.freeSlot,
        !isSameKey(entries[Int(keySlots[slot])].key, entry.key, in: text)
      {
        slot = (slot + 1) & (slotCount - 1)
      }
      guard keySlots[slot] == Self.freeSlot else { continue }
      distinctStart -= 1
      entries[distinctStart] = entry
      keySlots[slot] = UInt32(distinctStart)
    }
    guard distinctStart > first else { return }
    for index in distinctStart..<end { entries[first + index - distinctStart] = entries[index] }
    entries.truncate(to: first + end - distinctStart)
  }

  @inline(__always)
  private func hash(_ key: Key, in text: RawSpan) -> UInt64 {
    key.byteCount <= 8
      ? keyHash.hash(word: key.word, byteCount: key.byteCount)
      : keyHash.hash(bytes(of: key, in: text))
  }

  @inline(__always)
  private func isSameKey(_ left: Key, _ right: Key, in text: RawSpan) -> Bool {
    left.word == right.word && left.byteCount == right.byteCount
      && (left.byteCount <= 8 || bytes(of: left, in: text).isEqual(to: bytes(of: right, in: text)))
  }
}
