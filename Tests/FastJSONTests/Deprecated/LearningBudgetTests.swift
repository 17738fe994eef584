import Testing

@testable import FastJSON

/// Shapes are learned and matched while that saves time, and only rarely otherwise.
@Suite struct LearningBudgetTests {
  @Test func uniqueShapesAreRarelyMatchedOrLearned() {
    var budget = LearningBudget()
    var triedCount = 0
    var learnedCount = 0
    for _ in 0..<10_240 {
      if budget.shouldTry() { triedCount += 1 }
      if budget.shouldLearn() { learnedCount += 1 }
    }
    #expect(8...30 ~= triedCount)
    #expect(8...30 ~= learnedCount)
  }

  @Test func matchingResumesWhenShapesRepeat() {
    var budget = LearningBudget()
    while budget.shouldLearn() {}
    #expect(!budget.isEffective)
    var passedCount = 0
    while !budget.shouldTry() { passedCount += 1 }
    #expect(passedCount < 1_024)
    var triedCount = 0
    for _ in 0..<100 where budget.shouldTry() {
      triedCount += 1
      budget.recordMatch()
    }
    #expect(triedCount == 100)
    #expect(budget.isEffective)
  }
}
