import Foundation
import TestSupport
import Testing

@testable import MKDriving
@testable import MKStress

/// Runs of the command against nodes and environments that could hang it, crash it or leave processes or files behind.
@Suite(.waiting) struct RunEndingTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  /// Shell code that answers `init`, and defines `ok` to answer it again.
  private static let start = #"""
    read -r line; n=${line#*'"node_id":"n'}; n=${n%%'"'*}
    ok() { echo '{"src":"n'$n'","dest":"c'$n'","body":{"type":"init_ok","in_reply_to":1}}'; }
    ok
    """#

  private func stress(
    _ line: String, script: String, signals: [(Int32, StressProcess.Moment)] = []
  ) throws -> StressProcess.Result {
    try StressProcess.run(
      line.split(separator: " ").map(String.init) + ["--bin", "/bin/sh", "--", "-c", script],
      in: folder.path, signals: signals)
  }

  private func shell(_ command: String) throws -> (status: Int32, output: String) {
    try StressProcess.shell(command, in: folder.path)
  }

  @Test(arguments: ["-w echo", "-w broadcast", "-w echo --keep-going --time-limit 0.001 --rate 0"])
  func aSecondInitOKIsBlamedOnItsNode(line: String) throws {
    let script = "\(Self.start)\n[ $n != 0 ] || ok; sleep 100"
      .replacing("\nok\n", with: "\n[ $n = 0 ] || sleep 0.3; ok\n")
    let result = try stress(line + " --node-count 3", script: script)
    #expect(result.status == 1 && result.output.contains("second-init-ok by n0"), "\(result)")
    #expect(!result.output.contains("by n1"))
  }

  @Test func aRestartedNodeIsReadAgainAfterARejectedLine() throws {
    let result = try shell(
      #"""
      printf '%s\n' '{"options":["-w","echo","--node-count","2"]}' \
        '{"src":"c1","dest":"n0","body":{"type":"echo","echo":"bad"}}' \
        '{"begin":"kill","of":["n0"]}' '{"end":"kill"}' \
        '{"src":"c3","dest":"n0","body":{"type":"echo","echo":"good"}}' >replay
      "$0" --replay replay --keep-going --log-net-recv --bin /bin/sh -- -c \
        '"$0" echo | while read -r line; do case $line in *bad*) echo oops; esac; echo "$line"; done' \
        "${0%/*}/maelstrom-challenges" 2>&1
      """#)
    #expect(result.status == 1 && result.output.contains("not-json"), "\(result.output)")
    #expect(result.output.contains(/echo_ok.*good/), "\(result.output)")
    #expect(!result.output.contains(/not-initialized|failed to restart/), "\(result.output)")
  }

  /// The node suspends the bench, which therefore reads `init_ok` and a much later message together.
  @Test(arguments: [("ok; sleep 0.4; hello", false), ("hello; sleep 0.4; ok", true)])
  func aDelayedBenchReportsOnlyAMessageThatWasEarly(steps: String, isEarly: Bool) throws {
    let script = #"""
      \#(Self.start.dropLast("ok".count))
      hello() { echo '{"src":"n0","dest":"n1","body":{"type":"hello"}}'; }
      if [ $n = 0 ]; then kill -STOP $PPID; \#(steps); kill -CONT $PPID; else ok; fi
      sleep 100
      """#
    let result = try stress("-w echo --node-count 2 --time-limit 0.001 --rate 0", script: script)
    #expect(
      !result.output.isEmpty && result.output.contains("early-message") == isEarly, "\(result)")
  }

  /// Runs one operation against a node that is a shell script, with a wall-clock limit for each phase.
  private func judgeEcho(script: String, phaseNanoseconds: UInt64) throws -> RunJudgement {
    var options = Options()
    (options.workload, options.isQuiet, options.operationCount) = (.echo, true, 1)
    options.program = "/bin/sh"
    options.programArguments = ["-c", "\(Self.start)\n\(script)"]
    var bench = try Bench(options, options.makeWorkload(seed: 1), program: "/bin/sh", seed: 1)
    bench.fixedPhaseNanoseconds = phaseNanoseconds
    try bench.run()
    return RunJudgement(of: bench.result, bench.record)
  }

  /// Shell code that responds to the first request with endless requests to a service.
  private static let flood =
    #"read line; yes '{"src":"n0","dest":"lin-kv","body":{"type":"read","key":1,"msg_id":1}}'"#

  /// The request must time out in spite of the flood.
  ///
  /// A slow machine would reach the usual limit of 30 s first.
  @Test func aNodeInARetryLoopIsReportedAndTheRunEnds() throws {
    let judgement = try judgeEcho(script: Self.flood, phaseNanoseconds: 1_200_000_000_000)
    let result: Comment = "\(judgement.verdict): \(judgement.reasons) \(judgement.warnings)"
    #expect(judgement.verdict == .invalid && judgement.result.expiredPhase == nil, result)
    #expect(judgement.result.figures.timeoutCount == 1 && judgement.exitStatus == 1, result)
    let warning = try #require(judgement.warnings.first, result)
    #expect(warning.contains("few answers to clients: n0 sent"), result)
    #expect(warning.contains("the latest to lin-kv, and answered 0 requests"), result)
  }

  /// The verdict is invalid, or unknown on a machine that is slow enough to reach the command's limit.
  @Test func aFloodEndsTheCommandWithTheStatusOfItsVerdict() throws {
    let result = try stress(
      "-w echo --count 1 --concurrency 1", script: "\(Self.start)\n\(Self.flood)")
    let text = result.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(result.status == (text.contains("was stopped at its limit") ? 2 : 1), "\(result)")
    #expect(text.contains("few answers to clients: n0 sent"), "\(result)")
    #expect(text.contains("the latest to lin-kv, and answered 0 requests"), "\(result)")
  }

  @Test func aPhaseEndsAtItsWallClockLimit() throws {
    let judgement = try judgeEcho(script: "sleep 100", phaseNanoseconds: 1)
    #expect(judgement.verdict == .unknown && judgement.result.figures.timeoutCount == 0)
    #expect(judgement.reasons.last?.contains("of the load was stopped at its limit") == true)
  }

  /// The helpers are in the node's group, in a group of their own, and detached from their parent.
  @Test(arguments: [SIGKILL, SIGTERM])
  func noChildOutlivesTheBench(signal: Int32) throws {
    let helper = "sh -c 'echo $$ >>ids; exec sleep 100'"
    let script = """
      : >ids; \(helper) & timeout 100 \(helper) & (setsid \(helper) &)
      while [ $(wc -l <ids) -lt 3 ]; do sleep 0.01; done
      \(Self.start)
      read line; echo >ready; wait
      """
    _ = try stress(
      "-w echo --time-limit 60", script: script,
      signals: [(signal, .written(folder.path + "/ready", byteCount: 1))]
        + (signal == SIGKILL ? [] : [(signal, .loadInterrupted)]))
    let ids = try String(contentsOfFile: folder.path + "/ids", encoding: .utf8).split(
      separator: "\n")
    #expect(ids.count == 3)
    #expect(
      eventually {
        ids.allSatisfy {
          FileManager.default.contents(atPath: "/proc/\($0)/cmdline")?.isEmpty ?? true
        }
      })
  }

  @Test func aNodeInheritsNoDescriptorAndItsStatusIsKnownIfSIGCHLDIsIgnored() throws {
    let result = try shell(
      #"trap '' CHLD; exec 7</dev/null; exec "$0" --bin /bin/sh -- -c '[ -e /dev/fd/7 ] || exit 3'"#
    )
    #expect(result.output.contains("n0 ended before it answered init (exit status 3)"))
  }

  /// Standard error is a full pipe at first, which holds the progress lines back.
  @Test func theSummaryFollowsTheProgressLines() throws {
    let result = try shell(
      #"""
      { { yes | head -c 65536; "$0" --rate 10 --time-limit 1.2 >&3; } 2>&1 |
        { sleep 3; echo drained; cat >/dev/null; }; } 3>&1
      """#)
    #expect(result.output.hasPrefix("drained\n") && result.output.hasSuffix("\nvalid\n"))
  }

  @Test func aNodeCountBeyondTheLimitOnFilesIsRefused() throws {
    let result = try shell(#"ulimit -n 64; "$0" --node-count 100"#)
    let text = "stress: --node-count 100 needs 332 open files, and the limit (ulimit -n) is 64\n"
    #expect(result.status == 2 && result.output == text)
  }

  @Test func runningOutOfMemoryEndsWithOneSentenceAndNoFiles() throws {
    let result = try shell(
      #"ulimit -v 600000; TMPDIR=. "$0" --node-count 100 --concurrency 100000n"#)
    #expect(result.status == 2 && result.output.hasPrefix("stress: out of memory"), "\(result)")
    #expect(result.output.count { $0 == "\n" } == 1)
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path).isEmpty)
  }

  @Test(arguments: ["--bin NAME", "--report NAME/x", "explain NAME", "compare NAME NAME", "--NAME"])
  func controlCharactersInNamesDoNotReachTheTerminal(line: String) throws {
    let words = line.split(separator: " ").map { String($0.replacing("NAME", with: "a\u{1B}[2Jb")) }
    let result = try StressProcess.run(words, in: folder.path)
    let text = result.output + result.errors
    #expect(text.contains(#"a\u001b[2Jb"#) && !text.contains("\u{1B}"))
  }
}
