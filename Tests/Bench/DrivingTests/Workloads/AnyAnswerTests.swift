import TestSupport
import Testing

@testable import MKDriving

/// Whatever a node answers, the bench judges the run and gives its reasons.
@Suite struct AnyAnswerTests {
  @Test(arguments: WorkloadName.allCases)
  func randomRepliesGetAVerdict(workload: WorkloadName) throws {
    let spools = (try Spool(), try Spool())
    var random = SeededGenerator("\(workload)")
    for _ in 0..<Effort.rounds(2) {
      var answers = RandomAnswer(
        random: SeededGenerator(seed: random.next()), extremeValueOdds: random.pick([3, 10, 100]))
      var count = Int.random(in: 1...200, using: &random)
      let run = AnsweredRun(workload, recordedIn: spools) { request in
        count -= 1
        return count == -1 ? .end : answers.next(to: request)
      }
      #expect(run.complaint(seed: random.next()) == nil)
    }
  }

  /// A run in which no request was answered successfully.
  @Test(
    arguments: WorkloadName.allCases,
    ["", #""type":"error","code":11"#, #""type":"error","code":13"#, #""type":"ok""#])
  func aRunWithoutASuccessfulOperationIsInvalid(workload: WorkloadName, members: String) throws {
    var count = 100
    var run = AnsweredRun(workload, recordedIn: (try Spool(), try Spool())) { _ in
      count -= 1
      if count < 0 { return nil }
      if count == 20 { return .end }
      return members.isEmpty ? .silence : .members(Array(members.utf8))
    }
    run.verdict = .invalid
    #expect(run.complaint() == nil)
  }
}
