import MKPlatform
import TestSupport
import Testing

@testable import MKNodeServices

/// Replicas that differ for a while, and agree in the end.
@Suite struct LastWriteWinsStoreTests {
  private let key = value(0)

  @Test func readsMayMissAWriteAndAgreeInTheEnd() {
    var random = SeededGenerator()
    var missedCount = 0
    for round in 0..<200 {
      var store = LastWriteWinsStore(seed: random.next())
      let written = value(round)
      #expect(store.answer(.write(key, written)) == .writeOK)
      if store.answer(.read(key)) == .keyDoesNotExist { missedCount += 1 }
      for _ in 0..<100 { _ = store.answer(.read(key)) }
      #expect(store.answer(.read(key)) == .readOK(written))
    }
    // A read goes to the stale replica in 3 of 8 cases.
    #expect(missedCount > 20 && missedCount < 140)
  }

  /// The naive twin merges every key at each request.
  @Test func mergingDirtyKeysEqualsMergingAllKeys() {
    var random = SeededGenerator()
    let seed = random.next()
    var (store, draws) = (LastWriteWinsStore(seed: seed), SplitMix64(seed: seed))
    var clocks = [0, 0]
    var replicas: [[Int: (time: Int, value: Int)]] = [[:], [:]]
    for number in 0..<5000 {
      let (source, target) = (Int(draws.next() % 2), Int(draws.next() % 2))
      let theirs = replicas[source]
      replicas[target].merge(theirs) { $0.time > $1.time ? $0 : $1 }
      clocks[target] = max(clocks[target], clocks[source])
      let (index, key) = (Int(draws.next() % 2), Int.random(in: 0..<3, using: &random))
      if random.oneIn(2) {
        clocks[index] += 1
        replicas[index][key] = (clocks[index], number)
        _ = store.answer(.write(value(key), value(number)))
      } else {
        let expected = replicas[index][key].map { KeyValueReply.readOK(value($0.value)) }
        #expect(store.answer(.read(value(key))) == expected ?? .keyDoesNotExist)
      }
    }
  }

  @Test func onlyWrittenValuesAreRead() {
    var random = SeededGenerator()
    var store = LastWriteWinsStore(seed: random.next())
    var written: Set<ServiceValue> = []
    for number in 0..<500 {
      if random.oneIn(2) {
        let next = value(number)
        written.insert(next)
        _ = store.answer(.write(key, next))
      } else if case .readOK(let value) = store.answer(.read(key)) {
        #expect(written.contains(value))
      }
    }
  }
}
