import TestSupport
import Testing

@testable import MKChecking
@testable import MKExplaining

/// The checker of g-counter and pn-counter: each rule and its nearest legal neighbour, explanations,
/// and a naive twin.
struct CounterCheckerTests {
  @Test func theSumOfAllAddsIsValid() {
    CounterRun().add(0, 4).add(1, -5).read(0, -1).read(0, -1, isFinal: true)
      .read(1, -1, isFinal: true)
      .expect([:], .valid)
  }

  @Test func anAddWithoutAnAnswerMayCountOrNot() {
    for (value, expected) in [(Int64(4), 0), (7, 0), (5, 1), (3, 1), (8, 1)] {
      let run = CounterRun().add(0, 4).add(1, 3, .info).read(0, value, isFinal: true)
      #expect(run.judge().counts["wrong-final-read", default: 0] == expected, "\(value)")
    }
  }

  @Test func anAddThatWasRefusedDoesNotCount() {
    CounterRun().add(0, 4, .fail).add(0, 1).read(0, 5, isFinal: true)
      .expect(["wrong-final-read": 1, "impossible-read": 1], .invalid)
  }

  @Test func onlyFinalReadsMustBeAcceptableSums() {
    CounterRun().add(0, 4).read(0, 3).read(0, 4, isFinal: true).expect([:], .valid)
    CounterRun().add(0, 4).read(0, 4).read(0, 3).read(0, 4, isFinal: true)
      .expect(["read-went-back": 1], .valid)
  }

  @Test func withNegativeDeltasACounterMayDecrease() {
    CounterRun().add(0, 4).read(0, 4).add(0, -1).read(0, 3).read(0, 3, isFinal: true).expect([:])
  }

  @Test func aReadOutsideThePossibleSumsIsImpossible() {
    for value in [Int64.min, -3, -2, 4, 5, .max] {
      CounterRun().add(0, 4).add(1, -2).read(0, value).read(0, 2, isFinal: true)
        .expect((-2...4).contains(value) ? [:] : ["impossible-read": 1], .valid)
    }
  }

  @Test func differentAcceptableSumsHaveNotConverged() {
    CounterRun().add(0, 4).add(1, 3, .info).read(0, 4, isFinal: true).read(1, 7, isFinal: true)
      .expect(["not-converged": 1], .valid)
  }

  @Test func finalSumsAreNotCheckedInARunThatWasCutShort() {
    let run = CounterRun().add(0, 4).read(0, 0, isFinal: true)
    #expect(run.judge().verdict == .invalid)
    #expect(run.judge(isCutShort: true).verdict == .unknown)
    #expect(run.judge(isCutShort: true).counts.isEmpty)
  }

  @Test func anExplanationGivesTheExpectedSum() throws {
    let run = CounterRun().add(0, 40).add(1, 30).add(2, 4).read(0, 44, isFinal: true)
      .read(1, 70, isFinal: true)
    let judgement = run.judge()
    #expect(judgement.figure("acceptable") == "([74 74])")
    #expect(judgement.figure("final-reads") == "(44 70)")
    let anomaly = try #require(judgement.anomalies.first)
    #expect(
      anomaly.explanations.map(\.summary) == [
        "The final read by c0 on n0 returned 44, but the acknowledged adds sum to 74.",
        "The final read by c1 on n1 returned 70, but the acknowledged adds sum to 74.",
      ])
    #expect(anomaly.explanations.first?.lines.map(\.marked) == ["4", "", "44"])
  }

  @Test func ofSeveralNodesWithTheMissingSumNoneIsNamed() {
    let run = CounterRun()
    for client in 0..<UInt32(3) { run.add(client, 40) }
    run.read(2, 80, isFinal: true)
    let summary = run.judge().explanation("wrong-final-read")?.summary ?? ""
    #expect(summary.hasSuffix("the acknowledged adds sum to 120."))
  }

  @Test func checkerAndNaiveTwinAgree() throws {
    var random = SeededGenerator()
    var occurred: [String: Int] = [:]
    for _ in 0..<Effort.fullRounds(800) {
      let run = CounterRun()
      run.fill(&random)
      let counts = run.judge().counts
      for (kind, count) in counts { occurred[kind, default: 0] += count }
      try #require(counts == run.naiveCounts().filter { $0.value > 0 })
    }
    for kind in CounterAnomaly.allCases {
      #expect(occurred[kind.rawValue, default: 0] > 50, "\(kind)")
    }
  }
}
