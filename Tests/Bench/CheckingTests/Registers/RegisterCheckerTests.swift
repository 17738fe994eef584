import Testing

@testable import MKChecking
@testable import MKExplaining

/// The checker of lin-kv: each rule and its nearest legal neighbour, and explanations.
struct RegisterCheckerTests {
  private let noOrder = ["not-linearizable": 1]

  @Test func aReadReturnsTheLastWrite() {
    RegisterRun().write(0, 1).write(1, 2).read(2, 2).expect([:])
    RegisterRun().write(0, 1).write(1, 2).read(2, 1).expect(noOrder, .invalid)
  }

  @Test func overlappingOperationsMayTakeEitherOrder() {
    for value in [UInt32(1), 2] {
      RegisterRun().write(0, 1, time: 1...10).write(1, 2, time: 2...9).read(2, value, time: 11...12)
        .expect([:])
      RegisterRun().write(0, 1).write(1, 2, time: 5...9).read(2, value, time: 6...8).expect([:])
    }
  }

  @Test func aLaterReadSeesTheWriteThatAnEarlierOneSaw() {
    // The write overlaps both reads, but the second began after the first had ended.
    RegisterRun().write(0, 1, time: 1...2).read(2, 2, time: 4...5).read(3, 1, time: 6...7)
      .write(1, 2, time: 3...9)
      .expect(noOrder)
    RegisterRun().write(0, 1, time: 1...2).read(2, 2, time: 4...5).read(3, 1, time: 5...7)
      .write(1, 2, time: 3...9)
      .expect([:])
  }

  @Test func aCompareAndSetThatSucceededFoundItsValue() {
    RegisterRun().write(0, 1).cas(1, 1, 2).read(2, 2).expect([:])
    RegisterRun().write(0, 1).cas(1, 3, 2).expect(noOrder)
    // Only one of two concurrent operations from the same value can succeed.
    RegisterRun().write(0, 1, time: 1...2).cas(1, 1, 2, time: 3...8).cas(2, 1, 3, time: 4...9)
      .expect(noOrder)
    RegisterRun().write(0, 1, time: 1...2).cas(1, 1, 2, time: 3...8).cas(2, 2, 3, time: 4...9)
      .read(3, 3, time: 10...11)
      .expect([:])
  }

  @Test func aRefusedWriteHasNoEffect() {
    RegisterRun().write(0, 1).write(1, 2, .fail).read(2, 2).expect(noOrder)
  }

  @Test func anUnansweredWriteTakesEffectAtMostOnceAtAnyLaterTime() {
    RegisterRun().write(0, 2, .info).write(1, 1).read(1, 1).read(1, 2).expect([:])
    RegisterRun().write(0, 2, .info).write(1, 1).read(1, 2).write(1, 1).read(1, 2).expect(noOrder)
    RegisterRun().write(0, 2, .info).write(0, 2, .info).write(1, 1).read(1, 2).write(1, 1)
      .read(1, 2)
      .expect([:])
    RegisterRun().read(1, 2).write(0, 2, .info).expect(noOrder)
  }

  @Test func keysAreJudgedIndependently() {
    RegisterRun().write(0, 1, key: 3).write(0, 2, key: 5).read(0, 1, key: 3).read(0, 2, key: 5)
      .read(0, 2, key: 3).read(0, 1, key: 5).read(0, 1, key: 5)
      .expect(["not-linearizable": 2])
  }

  @Test func aNullReadIsLinearizableButReported() {
    RegisterRun().read(0, nil).write(0, 1).read(1, nil).read(1, 1).expect(["null-read": 1], .valid)
    RegisterRun().write(0, 1, time: 1...5).read(1, nil, time: 5...6).expect([:])
  }

  @Test func tooManyConcurrentWritesAreLeftUndecided() {
    let run = RegisterRun()
    for client in 0..<UInt32(64) { run.write(client, client, time: 1...100) }
    run.write(99, 1, time: 1...100).expect(["undecided": 1], .unknown)
  }

  @Test func manyUnansweredWritesOfFewValuesAreDecided() {
    // Each doubles the possible orders, but few of them lead to different states.
    let run = RegisterRun()
    for round in 0..<UInt32(50) {
      run.write(0, round % 5, .info).write(1, round % 3).read(2, round % 3)
    }
    run.expect([:])
  }

  // MARK: Explanations

  @Test func aStaleReadAmongManyIsExplainedByTwoOperations() throws {
    let run = RegisterRun()
    for round in 0..<UInt32(100) {
      run.write(0, round % 5)
      run.read(1, round % 5)
      run.cas(2, round % 5, (round + 1) % 5)
    }
    run.write(0, 1)
    run.read(1, 1)
    run.write(2, 3)
    run.read(4, 1)
    let explanation = try #require(run.judge().explanation("not-linearizable"))
    #expect(
      explanation.summary
        == "Key 0: 2 operations have no valid order, whatever the key held before; the last to end "
        + "is the read of 1 by c4 on n1.")
    #expect(explanation.lines.map(\.marked) == ["3", "", "", "1"])
  }

  @Test func anUnwrittenValueIsExplainedByItsReadAlone() throws {
    let run = RegisterRun().write(0, 1).read(1, 4).write(0, 4)
    let explanation = try #require(run.judge().explanation("not-linearizable"))
    #expect(
      explanation.summary
        == "Key 0: the read of 4 by c1 on n1 is impossible, because no operation that had "
        + "begun could have left 4 there.")
    #expect(explanation.lines.map(\.marked) == ["", "4"])
  }

  @Test func aCompareAndSetOnAnUnsetKeyIsNamed() throws {
    let run = RegisterRun().cas(0, 1, 2).write(0, 1).cas(0, 1, 2)
    let explanation = try #require(run.judge().explanation("not-linearizable"))
    #expect(explanation.summary.contains("cas from 1 to 2 by c0 on n0"))
  }

  @Test func unrecordedOperationsAreReconstructed() throws {
    let run = RegisterRun().write(0, 1).write(0, 2).cas(1, 1, 3)
    let judgement = run.history.judge()
    let explanation = try #require(judgement.explanation("not-linearizable"))
    #expect(
      explanation.lines.map(\.text)
        == [
          "write of 2 on key 0", "write_ok", "cas from 1 to 3 on key 0", "cas_ok",
        ].map { "(not recorded) " + $0 })
  }

  @Test func inventedValuesAreInterned() {
    var history = RegisterHistory()
    let value = history.inventedValue(Array(#""x""#.utf8))
    #expect(history.inventedValue(Array(#""x""#.utf8)) == value)
    #expect(history.inventedValue(Array(#""y""#.utf8)) == value + 1)
    #expect(history.name(value) == #""x""#)
    #expect(history.name(RegisterHistory.unset) == "null" && history.name(3) == "3")
  }
}
