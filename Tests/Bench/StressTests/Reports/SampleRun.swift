@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKPlatform
@testable import MKStress

/// A synthetic run for the tests of reports; by default nothing has happened in it.
struct SampleRun {
  var options = Options()
  var program = "/opt/a<b/node"
  var seed: UInt64 = 42
  var figures = LoadFigures(of: WorkloadName.kafka.kindNames, startedAt: 0)
  var timeline = Timeline(kindCount: 3, start: 0)
  var faults = ProtocolViolations()
  var final = FinalPhaseFigures()
  var network = NetworkCounts(nodeCount: 1)
  var kinds = MessageKinds()
  var injectedFaults: [InjectedFault] = []
  var usage = NodeProcess.Usage()
  var check = Judgement(anomalies: [], counts: [], names: [])
  var operationCount = 0
  var isStoppedEarly = false

  var judgement: RunJudgement {
    let ending = NodeProcess.Ending(cause: .signal(9), usage: usage)
    let requests = RequestOutcomes(options.workload.description.rpcs, nodeCount: options.nodeCount)
    let result = RunResult(
      options: options, workload: options.makeWorkload(seed: seed).description, program: program,
      seed: seed, figures: figures, timeline: timeline.intervals, violations: faults,
      requests: requests, loadRequests: requests, crossCheck: CrossCheck(), final: final,
      network: network, messageKinds: kinds.names,
      injectedFaults: injectedFaults,
      nodes: [NodeOutcome(name: "n0", ending: ending, stderrTail: ["panic: oops"])],
      isInterrupted: true, isStoppedEarly: isStoppedEarly)
    return RunJudgement(check, of: result, operationCount: operationCount, analysisSeconds: 0.25)
  }

  /// A run of one node with load, a protocol violation, an anomaly and a condition that fails.
  static func failed() throws -> SampleRun {
    var run = SampleRun()
    run.addLoad()
    run.addFindings()
    run.options.assertions = [try Assertion(parsing: "p99<1ms")]
    return run
  }

  /// Adds a thousand operations in two seconds, two of which fail.
  mutating func addLoad() {
    options.clientCount = 5
    operationCount = 1010
    for index in 0..<1000 {
      let kind = index % 50 == 0 ? 2 : index % 2 == 0 ? 1 : 0
      let outcome: Outcome = index == 7 ? .fail : index == 9 ? .info : .ok
      let latency = UInt64(100_000 + index * 1000)
      let now = Instant(nanoseconds: UInt64(index + 1) * 2_000_000)
      figures.record(kind, outcome: outcome, nanoseconds: latency, at: now)
      timeline.record(kind, outcome: outcome, nanoseconds: latency)
      _ = timeline.advance(to: now)
    }
    figures.requestCount = 1200
    figures.replyCount = 1100
    figures.requestByteCount = 100_000
    figures.replyByteCount = 90_000
    figures.measuredSeconds = 2
    figures.nodeProcessorSeconds = 0.75
    figures.benchProcessorSeconds = 1.5
    timeline.finish(at: 2_000_000_000)
    final = FinalPhaseFigures(
      seconds: 0.5, subjectCount: 30, readerCount: 5, finishedReaderCount: 4,
      successfulReaderCount: 4)
    usage = NodeProcess.Usage(
      userSeconds: 0.5, systemSeconds: 0.25, peakMemoryByteCount: 20_000_000)
  }

  private mutating func addFindings() {
    faults.add(
      .notJSON, of: "n0", time: 1_500_000, detail: "expected a value",
      line: Array("<got> it".utf8).bytes)
    let line = ExplainedLine(
      time: 1_204_518_000, client: 3, direction: .reply, text: "[4,\"<x>\"]",
      omittedBefore: 10, omittedAfter: 0, mark: 1..<2, note: "here")
    let explanation = Explanation(summary: "Value 3 is gone & lost.", lines: [line])
    check = Judgement(
      anomalies: [Anomaly(kind: KafkaAnomaly.lostWrite, count: 12, explanations: [explanation])],
      counts: [OperationCounts(ok: 3, fail: 0, info: 1)], names: ["send"])
  }

  /// A run of three nodes, in which n0 is partitioned while it sends two of its three messages to n1.
  static func cluster() throws -> SampleRun {
    var run = try failed()
    run.options.nodeCount = 3
    var network = ClusterNetwork(NetworkOptions(nodeCount: 3), seed: 1)
    let kind = run.kinds.kind(ofType: Array("gossip".utf8).bytes)
    let line = Array("{}".utf8)
    var random = SplitMix64(seed: 1)
    var links = Links(endpointCount: 3)
    links.insert(from: 0, to: 1)
    for time in 1...3 as ClosedRange<UInt64> {
      if time == 2 { network.cut(links, at: Instant(nanoseconds: time)) }
      network.send(
        line.bytes, from: .node(0), to: .node(1), at: Instant(nanoseconds: time), kind: kind)
      while network.nextDelivery(until: Instant(nanoseconds: time)) != nil {}
    }
    run.network = network.counts
    run.injectedFaults = [
      InjectedFault(.kill([2]), start: 1_000_000, end: 2_000_000),
      InjectedFault(
        .partition(Grudge(.minorityThird, nodeCount: 3, random: &random)), start: 3_000_000),
    ]
    return run
  }
}
