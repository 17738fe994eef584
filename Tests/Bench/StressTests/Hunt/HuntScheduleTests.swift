import Foundation
import MKCommandOptions
import TestSupport
import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKStress

/// The command line of a hunt, and the schedules that it draws.
@Suite struct HuntScheduleTests {
  private func trials(_ command: String, count: Int = 200) throws -> [Options] {
    let schedule = try #require(
      try HuntCommand.parse(command.split(separator: " ").map(String.init)))
    return (0..<count).map { schedule.options(ofTrial: $0) }
  }

  private func delays(_ options: Options) -> RandomDelays {
    if case .delayed(let delays)? = options.held { delays } else { RandomDelays(seed: 0) }
  }

  @Test func aSeedDeterminesEveryTrial() throws {
    let runs = try ["7", "7", "8"].map { try trials("3c --seed " + $0) }
    #expect(runs[0] == runs[1] && !zip(runs[0], runs[2]).contains { $0 == $1 })
  }

  @Test(
    arguments: [
      ("5b", 2, [], 5000), ("3b", 5, [], 50), ("3d", 25, [.partition], 500),
      ("4 --nemesis kill", 3, [.partition, .kill], 500), ("-w lin-kv --node-count 3", 3, [], 500),
    ] as [(String, Int, Set<FaultKind>, Int)])
  func trialsAreFairToTheChallenge(
    command: String, nodeCount: Int, faults: Set<FaultKind>, operationCountMax: Int
  ) throws {
    let trials = try trials(command + " --seed \(TestSeed.value)")
    #expect(Set(trials.flatMap(\.faults.kinds)) == faults)
    let isFair = trials.allSatisfy { trial in
      trial.nodeCount == nodeCount && trial.network.isInstant && trial.assertions.isEmpty
        && trial.availability == nil && trial.operationCount ?? .max <= operationCountMax
        && trial.timeLimitSeconds < 10 && delays(trial).holdMilliseconds < 4000
    }
    #expect(isFair, "seed \(TestSeed.value)")
  }

  @Test func theFirstSixTrialsAreShortAndHaveEveryKindOfSchedule() throws {
    let trials = try trials("4 --seed \(TestSeed.value)", count: 6)
    let kinds: [(Options) -> Bool] = [
      { $0.ratePerSecond == nil }, { $0.staleness == .worst }, { !$0.faults.kinds.isEmpty },
      { delays($0).holdShare > 0 }, { delays($0).latencyMilliseconds > 0 },
      { delays($0).reorderShare > 0 },
    ]
    #expect(
      kinds.allSatisfy { trials.contains(where: $0) }
        && trials.allSatisfy { $0.timeLimitSeconds < 2 })
  }

  @Test(arguments: WorkloadName.allCases)
  func theReplayFileOfATrialHasValidOptions(workload: WorkloadName) throws {
    let file = try trials("-w \(workload.rawValue)", count: 1)[0].replayFile
    let head = try JSONSerialization.jsonObject(with: Data(file.utf8)) as? [String: [String]]
    #expect(try Options.table.parsed(head?["options"] ?? []).workload == workload)
  }

  @Test func aChallengeKeepsItsConsistencyModel() throws {
    #expect(try trials("6c", count: 1)[0].transactions.models.names == ["read-committed"])
  }

  @Test(arguments: ["7z", "5b -w echo", "5b --rate 10", "5b --time-limit 0", "5b node.py"])
  func anInvalidCommandLineIsRefused(command: String) {
    #expect(throws: UsageError.self) { try trials(command) }
  }
}
