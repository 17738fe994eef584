import Foundation
import TestSupport
import Testing

@testable import MKDriving
@testable import MKPlatform
@testable import MKStress

/// The command as a user runs it: its exit statuses, output and files.
@Suite(.waiting) struct StressCommandTests {
  private let folder: TemporaryFolder
  /// The file in which a node's script saves its input.
  private var path: String { folder.path + "/input" }

  init() throws { folder = try TemporaryFolder() }

  /// Runs the command in the test's folder, with the words of `line` and then `rest`.
  private func stress(_ line: String, _ rest: String...) throws -> StressProcess.Result {
    try StressProcess.run(line.split(separator: " ").map(String.init) + rest, in: folder.path)
  }

  private func file(_ name: String) throws -> String {
    try String(contentsOfFile: "\(folder.path)/\(name)", encoding: .utf8)
  }

  private func json(_ text: some StringProtocol) throws -> [String: Any] {
    try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any])
  }

  @Test(arguments: ["", "all", "test", "5a", "compare", "explain", "hunt"])
  func theHelpOfEachCommandBeginsWithExamplesAndFits80Columns(command: String) throws {
    let result = try stress(command, "--help")
    #expect(
      result.status == 0
        && result.output.hasPrefix("stress\(command.isEmpty ? "" : " ")\(command): "))
    #expect(HelpLayout.problems(in: result.output) == [])
  }

  /// `$` stands for the path of `sh`, which is looked up in PATH.
  @Test(arguments: [
    (["5a", "./node.py"], 64, "5a --bin ./node.py"),
    (["5a", "./missing", "--seed", "1"], 64, "5a --seed 1 --bin ./missing"),
    (["-w", "echo", "--quiet", "node.py"], 64, "-w echo --quiet --bin node.py"),
    (["test", "sh", "node.py", "--", "a b"], 64, "test --bin $ -- node.py 'a b'"),
    (["5b", "--bin", "sh node.py", "--shrink"], 2, "5b --shrink --bin $ -- node.py"),
    (["--bin=./node.py -v", "--", "x"], 2, "--bin ./node.py -- -v x"),
    (["1", "--bin", "sh", "--", "node.py"], 2, "1 --bin $ -- node.py"),
    (["5A"], 64, "5a"), (["5", "--seed", "1"], 64, "5c --seed 1"), (["echo"], 64, "-w echo"),
    (["hunt", "3"], 64, "hunt 3e"), (["--bin", "node.py", "4"], 64, "4 --bin node.py"),
  ])
  func aMisplacedProgramGetsTheCorrectedCommand(words: [String], status: Int, line: String) throws {
    try OutputFile.write("#!/bin/sh\n", to: folder.path + "/node.py")
    chmod(folder.path + "/node.py", 0o755)
    let result = try StressProcess.run(words, in: folder.path)
    #expect(Int(result.status) == status && result.output == "")
    #expect(result.errors.replacing(#/ /\S*/sh /#, with: " $ ").hasSuffix("\n  stress \(line)\n"))
  }

  @Test(arguments: [
    ("--frobnicate", 64, "unknown option --frobnicate; --help lists them all"),
    ("--bin /no/such/node", 2, "--bin /no/such/node: there is no such file"),
    ("--report /no/such/x", 2, "/no/such/x cannot be written: No such file or directory"),
    ("--stderr /no/such/x", 2, "/no/such/x cannot be written: No such file or directory"),
    ("all --payload int", 64, "--payload is an option of kafka, not of echo"),
    ("all --json x", 64, "--json applies to a single run, not to `stress all`"),
    ("all -w=echo", 64, "-w applies to a single run, not to `stress all`"),
  ])
  func anInvalidCommandIsRejectedBeforeTheRun(line: String, status: Int, text: String) throws {
    let result = try stress(line)
    #expect(Int(result.status) == status && result.output == "")
    #expect(result.errors == "stress: \(text)\n")
  }

  @Test func theBuiltInNodeIsTheDefaultAndTheFilesAreWritten() throws {
    let result = try stress("--count 500 --seed 5 --report r.html --history h.json --json r.json")
    #expect(result.status == 0 && result.output.hasSuffix("\nvalid\n"))
    #expect(result.output.hasPrefix("maelstrom-kafka   100 clients, closed loop"))
    #expect(try file("r.html").hasPrefix("<!doctype html>"))
    #expect(try file("h.json").components(separatedBy: #""f":"send""#).count > 150)
    #expect(try json(file("r.json"))["verdict"] as? String == "valid")
  }

  @Test(arguments: [false, true])
  func aClusterRunsOnTheLinuxAndMacOSCodePaths(isAsOnMacOS: Bool) throws {
    let result = try StressProcess.run(
      [
        "--node-count", "3", "--rate", "500", "--count", "500", "--latency", "5", "--nemesis",
        "partition,pause", "--nemesis-interval", "0.2", "--recovery", "1",
      ], isAsOnMacOS: isAsOnMacOS)
    #expect(result.status == 0 && result.output.hasSuffix("\nvalid\n"), "\(result.output)")
    // macOS does not report another process's processor time.
    #expect(result.output.contains("unknown time per operation") == isAsOnMacOS)
  }

  @Test func anUnwritableFileDoesNotPreventTheOthers() throws {
    mkdir(folder.path + "/a b", 0o755)
    let result = try stress(
      "--count 300 --history /dev/full --json r.json --report", "./a b/r.html")
    let failure = "/dev/full cannot be written: No space left on device"
    #expect(result.status == 2 && result.errors.hasSuffix("stress: \(failure)\n"))
    #expect(try file("a b/r.html").hasSuffix("</html>\n"))
    let root = try json(file("r.json"))
    #expect(root["verdict"] as? String == "valid" && root["exit_status"] as? Int == 2)
    #expect(root["files_not_written"] as? [String] == [failure])
  }

  @Test func aFailedStartPreservesOldResults() throws {
    try OutputFile.write("old", to: folder.path + "/r.json")
    #expect(try stress("--bin /bin/false --json r.json").status == 2)
    #expect(try file("r.json") == "old")
  }

  @Test func aFileOnStandardOutputFollowsTheSummary() throws {
    let result = try stress("--count 100 --json /dev/stdout")
    let start = try #require(result.output.range(of: "\nvalid\n")?.upperBound)
    #expect(try json(result.output[start...])["verdict"] as? String == "valid")
    #expect(result.status == 0)
  }

  @Test func aConditionWithoutAMeasurementFails() throws {
    let run = try stress(
      "--count 200 --poll-ratio 1 --assign-ratio 0 --assert send.p99<1us --assert assign.max<1ns")
    #expect(run.status == 1)
    #expect(run.output.contains("send.p99<1us: FAILS, there is no send to check\n"))
    #expect(run.output.contains("assign.max<1ns: FAILS, there is no assign to check\n"))
  }

  @Test func nodeOutputIsEscapedInTheTerminalAndInAllFiles() throws {
    let text = #"\033[31m\302\233\342\200\256<script>\"\377\000\r\007"#
    let script = #"""
      read line
      echo '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'
      read line
      printf '{"\033":"\#(text)\n' >&2
      printf '{"x":"\#(text)\n'
      """#
    let outputs = "--log-stderr --json r.json --report r.html --history h.json"
    let result = try stress("--concurrency 1 --count 5 \(outputs) --bin /bin/sh -- -c", script)
    #expect(result.status == 1)
    #expect(result.errors.contains(#"n0: {"\u001b":"\u001b[31m\u009b\u202e<script>"#))
    let files = try ["r.json", "r.html", "h.json"].map(file)
    #expect(files[1].contains("&lt;script&gt;") && !files[1].contains("<script>"))
    for shown in files + [result.output, result.errors] {
      let unescaped = shown.unicodeScalars.filter { PrintableText.isEscaped($0) && $0 != "\n" }
      #expect(unescaped.isEmpty, "\(unescaped.map(\.value))")
    }
  }

  @Test func quietPrintsOnlyFailedRuns() throws {
    #expect(try stress("--count 200 --quiet").output == "")
    let failed = try stress("--count 200 --quiet --assert p50>99s")
    #expect(failed.status == 1 && failed.output.contains("p50>99s: FAILS"))
  }

  /// The arguments that run FaultyNode with this fault, and save its input in a file.
  private func words(driving fault: String) -> [String] {
    let script = "tee '\(path)' | '\(StressProcess.product("FaultyNode"))' \(fault)"
    return ["--bin", "/bin/sh", "--time-limit", "600", "--", "-c", script]
  }

  @Test(arguments: [SIGINT, SIGTERM, SIGHUP])
  func aSignalEndsTheLoadAndTheRunIsChecked(number: Int32) throws {
    let result = try StressProcess.run(
      ["--rate", "500"] + words(driving: "correct"),
      signals: [(number, .written(path, byteCount: 50_000))])
    #expect(result.status == 0)
    #expect(result.output.contains("interrupted\n") && result.output.hasSuffix("\nvalid\n"))
  }

  /// The node hides its newest records, so the final phase lasts until its time limit.
  @Test func aSecondSignalSkipsTheFinalPhase() throws {
    let result = try StressProcess.run(
      words(driving: "hide-newest"),
      signals: [(SIGINT, .written(path, byteCount: 50_000)), (SIGINT, .loadInterrupted)])
    #expect(result.status == 2)
    #expect(result.output.contains("\nunknown\n"))
    #expect(result.output.contains("ended before everything had been read"))
    #expect(!result.output.contains("unseen"))
  }

  @Test func anInterruptedClusterStillHasTimeToConverge() throws {
    let script = "tee -a '\(path)' | '\(StressProcess.product("maelstrom-challenges"))' g-counter"
    let result = try StressProcess.run(
      ["-w", "g-counter", "--node-count", "3", "--rate", "200", "--time-limit", "600"]
        + ["--bin", "/bin/sh", "--", "-c", script],
      signals: [(SIGINT, .written(path, byteCount: 20_000))])
    #expect(result.status == 0 && result.output.hasSuffix("\nvalid\n"), "\(result)")
  }

  @Test func aSignalDuringInitEndsTheRun() throws {
    let result = try StressProcess.run(
      ["--bin", "/bin/sh", "--", "-c", "echo >'\(path)'; exec sleep 100"],
      signals: [(SIGTERM, .written(path, byteCount: 1))])
    #expect(result.status == 2)
    #expect(
      result.errors
        == "stress: n0 had not answered init when the bench was interrupted\n")
  }

  /// After a crash of the load, the history is checked and the node is killed.
  ///
  /// The bench inherits a blocked SIGALRM from this thread. Unlike a trap, these signals could stop the
  /// load's thread while it holds a lock, so they are sent while it sleeps through the recovery time.
  @Test(arguments: [SIGSEGV, SIGILL, SIGABRT, SIGTRAP, SIGBUS, SIGFPE, SIGALRM])
  func aCrashPreservesTheHistory(number: Int32) throws {
    let result = try StressProcess.run(
      ["--count", "1200", "--recovery", "600", "--quiet"] + words(driving: "correct"),
      signals: [(number, .idle(after: path, byteCount: 100_000))])
    #expect(result.status == 2)
    #expect(result.output.contains("The bench itself failed: it received signal \(number)"))
    #expect(result.output.contains("no difference"))
    let all = try #require(result.output.firstMatch(of: #/\nall +([0-9,]+) /#))
    #expect(try #require(Int(all.output.1.filter { $0 != "," })) > 500)
    #expect(!result.output.contains("unseen") && !result.output.contains("invalid"))
    #expect(try eventually { try processes(with: path).isEmpty })
  }

  @Test func controlBackslashEndsTheBenchAndTheNode() throws {
    // The node answers only init, so the run does not end by itself.
    let script = """
      read line; echo '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}'
      read line; echo >'\(path)'
      exec sh -c 'sleep 100; : \(path)'
      """
    let result = try StressProcess.run(
      ["--bin", "/bin/sh", "--time-limit", "30", "--", "-c", script],
      signals: [(SIGQUIT, .written(path, byteCount: 1))])
    #expect(result.status == SIGQUIT)
    #expect(try eventually { try processes(with: path).isEmpty })
  }

  /// The processes whose command line contains a word.
  private func processes(with word: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: "/proc").filter { name in
      guard Int(name) != nil,
        let line = FileManager.default.contents(atPath: "/proc/\(name)/cmdline")
      else { return false }
      return String(decoding: line, as: UTF8.self).contains(word)
    }
  }

  /// Against a node that answers in order, a closed loop makes the same requests each time.
  ///
  /// No client crashes, since when one does depends on the time.
  @Test func aSeedRepeatsTheRequests() throws {
    func requests(seed: String) throws -> String {
      let script = "tee input | '\(StressProcess.product("maelstrom-kafka"))'"
      let run = try stress("--count 600 --seed \(seed) --crash-ratio 0 --bin /bin/sh -- -c", script)
      #expect(run.status == 0)
      // `tee` is killed with the node, perhaps before it has written the last lines.
      return String(try file("input").prefix(50_000))
    }
    let first = try requests(seed: "11")
    #expect(first.count == 50_000)
    #expect(try requests(seed: "11") == first)
    #expect(try requests(seed: "12") != first)
  }

  @Test func aWrongReplyToInitIsShownEscaped() throws {
    let result = try stress("--bin /bin/sh -- -c", #"printf '\033[2Jstarting\r\n'; sleep 100"#)
    #expect(result.status == 2)
    #expect(result.errors.contains(#"\u001b[2Jstarting\r"#))
    #expect(!result.errors.contains("\u{1B}") && !result.errors.contains("\r"))
  }
}
