import TestSupport
import Testing

@testable import Checking
@testable import Driving
@testable import Stress

/// Nodes of lin-kv with known faults, through the whole bench.
@Suite(.waiting) struct LinKVVerdictTests {
  @Test(
    arguments: [
      ("correct", false, []), ("stale-read", true, []), ("drop", true, []),
      ("cas-from-anything", true, []), ("invent", true, []), ("null-for-missing", false, []),
    ] as [(String, Bool, Set<String>)])
  func aNodeIsInvalidIfItsOperationsHaveNoOrder(
    fault: String, isInvalid: Bool, beyond: Set<String>
  ) throws {
    var options = Options()
    options.workload = .linKV
    options.clientCount = 8
    options.operationCount = 2000
    let run = try WorkloadRun(
      LinKVWorkload(nodeCount: 1, latency: 0, seed: 1), fault: fault, options)
    #expect(run.result.faults.kinds.isEmpty)
    let judgement = run.history.judge(requests: run.record.requests, replies: run.record.replies)
    #expect(judgement.verdict == (isInvalid ? .invalid : .valid))
    #expect(judgement.invalidKinds == (isInvalid ? ["not-linearizable"] : []))
    #expect(judgement.beyondKinds == beyond)
  }
}
