import Foundation
import MKCommandOptions
import TestSupport
import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining
@testable import MKPlatform
@testable import MKStress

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
    let shrinking = command.contains("--shrink-time") ? "" : " --shrink-time 1"
    let words = "hunt \(command)\(shrinking) --seed 1 --json hunt.json --report hunt.html"
    let run = try StressProcess.run(
      words.split(separator: " ").map(String.init) + node, in: folder.path, signals: signals)
    let data = FileManager.default.contents(atPath: folder.path + "/hunt.json") ?? Data("{}".utf8)
    return (run, try JSONSerialization.jsonObject(with: data) as? [String: Any] ?? [:])
  }

  private func fixture(_ mistake: String, _ variant: String) -> [String] {
    Python.node("Hunt/node.py", mistake, variant)
  }

  private func quirk(_ name: String) -> [String] { Python.node("Hunt/quirks.py", name) }

  /// The exit status of the replay file that the last hunt wrote.
  private func replay(_ node: [String], options: [String] = []) throws -> Int32 {
    try StressProcess.run(["--replay", SmallRun.replayName] + options + node, in: folder.path)
      .status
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
    let page = try String(contentsOfFile: folder.path + "/hunt.html", encoding: .utf8)
    #expect(page.contains("Schedule: ") && page.matches(of: /seed \d+/).map(\.0) == ["seed 1"])
    #expect(page.ranges(of: "duplicated</b>").count == 1)
    #expect(try replay(node) == 1 && replay(faultyNode("correct", "unique-ids")) == 0)
    let compared = try StressProcess.run(["compare", "hunt.json", "hunt.json"], in: folder.path)
    #expect(compared.status == 2 && compared.errors.contains("is the result of a hunt"))
  }

  @Test(.needsPython, .enabled(if: Effort.isFull))
  func reorderedReplicationIsFoundAndItsTwinIsNotAccused()
    throws
  {
    let faulty = try hunt("5b --time-limit 600", node: fixture("arrival-order", "faulty")).run
    #expect(faulty.status == 1, "\(faulty)")
    let twin = try hunt("5b --time-limit 1", node: fixture("arrival-order", "corrected")).run
    #expect(twin.status == 0 && twin.output.contains("does not prove the node correct"), "\(twin)")
  }

  /// Maelstrom's checker fails at an element of a list whose append is in no reply, but not at a register's value.
  @Test(.needsPython) func omittedWritesAreCalledToleratedOnlyIfMaelstromPassesThem() throws {
    let node = quirk("only-reads")
    let lists = try hunt("-w txn-list-append --time-limit 600", node: node).run
    #expect(lists.status == 1 && lists.output.contains("Found altered-transaction"), "\(lists)")
    #expect(!lists.output.contains("Maelstrom tolerates this"), "\(lists)")

    let line = "-w txn-rw-register --strict --count 10 --concurrency 1 --seed 1 --shrink"
    let words = line.split(separator: " ").map(String.init)
    let registers = try StressProcess.run(words + node, in: folder.path)
    let smallest = registers.output.split(separator: "The smallest run").dropFirst().joined()
    #expect(smallest.contains("Maelstrom tolerates this"), "\(registers)")
  }

  @Test func aMissingValueIsReportedOnlyAfterTheFullRecoveryTime() throws {
    let (run, json) = try hunt(
      "-w broadcast --node-count 2 --time-limit 600", node: faultyNode("lose-value", "broadcast"))
    #expect(run.status == 1 && json["seconds"] as? Double ?? 0 >= 10, "\(run)")
  }

  @Test(.needsPython, .enabled(if: Effort.isFull))
  func aNodeThatStartsSlowlyDoesNotEscape() throws {
    let run = try hunt(
      "-w broadcast --node-count 2 --nemesis partition --time-limit 600",
      node: fixture("sends-once", "faulty")
    ).run
    #expect(run.status == 1, "\(run)")
  }

  /// Its second final reads are complete, but Maelstrom would read only once.
  ///
  /// The first three repetitions with a single reading pass, as they may by chance.
  @Test(.needsPython, .enabled(if: Effort.isFull))
  func aNodeThatAReadRepairsDoesNotEscape() throws {
    let run = try hunt("-w broadcast --node-count 2 --time-limit 600", node: quirk("lazy")).run
    #expect(run.status == 1, "\(run)")
  }

  @Test(.needsPython, .enabled(if: Effort.isFull))
  func aRaceShrinksToAHeldMessageAndItsReplayPassesAfterTheFix() throws {
    let (run, json) = try hunt(
      "5b --time-limit 600 --shrink-time 600", node: fixture("poll-gap", "faulty"))
    let finding = try #require(json["finding"] as? [String: Any], "\(run)")
    #expect(
      finding["operations"] as? Int ?? .max <= 10 && run.output.contains(" is held "), "\(run)")
    #expect(try (0..<5).contains { _ in try replay(fixture("poll-gap", "faulty")) == 1 })
    #expect(try replay(fixture("poll-gap", "corrected")) == 0)
  }

  @Test(.needsPython) func aViolationBeforeAnyRequestReplays() throws {
    let run = try hunt("1 --time-limit 600 --shrink-time 600", node: quirk("second-init")).run
    #expect(
      run.output.contains("Found second-init-ok") && run.output.contains("no request"), "\(run)")
    #expect(try replay(quirk("second-init")) == 1 && replay(quirk("plain-echo")) == 0)
  }

  @Test(.needsPython) func aHuntAndAReplayBothCountAnEmptyListOnlyIfStrict() throws {
    let run = try hunt("5a --time-limit 3 --strict", node: quirk("empty-list")).run
    #expect(run.status == 1 && run.output.contains("Found empty-list"), "\(run)")
    #expect(try replay(quirk("empty-list"), options: ["--strict"]) == 1)
    #expect(try replay(quirk("empty-list")) == 0)
    let options = try Options.table.parsed(
      ["--replay", folder.path + "/" + SmallRun.replayName, "--quiet"] + quirk("empty-list"))
    var result = HuntResult(seed: 1, options: options)
    result.count(try Trial(options.readingReplay(), program: Python.path))
    #expect(
      result.text(columnCount: 200).contains("only with --strict. empty-list breaks this rule"))
  }

  @Test(.needsPython) func aHarmlessViolationDoesNotHideAnother() throws {
    let run = try hunt("5a --time-limit 600 --strict", node: quirk("lower-commit")).run
    #expect(run.status == 1 && run.output.contains("Found lower-commit"), "\(run)")
  }

  @Test(.needsPython) func errorsAreCountedByKindAndCode() throws {
    let (run, json) = try hunt("5a --time-limit 1", node: quirk("one-record"))
    let sends = (json["operation_kinds"] as? [String: [String: Any]])?["send"] ?? [:]
    let (count, okCount) = (sends["count"] as? Int ?? 0, sends["ok"] as? Int ?? 0)
    #expect(sends["errors"] as? [String: Int] == ["22": count - okCount], "\(run)")
    #expect(run.status == 0 && run.output.contains("with code 22"), "\(run)")
  }

  @Test func aKindThatMostlyFailsIsCalledLittleTested() {
    var requests = RequestOutcomes.Tally()
    requests.failures = [.error(22): 90, .error(11): 3]
    var totals = OperationTotals(name: "cas")
    totals.add(OperationCounts(ok: 7, fail: 93), requests)
    #expect(
      totals.remark(ordinaryErrors: [])
        == "90 % of the cas operations got error 22, so little was tested.")
    #expect(totals.remark(ordinaryErrors: [.preconditionFailed]) == nil)
  }

  @Test(.needsPython) func aKindThatNeverSucceedsGivesStatus2HoweverRare() throws {
    let (run, json) = try hunt("3a --time-limit 0.001", node: quirk("dead-read"))
    #expect(run.status == 2 && (json["summary"] as? String ?? "").contains("no read"), "\(run)")
    #expect(json["operations"] as? Int ?? .max < 100 && run.output.contains("TypeError"), "\(run)")
  }

  @Test(.needsPython) func aSuspicionThatRemainsMakesTheHuntInconclusive() throws {
    let run = try hunt("1 --time-limit 0.001", node: quirk("refuses-echo")).run
    #expect(run.status == 2 && run.output.contains("inconclusive"), "\(run)")
    #expect(run.errors.contains("alone"), "\(run)")
  }

  /// Of the replays that start side by side, all but one fail to start.
  @Test(.needsPython) func aRunThatIsNotJudgedDoesNotCountAsPassed() throws {
    let (run, json) = try hunt("1 --time-limit 600", node: quirk("exclusive"))
    let finding = try #require(json["finding"] as? [String: Any], "\(run)")
    #expect(finding["replays"] as? Int ?? 0 >= 3, "\(run)")
    #expect(finding["failed_replays"] as? Int == finding["replays"] as? Int, "\(run)")
  }

  @Test(.needsPython) func clustersStartOneAtATimeUntilTheirCostIsKnown() throws {
    var options = try Options.table.parsed(
      ["-w", "echo", "--count", "1", "--concurrency", "1", "--quiet"] + quirk("plain-echo"))
    options.trial = TrialSettings()
    let pool = TrialPool(program: Python.path)
    let ticket = pool.start(options)
    #expect(!pool.hasRoom(nodeCount: 1) || ticket.control.stage != .starting)
    let usage = try pool.collect(ticket).result.usage
    let seconds = 12.5 * (usage.userSeconds + usage.systemSeconds)
    let count = pool.startCount(nodeCount: System.availableProcessorCount, inSeconds: seconds)
    #expect(count == 12)
  }

  @Test func aScheduleDescribesTheDelaysOfItsFile() throws {
    let held = (1...3).map {
      #"{"src":"n0","dest":"lin-kv","type":"x","number":\#($0),"delay":\#($0)}"#
    }
    var options = try Options().replaying(
      """
      {"options":[]}
      {"src":"c1","dest":"n0","body":{"type":"poll"},"held":[\(held.joined(separator: ","))]}
      """)
    options.isQuiet = true
    let trial = try Trial(options, program: StressProcess.product("maelstrom-kafka"))
    #expect(trial.scheduleSentence == "3 messages were delayed by up to 3 ms.")
  }

  /// The hub sends its batches every three seconds, so the first trial misses values.
  @Test func aSlowNodeIsNotAccused() throws {
    let (run, json) = try hunt(
      "-w broadcast --node-count 2 --time-limit 0.1", node: ["--", "--window", "3000"])
    #expect(run.status == 0 && json["found"] as? Bool == false, "\(run)")
  }

  /// The first final reads of a counter come too early, and must not count once it has converged.
  @Test func laterFinalReadsSupersedeEarlierOnes() throws {
    var options = try Options.table.parsed([
      "-w", "g-counter", "--node-count", "2", "--count", "30", "--latency", "1500", "--recovery",
      "0",
      "--rate", "1000", "--quiet",
    ])
    (options.program, options.trial) = ("node", TrialSettings())
    options.programArguments = ["g-counter"]
    let trial = try Trial(
      options, program: StressProcess.product("maelstrom-challenges"), extendsRecovery: true)
    #expect(trial.ruling == .passed, "\(trial.ruling)")
    #expect(trial.result.final.recoverySeconds >= 1 || !trial.hasReadAgain)
  }

  /// The nodes do not replicate, and take 0.1 s for a read, in which they may ask a peer in vain.
  @Test(.needsPython, arguments: [true, false])
  func aSlowFinalReadThatAsksAPeerProvesALossOnlyOnAnIdleMachine(asksPeer: Bool) throws {
    let script = """
      import json, sys, time
      total = 0
      for message in map(json.loads, sys.stdin):
          body, name = message["body"], message["dest"]
          if body["type"] == "ask":
              continue
          reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
          total += body.get("delta", 0)
          if body["type"] == "read":
              if \(asksPeer ? "True" : "False"):
                  print(json.dumps({"src": name, "dest": "n0", "body": {"type": "ask"}}), flush=True)
              time.sleep(0.1)
              reply["value"] = total
          print(json.dumps({"src": name, "dest": message["src"], "body": reply}), flush=True)
      """
    var run = Replay()
    let add = try #require(ReplayBody(inLine: Array(#"{"body":{"type":"add","delta":1}}"#.utf8)))
    run.operations = [Replay.Operation(client: 0, body: add)]
    var options = try Options.table.parsed(["-w", "g-counter", "--node-count", "2"]).playing(run)
    (options.program, options.programArguments) = (Python.path, ["-c", script])
    (options.isQuiet, options.recoverySeconds) = (true, 0)
    options.trial = TrialSettings(waitsForMissing: true)
    let trial = try Trial(options, program: Python.path)
    let rulings = [0, 0.1].map { seconds in
      var result = trial.result
      result.final.runQueueSeconds = seconds
      return Ruling(trial.judgement.check, of: result, trial.record)
    }
    #expect(rulings[0].violations.first?.isMissingValue == true)
    #expect(rulings[1] == (asksPeer ? .notJudged(.slowFinalReads) : rulings[0]))
    // A trial whose first reading follows the full recovery time is never read again.
    var (singleReading, busy) = (ExtendedRecovery(), trial.result)
    (busy.final.recoverySeconds, busy.final.runQueueSeconds) = (10, 0.1)
    #expect(singleReading.next(after: busy, trial.record) == nil)
    guard !asksPeer else { return }
    // A loss that persists is reported after 10 s on an idle machine, and after 20 s on a busy one.
    for (wait, expected) in [(0, [3, 10]), (0.1, [3, 10, 20])] as [(Double, [Double])] {
      var (recovery, result, times) = (ExtendedRecovery(), trial.result, [Double]())
      (result.final.recoverySeconds, result.final.seconds) = (1, 0)
      result.final.runQueueSeconds = wait
      while let next = recovery.next(after: result, trial.record) {
        times.append(next.seconds)
        result.final.recoverySeconds = next.seconds
      }
      #expect(times == expected)
    }
  }

  /// The fifth trial has short faults; it is lengthened so that a busy machine does not change the outcome.
  @Test func partitionsBeginBetweenARequestAndItsReplication() throws {
    let schedule = try #require(try HuntCommand.parse(["3c", "--seed", "1"]))
    var options = schedule.options(ofTrial: 4)
    (options.recoverySeconds, options.trial) = (0, TrialSettings(waitsForMissing: false))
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
