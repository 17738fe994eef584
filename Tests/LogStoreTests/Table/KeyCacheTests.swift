import TestSupport
import Testing

@testable import LogStore

/// Each slot of the cache holds only the key that was inserted last.
@Suite struct KeyCacheTests {
  /// Returns two eight-byte keys with the same slot.
  static func collidingKeys(_ random: inout SeededGenerator) -> (UInt64, UInt64) {
    let first = random.next()
    while true {
      let second = random.next()
      if second != first, KeyCache.position(of: second) == KeyCache.position(of: first) {
        return (first, second)
      }
    }
  }

  @Test func anEmptyCacheHoldsNoKey() {
    let cache = KeyCache()
    for byteCount in 0...8 { #expect(cache.find(word: 0, byteCount: byteCount) == nil) }
    #expect(cache.find(word: 0x61, byteCount: 1) == nil)
  }

  @Test func keysWithTheSameWordAndDifferentLengthsAreDistinguished() {
    var cache = KeyCache()
    for word: UInt64 in [0, 0x61, 0x6261] {
      for byteCount in 0...8 {
        cache.insert(LogIndex(byteCount), word: word, byteCount: byteCount)
        for other in 0...8 {
          let found = cache.find(word: word, byteCount: other)
          #expect(found == (other == byteCount ? LogIndex(byteCount) : nil))
        }
      }
    }
  }

  @Test func aKeyEvictsAnotherWithTheSameSlot() {
    var random = SeededGenerator()
    var cache = KeyCache()
    for _ in 0..<20 {
      let (first, second) = Self.collidingKeys(&random)
      cache.insert(LogIndex(1), word: first, byteCount: 8)
      #expect(cache.find(word: first, byteCount: 8) == LogIndex(1))
      cache.insert(LogIndex(2), word: second, byteCount: 8)
      #expect(cache.find(word: first, byteCount: 8) == nil)
      #expect(cache.find(word: second, byteCount: 8) == LogIndex(2))
    }
  }

  @Test func everySlotLiesInTheCache() {
    var random = SeededGenerator()
    let positions = (0..<100_000).map { _ in KeyCache.position(of: random.next()) }
    #expect(positions.allSatisfy { $0 >= 0 && $0 % KeyCache.entryByteCount == 0 })
    #expect(positions.max() == KeyCache().block.byteCount - KeyCache.entryByteCount)
  }

  @Test func consecutiveNumbersRarelyShareASlot() {
    for first in [0, 90, 990, 13_300] {
      let slots = (first..<first + 40).map {
        KeyCache.position(of: Array("\($0)".utf8).span.bytes.packedWord)
      }
      #expect(Set(slots).count >= 38)
    }
  }

  /// Keys that evict each other still find their logs, in any order of reads and writes.
  @Test func aTableDistinguishesKeysWithTheSameSlot() {
    var random = SeededGenerator()
    var table = LogTable(seed: 1)
    var keys: [UInt64] = []
    for _ in 0..<10 {
      let (first, second) = Self.collidingKeys(&random)
      keys += [first, second]
    }
    let logs = keys.map { table.logIndex(creatingWord: $0, byteCount: 8) }
    #expect(Set(logs).count == keys.count)
    for _ in 0..<500 {
      let number = Int.random(in: keys.indices, using: &random)
      let isWriting = Bool.random(using: &random)
      let found =
        isWriting
        ? table.logIndex(creatingWord: keys[number], byteCount: 8)
        : table.logIndex(ofWord: keys[number], byteCount: 8)
      #expect(found == logs[number])
    }
    #expect(table.statistics.logCount == keys.count)
  }
}
