import Foundation
import TestSupport
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

/// The seconds that real runs report.
@Suite(.waiting) struct TimelineEndToEndTests {
  /// The history has the time of each completion, however slow the machine is.
  @Test(arguments: [1, 200]) func anOperationCountsInTheSecondOfItsCompletion(rate: Int) throws {
    var options = Options()
    (options.workload, options.clientCount) = (.echo, 1)
    (options.ratePerSecond, options.operationCount) = (Double(rate), 3 * rate + 1)
    let run = try WorkloadRun(EchoWorkload.self, fault: "correct", options)
    let start = Int64(run.result.figures.startedAt.nanoseconds)
    let seconds = run.history.operations.map { Int(($0.completed - start) / 1_000_000_000) }
    let counts = run.result.timeline.map(\.operationCount)
    #expect(counts.count >= 3)
    #expect(counts == counts.indices.map { second in seconds.count { $0 == second } })
  }

  @Test func anOperationThatAKillEndsCountsInTheSecondOfTheKill() throws {
    var options = Options()
    let program = StressProcess.product("FaultyNode")
    (options.program, options.programArguments) = (program, ["correct"])
    (options.workload, options.clientCount, options.isQuiet) = (.echo, 1, true)
    var bench = try Bench(options, options.makeWorkload(seed: 1), program: program, seed: 1)
    try bench.initialize()
    let start = bench.setTime()
    bench.load.beginMainPhase(at: start)
    bench.load.beginDue()
    bench.load.advance(to: start + 1_500_000_000, timeoutTime: start)
    bench.apply(.kill([0]))
    bench.load.endMainPhase()
    let counts = bench.load.timeline.intervals.map(\.operationCount)
    #expect(counts == [0, 1])
  }

  @Test(arguments: ["2", "2.5"]) func eachFullSecondHasOneProgressLine(limit: String) throws {
    try repeatingAfterStalls {
      let folder = try TemporaryFolder()
      let run = try StressProcess.run(
        ["-w", "echo", "--rate", "100", "--time-limit", limit, "--json", "r.json"], in: folder.path)
      let json = try #require(FileManager.default.contents(atPath: folder.path + "/r.json"))
      let result = try #require(try JSONSerialization.jsonObject(with: json) as? [String: Any])
      let timeline = try #require(result["timeline"] as? [[String: Any]])
      let counts = timeline.filter { $0["seconds"] as? Double == 1 }.map { $0["echo"] as? Int ?? 0 }
      // A bench that does not run for a second shows only the latest of the seconds that have ended.
      let hasLongLatency = timeline.contains { $0["max"] as? Int ?? 0 > 900_000_000 }
      if hasLongLatency || counts.count > 2 || counts.contains(where: { $0 < 10 }) { throw Stall() }
      let lines = run.errors.matches(of: /(\d+) s +(\d+) ops\/s/)
      #expect(lines.map(\.1) == ["1", "2"], "\(run)")
      #expect(lines.map { Int($0.2) } == counts, "\(run)")
    }
  }
}
