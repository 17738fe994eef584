import TestSupport
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Nodes of lin-kv with known faults, end to end.
@Suite(.waiting) struct LinKVVerdictTests {
  @Test(arguments: [
    ("correct", false), ("stale-read", true), ("drop", true), ("cas-from-anything", true),
    ("invent", true), ("null-for-missing", false),
  ])
  func aHistoryThatIsNotLinearizableIsInvalid(fault: String, isInvalid: Bool) throws {
    var options = Options()
    options.workload = .linKV
    options.clientCount = 8
    options.operationCount = 2000
    // This latency only lets clients wait a minute rather than a second.
    let run = try WorkloadRun(LinKVWorkload.self, fault: fault, options) {
      $0.network.latency = 6000
    }
    #expect(run.result.violations.kinds.isEmpty)
    let judgement = run.history.judge(requests: run.record.requests, replies: run.record.replies)
    #expect(judgement.verdict == (isInvalid ? .invalid : .valid))
    #expect(judgement.invalidKinds == (isInvalid ? ["not-linearizable"] : []))
    #expect(judgement.toleratedKinds.isEmpty)
  }
}
