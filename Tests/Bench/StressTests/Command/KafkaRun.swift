import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// A complete run of the kafka workload on real processes.
struct KafkaRun {
  let judgement: RunJudgement

  var result: RunResult { judgement.result }
  var violations: ProtocolViolations { result.violations }

  var anomalies: Set<KafkaAnomaly> {
    Set(judgement.check.anomalies.compactMap { $0.kind as? KafkaAnomaly })
  }

  /// The default number of operations.
  static let operationCount = 1_000

  /// Drives a node with ten clients and a fixed seed; `change` adjusts the options.
  ///
  /// - Parameter finalSeconds: the time limit of the final phase.
  init(
    _ program: String, _ arguments: [String] = [], finalSeconds: UInt64 = 60,
    _ change: (inout Options) -> Void = { _ in }
  ) throws {
    var options = Options()
    options.programArguments = arguments
    options.operationCount = Self.operationCount
    // The count ends the load, however long the machine takes for it.
    options.timeLimitSeconds = 600
    options.clientCount = 10
    options.kafka.crashRatio = 0.002
    options.isQuiet = true
    change(&options)
    var bench = try Bench(options, options.makeWorkload(seed: 1), program: program, seed: 1)
    bench.finalPhaseNanoseconds = finalSeconds * 1_000_000_000
    try bench.run()
    judgement = RunJudgement(of: bench.result, bench.record)
  }

  /// Checks the verdict and the protocol violations; a valid run must have no anomalies either.
  func expect(
    _ verdict: Verdict, violations counts: [ProtocolViolationKind: Int] = [:],
    at location: SourceLocation = #_sourceLocation
  ) {
    #expect(judgement.verdict == verdict, "\(judgement.reasons)", sourceLocation: location)
    #expect(judgement.benchFailure == nil, sourceLocation: location)
    #expect(violations.counts == counts, sourceLocation: location)
    guard verdict == .valid else { return }
    // Several nodes need not hand out offsets in real-time order.
    let hints: Set<KafkaAnomaly> = result.options.nodeCount > 1 ? [.realtimeWriteCycle] : []
    #expect(anomalies.isSubset(of: hints), sourceLocation: location)
  }
}

extension Options {
  /// Injects faults during a load of `operationCount` operations.
  ///
  /// The rate gives the faults time on a fast machine, and the count gives the nodes time on a slow one.
  mutating func inject(_ kinds: Set<FaultKind>, every seconds: Double, operationCount: Int) {
    faults.kinds = kinds
    faults.interval = seconds
    faults.onlyEffective = true
    ratePerSecond = 500
    self.operationCount = operationCount
  }
}
