import Explaining
import Checking
import Cluster
import Driving
import Platform

extension RunJudgement {
  /// Checks a run's history, and adds the relevant messages between nodes to each explanation.
  init(of result: RunResult, _ record: RunRecord) {
    let clock = MonotonicClock()
    var check = record.workload.judge(record.requests, record.replies, result.isCutShort)
    // In a short run, a correct node may refuse all operations of a kind.
    if result.options.replay != nil { check.allowFailedKinds() }
    func explainer() -> MessageExplainer {
      MessageExplainer(
        record.messages, between: result.network.endpoints, requests: record.requests,
        replies: record.replies)
    }
    if !check.anomalies.isEmpty {
      let counts: MessageCounts = result.network.servers
      explainer().review(
        &check, faults: result.injectedFaults, hasLosses: counts.hasLosses,
        isSilent: result.options.nodeCount > 1 && counts.sent == 0)
    }
    self.init(
      check, of: result, operationCount: record.workload.operationCount(),
      analysisSeconds: clock.now().seconds(since: 0))
    failures = result.failures.reports(
      requests: record.requests, replies: record.replies, timeoutCount: result.figures.timeoutCount,
      explainer())
  }
}
