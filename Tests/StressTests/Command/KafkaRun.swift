import Foundation

@testable import Checking
@testable import Cluster
@testable import Driving
@testable import Stress

/// A whole run of the kafka workload on real processes, and what came of it.
struct KafkaRun {
  let judgement: RunJudgement

  var result: RunResult { judgement.result }
  var faults: ProtocolFaults { result.faults }

  var anomalies: Set<KafkaAnomaly> {
    Set(judgement.check.anomalies.compactMap { $0.kind as? KafkaAnomaly })
  }

  /// What is built stands beside the program that runs the tests.
  static let products = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
    .deletingLastPathComponent()

  /// Nodes in other languages.
  static let fixtures = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent().appendingPathComponent("Fixtures")

  /// How many operations a run has unless it says otherwise.
  static let operationCount = 2_000

  /// Drives the node in `program` through these operations of ten clients, unless `change` says otherwise,
  /// always from the same seed.
  ///
  /// - Parameter finalSeconds: how long clients look for records that they have not seen; where some are
  ///   never shown, so long they look.
  init(
    _ program: URL, _ arguments: [String], finalSeconds: UInt64 = 10,
    _ change: (inout Options) -> Void
  ) throws {
    var options = Options()
    options.programArguments = arguments
    options.operationCount = Self.operationCount
    // The count ends the load, however long the machine takes for it.
    options.timeLimitSeconds = 600
    options.clientCount = 10
    options.kafka.crashRatio = 0.001
    options.isQuiet = true
    change(&options)
    var bench = try Bench(options, options.makeWorkload(seed: 1), program: program.path, seed: 1)
    bench.finalPhaseNanoseconds = finalSeconds * 1_000_000_000
    try bench.run()
    judgement = RunJudgement(of: bench.result, bench.record)
  }
}

extension Options {
  /// Lets faults strike during so many operations.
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
