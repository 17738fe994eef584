import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKStress

/// The warnings about a type of request that succeeded at times count all its failures.
@Suite struct RequestWarningsTests {
  /// A number of consecutive requests with one outcome; nil stands for success.
  typealias Series = (count: Int, failure: RequestOutcomes.Failure?)

  private let workload = WorkloadName.uniqueIDs.description

  /// Returns the outcomes of nodes that each get one request in each interval.
  private func outcomes(_ nodes: [Series]..., interval: Int64 = 1_000_000_000) -> RequestOutcomes {
    var outcomes = RequestOutcomes(workload.rpcs, nodeCount: nodes.count)
    for (node, series) in nodes.enumerated() {
      let failures = series.flatMap { repeatElement($0.failure, count: $0.count) }
      for (index, failure) in failures.enumerated() {
        let time = Int64(index) * interval
        if let failure {
          outcomes[0, node].record(failure, begun: time, ended: time + 1)
        } else {
          outcomes[0, node].recordSuccess(begun: time)
        }
      }
    }
    return outcomes
  }

  private func warnings(_ outcomes: RequestOutcomes, faults: [InjectedFault] = []) -> [String] {
    var outcomes = outcomes
    outcomes.excuse(by: Disturbances(faults: faults), in: workload)
    return outcomes.warnings(
      besides: UnservedRequests.find(in: outcomes), areTimeoutsExpected: !faults.isEmpty,
      decidingRun: nil)
  }

  @Test func theFailuresBeforeTheLastSuccessAreCountedToo() {
    let flaky: [Series] = [(50, .error(13)), (1, .timeout), (30, nil), (3, .error(13))]
    let warning =
      "108 of 168 generate requests on n0, n2 failed, including the last 6: 106 got error 13, "
      + "2 timed out."
    #expect(warnings(outcomes(flaky, [(9, nil)], flaky)) == [warning])
  }

  @Test func theLastFailuresOfSeveralTrialsAreNotCalledOneSeries() {
    let trial = outcomes([(30, nil), (2, .error(13))])
    var sum = trial
    sum.add(trial)
    let warning =
      "4 of 64 generate requests on n0 failed, including 4 at the end of a trial: 4 got error 13."
    #expect(warnings(sum) == [warning])
  }

  @Test(arguments: [nil, RequestOutcomes.Failure.error(22)])
  func aRefusalBeforeAFaultIsNoUnexplainedFailure(last: RequestOutcomes.Failure?) {
    let outcomes = outcomes([(39, nil), (1, last), (2, .timeout)])
    #expect(warnings(outcomes, faults: [InjectedFault(.pause([0]), start: 39_500_000_000)]) == [])
    #expect(warnings(outcomes).map { $0.contains("including the last") } == [true])
  }

  /// The requests of a closed loop can begin at the same instant.
  @Test(arguments: [0, 1_000] as [Int64])
  func failuresRightAfterARefusalGetAWarning(interval: Int64) {
    let outcomes = outcomes([(30, nil), (1, .error(22)), (5, .error(13))], interval: interval)
    #expect(warnings(outcomes).map { $0.hasPrefix("6 of 36 generate requests") } == [true])
  }

  @Test(arguments: [11, 13, 20, 22, 1000] as [Int64])
  func aTypeThatNearlyAlwaysFailsGetsOneWarningWhateverTheError(code: Int64) {
    let warning =
      "1,200 of 1,203 generate requests on n0 failed, including the last 1,200: 1,200 got error "
    #expect(warnings(outcomes([(3, nil), (1_200, .error(code))])) == [warning + "\(code)."])
  }

  @Test(arguments: [(1, 99, true), (1, 98, false), (2, 198, true), (2, 197, false)])
  func nearlyAlwaysMeans99PercentOf100RequestsOnAllNodes(
    okCount: Int, refusalCount: Int, isReported: Bool
  ) {
    let outcomes = outcomes([(okCount, nil)], [(refusalCount, .error(11))])
    #expect(warnings(outcomes).count == (isReported ? 1 : 0))
  }

  @Test func anUnservedNodeDoesNotHideTheRefusalsOfTheOthers() {
    let outcomes = outcomes([(1, nil), (200, .error(22))], [(5, .error(10))])
    #expect(warnings(outcomes).map { $0.hasPrefix("205 of 206 generate requests") } == [true])
  }
}
