import CommandOptions
import Foundation
import TestSupport
import Testing

@testable import Checking
@testable import Driving
@testable import Explaining
@testable import Stress

/// Whole hunts; scripts/hunt-table runs all nodes of Tests/Fixtures/Hunt with many seeds.
///
/// A hunt that must find something has no effective time limit, so a busy machine only makes it take longer.
@Suite(.waiting) struct HuntTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func hunt(
    _ command: String, node: [String] = [],
    signals: [(number: Int32, moment: StressProcess.Moment)] = []
  ) throws -> (run: StressProcess.Result, json: [String: Any]) {
    let words = "hunt \(command) --seed 1 --shrink-time 1 --json hunt.json --report hunt.html"
    let run = try StressProcess.run(
      words.split(separator: " ").map(String.init) + node, in: folder.path, signals: signals)
    let data = FileManager.default.contents(atPath: folder.path + "/hunt.json") ?? Data("{}".utf8)
    return (run, try JSONSerialization.jsonObject(with: data) as? [String: Any] ?? [:])
  }

  private func fixture(_ mistake: String, _ variant: String) -> [String] {
    ["--bin", StressProcess.fixture("Hunt/node.py"), "--", mistake, variant]
  }

  private func faultyNode(_ fault: String, _ workload: String) -> [String] {
    ["--bin", StressProcess.product("FaultyNode"), "--", fault, workload]
  }

  @Test func aViolationIsReportedOnOneScreenAndReplays() throws {
    let node = faultyNode("repeat-id", "unique-ids")
    let (run, json) = try hunt("-w unique-ids --time-limit 600", node: node)
    let parts = [
      "Found duplicated", "Schedule: ", "fails in ", "  rule ", "  cause ", "stress --replay",
    ]
    #expect(run.status == 1 && parts.allSatisfy { run.output.contains($0) }, "\(run)")
    #expect(run.output.split(separator: "\n", omittingEmptySubsequences: false).count < 50)
    #expect((json["finding"] as? [String: Any])?["name"] as? String == "duplicated")
    #expect(
      try String(contentsOfFile: folder.path + "/hunt.html", encoding: .utf8).contains("Schedule: ")
    )
    let replay = try StressProcess.run(["--replay", SmallRun.replayName] + node, in: folder.path)
    #expect(replay.status == 1)
  }

  @Test(.enabled(if: hasPython)) func reorderedReplicationIsFoundAndItsTwinIsNotAccused() throws {
    let faulty = try hunt("5b --time-limit 600", node: fixture("arrival-order", "faulty")).run
    #expect(faulty.status == 1, "\(faulty)")
    let twin = try hunt("5b --time-limit 1", node: fixture("arrival-order", "corrected")).run
    #expect(twin.status == 0 && twin.output.contains("does not prove the node correct"), "\(twin)")
  }

  @Test func aMissingValueIsReportedOnlyAfterTheFullRecoveryTime() throws {
    let (run, json) = try hunt(
      "-w broadcast --node-count 2 --time-limit 600", node: faultyNode("lose-value", "broadcast"))
    let result = (json["finding"] as? [String: Any])?["result"] as? [String: Any]
    #expect(
      run.status == 1 && (result?["run"] as? [String: Any])?["recovery"] as? Double == 10, "\(run)")
  }

  /// The hub sends its batches every three seconds, so the first trial misses values.
  @Test func aSlowNodeIsNotAccused() throws {
    let (run, json) = try hunt(
      "-w broadcast --node-count 2 --time-limit 0.1", node: ["--", "--window", "3000"])
    #expect(run.status == 0 && json["found"] as? Bool == false, "\(run)")
  }

  /// The nodes do not replicate, and take 0.1 s for a read.
  @Test(.enabled(if: hasPython)) func aSlowFinalReadProvesALossOnlyOnAnIdleMachine() throws {
    let script = """
      import json, sys, time
      total = 0
      for message in map(json.loads, sys.stdin):
          body, name = message["body"], message["dest"]
          reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
          total += body.get("delta", 0)
          if body["type"] == "read":
              time.sleep(0.1)
              reply["value"] = total
          print(json.dumps({"src": name, "dest": message["src"], "body": reply}), flush=True)
      """
    var run = Replay()
    let add = try #require(ReplayBody(inLine: Array(#"{"body":{"type":"add","delta":1}}"#.utf8)))
    run.operations = [Replay.Operation(client: 0, body: add)]
    var options = try Options.table.parsed(["-w", "g-counter", "--node-count", "2"]).playing(run)
    (options.program, options.programArguments) = ("/usr/bin/env", ["python3", "-c", script])
    (options.isQuiet, options.recoverySeconds) = (true, 0)
    options.trial = TrialSettings(waitsForMissing: true)
    let trial = try Trial(options, program: "/usr/bin/env")
    let anomalies = trial.judgement.check.anomalies.filter { $0.kind.needsFinalRead }
    let areProven = [0, 0.1].map { seconds in
      var result = trial.result
      result.final.runQueueSeconds = seconds
      return HuntViolation.finalReads(of: result, trial.record, prove: anomalies)
    }
    #expect(!anomalies.isEmpty && areProven == [true, false])
  }

  /// The fifth trial has short faults; it is lengthened so that a busy machine does not change the outcome.
  @Test func partitionsBeginBetweenARequestAndItsReplication() throws {
    let schedule = try #require(try HuntCommand.parse(["3c", "--seed", "1"]))
    var options = schedule.options(ofTrial: 4).recovering(seconds: 0, TrialControl())
    (options.ratePerSecond, options.operationCount, options.timeLimitSeconds) = (200, nil, 2)
    let trial = try Trial(options, program: StressProcess.product("maelstrom-challenges"))
    #expect(trial.hasPartitionDuringFlight)
  }

  @Test func aNodeThatDoesNotStartCannotBeTested() throws {
    let run = try hunt("5a --bin /bin/false").run
    #expect(run.status == 2 && run.errors.contains("init"), "\(run)")
  }

  @Test func anInterruptedHuntReportsWhatItHas() throws {
    // The node creates this file, so the bench is listening for signals by then.
    let script = "echo > started; exec \(StressProcess.product("maelstrom-kafka"))"
    let (run, json) = try hunt(
      "5a --time-limit 600", node: ["--bin", "/bin/sh", "--", "-c", script],
      signals: [(SIGINT, .written(folder.path + "/started", byteCount: 1))])
    #expect(json["interrupted"] as? Bool == true && run.output.contains("Interrupted"), "\(run)")
    #expect(run.status == (json["trials"] as? Int == 0 ? 2 : 0))
  }
}

private let hasPython = (ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin")
  .split(separator: ":").contains { FileManager.default.isExecutableFile(atPath: "\($0)/python3") }
