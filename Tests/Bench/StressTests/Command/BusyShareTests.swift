import Foundation
import TestSupport
import Testing

/// The shares of processor time in real runs.
@Suite(.waiting) struct BusyShareTests {
  private static let loadSeconds = 0.3

  /// With the kill, the last operation completes long before the load ends.
  @Test(arguments: ["", "--nemesis kill --effective-partitions --nemesis-interval 1000"])
  func aShareIsRelativeToTheWholeLoad(faults: String) throws {
    let folder = try TemporaryFolder()
    let line = "-w echo --time-limit \(Self.loadSeconds) --seed 1 --json r.json \(faults)"
    let start = ContinuousClock.now
    _ = try StressProcess.run(line.split(separator: " ").map(String.init), in: folder.path)
    let runSeconds = (ContinuousClock.now - start) / .seconds(1)
    let json = try #require(FileManager.default.contents(atPath: folder.path + "/r.json"))
    let result = try #require(try JSONSerialization.jsonObject(with: json) as? [String: Any])
    // The bench's share is that of one thread.
    #expect(try #require(result["bench_busy_share"] as? Double) < 1.01)
    let share = try #require(result["node_busy_share"] as? Double)
    let seconds = try #require(result["node_cpu_seconds"] as? Double)
    #expect(share * Self.loadSeconds <= seconds && seconds <= share * runSeconds)
  }
}
