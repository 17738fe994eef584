import Testing

@testable import FastJSON

/// Texts are learnt and compared while that saves time, and hardly where it does not.
@Suite struct WorthOfLearningTests {
  @Test func textsThatNeverComeAgainAreHardlyTriedOrLearnt() {
    var worth = WorthOfLearning()
    var triedCount = 0
    var learntCount = 0
    for _ in 0..<10_240 {
      if worth.isWorthTrying() { triedCount += 1 }
      if worth.isWorthLearning() { learntCount += 1 }
    }
    #expect(8...30 ~= triedCount)
    #expect(8...30 ~= learntCount)
  }

  @Test func textsThatComeAgainAreSoonTriedAgain() {
    var worth = WorthOfLearning()
    while worth.isWorthLearning() {}
    #expect(!worth.isHelping)
    var passedCount = 0
    while !worth.isWorthTrying() { passedCount += 1 }
    #expect(passedCount < 1_024)
    var triedCount = 0
    for _ in 0..<100 where worth.isWorthTrying() {
      triedCount += 1
      worth.hasHelped()
    }
    #expect(triedCount == 100)
    #expect(worth.isHelping)
  }
}
