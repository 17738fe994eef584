import Testing

@testable import MKDriving

@Suite struct TransactionGeneratorTests {
  private func transactions(
    _ count: Int, lengthMax: Int = 4, _ keys: KeyOptions = KeyOptions(), seed: UInt64 = 1
  ) -> [[TransactionWorkload.Step]] {
    var generator = TransactionGenerator(lengthMax: lengthMax, keys, seed: seed)
    return (0..<count).map { _ in generator.next() }
  }

  @Test func aSeedRepeatsItsTransactionsAndAnotherDoesNot() {
    #expect(transactions(100, seed: 3) == transactions(100, seed: 3))
    #expect(transactions(100, seed: 3) != transactions(100, seed: 4))
  }

  @Test(arguments: [1, 4, 7])
  func lengthsAreUniformUpToTheMaximum(lengthMax: Int) {
    var counts = [Int](repeating: 0, count: lengthMax + 1)
    for steps in transactions(7000, lengthMax: lengthMax) { counts[steps.count] += 1 }
    #expect(counts[0] == 0)
    #expect(counts[1...].allSatisfy { abs($0 - 7000 / lengthMax) < 200 })
  }

  @Test func halfTheStepsWriteAndEachKeyGetsTheValuesFromOneToSixteenInOrder() {
    var latest: [Int64: UInt32] = [:]
    var stepCount = 0
    var writeCount = 0
    for step in transactions(20_000).joined() {
      stepCount += 1
      guard step.value != nil else { continue }
      writeCount += 1
      #expect(step.value == latest[step.key, default: 0] + 1)
      latest[step.key] = step.value
    }
    // A write that falls on a full key is drawn again, which makes writes a little fewer.
    #expect(abs(Double(writeCount) / Double(stepCount) - 0.485) < 0.01)
    #expect(latest.values.max() == 16 && latest.count > 1000)
  }
}
