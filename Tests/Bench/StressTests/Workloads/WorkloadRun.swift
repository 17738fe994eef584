import Foundation
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining

/// A complete run of a workload on faulty nodes, so that its history can be judged in more than one way.
struct WorkloadRun<History: ExplainedHistory> {
  let history: History
  let record: RunRecord
  let result: RunResult

  /// Drives nodes with a fault from a fixed seed.
  init<W: Workload & ~Copyable>(
    _ type: W.Type, fault: String, _ options: Options,
    changeForWorkload change: (inout Options) -> Void = { _ in }
  ) throws where W.History == History {
    var options = options
    // A program that is named explicitly does not get the default node's arguments.
    options.program = StressProcess.product("FaultyNode")
    options.programArguments = [fault]
    // The count ends the load, however long the machine takes for it.
    options.timeLimitSeconds = 600
    options.isQuiet = true
    var workloadOptions = options
    change(&workloadOptions)
    let workload = workloadOptions.makeWorkload(seed: 1)
    var bench = try Bench(
      options, workload, program: StressProcess.product("FaultyNode"), seed: 1)
    try bench.run()
    let session = try #require(workload as? WorkloadSession<W>)
    history = session.workload.history
    record = bench.record
    result = bench.result
  }
}

extension Judgement {
  /// The kinds that make the run invalid, and those that Maelstrom ignores although no correct node has them.
  var invalidKinds: Set<String> {
    Set(anomalies.filter { $0.consequence == .invalid }.map { $0.kind.rawValue })
  }
  var toleratedKinds: Set<String> { Set(tolerated.map { $0.kind.rawValue }) }
}
