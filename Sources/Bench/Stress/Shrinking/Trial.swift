import Explaining
import Checking
import Cluster
import Driving
import Foundation
import Platform

/// A run that the shrinker has played, with its outcome.
final class Trial {
  var options: Options
  let record: RunRecord
  let holding: Holding
  let judgement: RunJudgement

  var result: RunResult { judgement.result }

  private init(_ result: RunResult, _ record: RunRecord, _ holding: Holding) {
    options = result.options
    self.record = record
    self.holding = holding
    judgement = RunJudgement(of: result, record)
  }

  /// Plays a run; `nil` if a node did not start.
  static func play(_ options: Options, program: String) -> Trial? {
    let seed = options.seed ?? 0
    guard
      var bench = try? Bench(
        options, options.makeWorkload(seed: seed), program: program, seed: seed)
    else { return nil }
    // A single node has no replication to wait for.
    if options.nodeCount == 1, let timeout = options.trial?.replyTimeoutNanoseconds {
      bench.finalPhaseNanoseconds = min(bench.finalPhaseNanoseconds, 2 * timeout)
    }
    guard (try? bench.run()) != nil else { return nil }
    return Trial(bench.result, bench.record, bench.load.router.holding)
  }

  /// Plays several runs at once.
  static func playAll(_ runs: [Options], program: String) -> [Trial?] {
    let trials = runs.map { _ in Place() }
    var threads: [SystemThread] = []
    for (number, options) in runs.enumerated() {
      let work = { trials[number].trial = play(options, program: program) }
      // If no thread can be started, this one does the work.
      if let thread = try? SystemThread.start(work) { threads.append(thread) } else { work() }
    }
    for thread in threads { thread.join() }
    return trials.map(\.trial)
  }

  /// A thread's result, which is read after the thread has ended.
  private final class Place {
    var trial: Trial?
  }
}

extension RunJudgement {
  /// The names of the violations and anomalies that keep the run from being valid, fatal ones first.
  var complaints: [String] {
    func faults(_ consequences: [ProtocolViolationKind.Consequence]) -> [String] {
      result.faults.kinds.filter { consequences.contains($0.consequence) }.map(\.name)
    }
    func anomalies(_ isMeant: (AnomalyConsequence) -> Bool) -> [String] {
      // A run in which nothing was added has no stable element either.
      check.anomalies
        .filter { isMeant($0.consequence) && $0.kind as? SetAnomaly != .nothingStable }
        .map { $0.kind.rawValue }
    }
    return faults([.mutesNode, .failsTest]) + anomalies { $0 == .invalid }
      + (result.options.isStrict
        ? anomalies { $0 == .beyond } + toleratedProtocolViolations.map(\.name) : [])
      + anomalies { if case .unknown = $0 { true } else { false } } + faults([.leavesVerdictOpen])
  }
}
