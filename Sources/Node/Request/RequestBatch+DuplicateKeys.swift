import FastJSON
import Platform

// If a request names a key twice, the last entry counts (RFC 8259 §4 leaves that to the parser), and the reply
// must not name the key twice. Few requests do this, but all must be checked, so the check has three levels:
//
// 1. The fast paths add each key to a `KeyFilter` while they parse. Most requests end here.
// 2. A bit set of fingerprints of the whole keys; entries whose fingerprints collide are compared.
// 3. A `Set` with the standard library's seeded hash removes the duplicates. It also takes over after too many
//    comparisons and for very long lists, so that keys chosen to collide cannot cause quadratic time.

extension RequestBatch {
  /// Up to so many entries a filter of 64 words holds a bit for each, then one of 1,024 does.
  private static let smallFilterCountMax = 512
  private static let largeFilterCountMax = 2_048
  /// The limit for false alarms of a filter; 2,048 entries cause about 32 by chance.
  private static let comparisonCountMax = 100

  /// Keeps only the last entry of each key, among the entries from `first` on.
  ///
  /// - Complexity: O(n) expected.
  @inline(never)
  mutating func removeDuplicateKeys(from first: Int, in text: RawSpan) {
    guard entries.count - first > 1 else { return }
    if !areDifferent(from: first, in: text) { keepLastEntries(from: first, in: text) }
  }

  /// Whether the entries have different keys; false even if finding out would cost much.
  private func areDifferent(from first: Int, in text: RawSpan) -> Bool {
    switch entries.count - first {
    case ...Self.smallFilterCountMax:
      return areDifferent(from: first, in: text, by: InlineArray<64, UInt64>(repeating: 0))
    case ...Self.largeFilterCountMax:
      return areDifferent(from: first, in: text, by: InlineArray<1_024, UInt64>(repeating: 0))
    default:
      return false
    }
  }

  @inline(__always)
  private func areDifferent<let wordCount: Int>(
    from first: Int, in text: RawSpan, by filter: consuming InlineArray<wordCount, UInt64>
  ) -> Bool {
    var comparisonCount = 0
    for index in first..<entries.count {
      let fingerprint = fingerprint(of: entries[index].key, in: text)
      let mask = 1 &<< (fingerprint &>> 58)
      let slot = Int(truncatingIfNeeded: fingerprint &>> 48) & (wordCount - 1)
      if filter[slot] & mask != 0 {
        comparisonCount += 1
        guard comparisonCount <= Self.comparisonCountMax,
          !isRepeated(index, from: first, in: text)
        else { return false }
      }
      filter[slot] |= mask
    }
    return true
  }

  /// Whether an entry before the one at `index` has its key.
  @inline(never)
  private func isRepeated(_ index: Int, from first: Int, in text: RawSpan) -> Bool {
    let key = entries[index].key
    return (first..<index).contains { isSameKey(entries[$0].key, key, in: text) }
  }

  /// Keeps the last entry of each key, by a set of keys.
  @inline(never)
  private mutating func keepLastEntries(from first: Int, in text: RawSpan) {
    var seen: Set<[UInt8]> = []
    var kept: [KeyAndOffset] = []
    for index in (first..<entries.count).reversed()
    where seen.insert(bytes(of: entries[index].key, in: text).copy).inserted {
      kept.append(entries[index])
    }
    entries.truncate(to: first)
    for entry in kept.reversed() { entries.append(entry) }
  }

  private func isSameKey(_ left: Key, _ right: Key, in text: RawSpan) -> Bool {
    left.word == right.word && left.byteCount == right.byteCount
      && (left.byteCount <= 8 || bytes(of: left, in: text).isEqual(to: bytes(of: right, in: text)))
  }

  /// A mix of the bytes of a key and its length, best in the upper bits.
  @inline(__always)
  private func fingerprint(of key: Key, in text: RawSpan) -> UInt64 {
    let mixed = (key.word ^ UInt64(truncatingIfNeeded: key.byteCount)) &* Key.hashFactor
    return key.byteCount <= 8 ? mixed : fingerprint(of: key, in: text, from: mixed)
  }

  /// Mixes in the bytes of a key after its first eight, because long keys often share a prefix.
  @inline(never)
  private func fingerprint(of key: Key, in text: RawSpan, from start: UInt64) -> UInt64 {
    let bytes = bytes(of: key, in: text)
    let scanner = JSONScanner(bytes)
    var mixed = start
    for position in stride(from: 8, to: key.byteCount, by: 8) {
      let word = scanner.leadingWord(of: JSONSlice(start: position, end: key.byteCount))
      mixed = (mixed ^ mixed &>> 32 ^ word) &* Key.hashFactor
    }
    return mixed
  }
}
