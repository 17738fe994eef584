import Testing

@testable import Platform
@testable import Driving

@Suite struct LiveKeysTests {
  @Test func eachPlaceIsDrawnHalfAsOftenAsTheOneBefore() {
    let keys = LiveKeys(KeyOptions(count: 3))
    var random = SplitMix64(seed: 1)
    var counts = [0, 0, 0]
    for _ in 0..<70_000 { counts[keys.drawPlace(&random)] += 1 }
    #expect(abs(counts[0] - 40_000) < 700 && abs(counts[1] - 20_000) < 700)
    #expect(abs(counts[2] - 10_000) < 500)
  }

  @Test func aKeyThatHasHadItsWritesIsReplacedByTheNextThatIsFresh() {
    var keys = LiveKeys(KeyOptions(count: 2, writesPerKeyMax: 2))
    #expect(keys.names == [0, 1])
    let values = [keys.nextValue(at: 1), keys.nextValue(at: 1)]
    #expect(values == [1, 2])
    let wereFull = [0, 1, 1].map { keys.replaceIfFull(at: $0) }
    #expect(wereFull == [false, true, false])
    #expect(keys.names == [0, 2] && keys.bornCount == 3)
    let next = keys.nextValue(at: 1)
    #expect(next == 1)
  }
}
