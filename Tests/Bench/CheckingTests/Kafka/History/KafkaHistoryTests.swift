import Testing

@testable import MKChecking
@testable import MKExplaining

/// A kafka history returns what was recorded, and has the documented sizes.
struct KafkaHistoryTests {
  @Test func recordsHaveNoPaddingBeyondTheirDocumentedSizes() {
    #expect(MemoryLayout<KafkaOperation>.stride == 48)
    #expect(MemoryLayout<Exchange>.stride == 16)
    #expect(MemoryLayout<PolledRun>.stride == 12)
    #expect(MemoryLayout<ObservedRecord>.stride == 12)
  }

  @Test func aRunEndsWithItsKeyAndWithItsReply() {
    var history = KafkaHistory()
    let keys = [history.addKey("a"), history.addKey("b")]
    history.beginPolled()
    history.appendPolled(key: keys[0], [ObservedRecord(offset: 0, value: 1)])
    history.appendPolled(key: keys[1], [ObservedRecord(offset: 1, value: 2)])
    history.appendPolledNothing(key: keys[0])
    let first = history.endPolled()
    history.beginPolled()
    history.appendPolled(
      key: keys[1], [ObservedRecord(offset: 1, value: 2), ObservedRecord(offset: 3, value: 4)])
    let second = history.endPolled()
    #expect(first.count == 3 && second.count == 1)
    let run = history.runs[second.range.lowerBound]
    #expect(run == PolledRun(key: 1, 0..<2))
    #expect(history.record(1, of: run) == ObservedRecord(offset: 3, value: 4))
  }

  @Test func aCrashIsIndefiniteAndHasNoLines() {
    let crash = HistoryBuilder().crash(4).history.operations[0]
    #expect(crash.kind == .crash && crash.outcome == .info && crash.exchangeCount == 0)
  }

  @Test func assignsListTheirKeysOrAll() {
    var history = KafkaHistory()
    for name in ["a", "b", "c"] { _ = history.addKey(name) }
    func keys(_ set: KeySet) -> [KeyNumber] {
      var keys: [KeyNumber] = []
      history.forEachKey(of: set) { keys.append($0) }
      return keys
    }
    let some = history.keySet([2, 0])
    let none = history.keySet([])
    #expect(keys(some) == [2, 0])
    #expect(keys(none) == [])
  }

  @Test func foreignKeysAndPayloadsGetNumbersOfTheirOwn() {
    var history = KafkaHistory()
    let own = history.addKey("1")
    #expect(history.key(named: "1") == own)
    let foreign = history.key(named: "2")
    #expect(foreign != own && history.key(named: "2") == foreign)
    #expect(history.keyNames == ["1", "2"])

    let payload = history.inventedValue(Array("null".utf8))
    #expect(payload >= InventedValues.firstNumber)
    #expect(history.inventedValue(Array("null".utf8)) == payload)
    #expect(history.inventedValue(Array("{}".utf8)) != payload)
    #expect(history.inventedPayload(payload) == Array("null".utf8))
    #expect(history.inventedPayload(7) == nil)
  }
}
