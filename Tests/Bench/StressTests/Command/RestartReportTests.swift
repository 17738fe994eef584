import Foundation
import TestSupport
import Testing

/// The reports of real runs in which a restarted node does not answer `init` with `init_ok`.
@Suite(.waiting) struct RestartReportTests {
  /// Kills and restarts a node that answers its first `init`, and runs `code` after the second.
  private func report(restartingWith code: String) throws -> String {
    let folder = try TemporaryFolder()
    let replay = """
      {"options":["-w","echo"]}
      {"begin":"kill","of":["n0"]}
      {"end":"kill"}
      {"src":"c5","dest":"n0","body":{"type":"echo","echo":"hello"}}

      """
    try replay.write(toFile: folder.path + "/replay", atomically: true, encoding: .utf8)
    let script = #"""
      read -r line; client=${line#*'"src":"'}; client=${client%%'"'*}
      reply() { echo '{"src":"n0","dest":"'$client'","body":{'$1',"in_reply_to":1}}'; }
      if [ -e started ]; then \#(code); else : >started; reply '"type":"init_ok"'; fi
      sleep 100
      """#
    let run = try StressProcess.run(
      ["--replay", "replay", "--bin", "/bin/sh", "--", "-c", script], in: folder.path)
    #expect(run.status == 1, "\(run)")
    return run.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(arguments: [
    (#""type":"error","code":13,"text":"busy""#, #"it is an error, code 13, "busy""#),
    (#""type":"echo_ok""#, "echo_ok"),
  ])
  func aWrongReplyIsQuotedAndIsNoTimeout(members: String, reason: String) throws {
    let report = try report(restartingWith: "reply '\(members)'")
    #expect(report.contains(reason) && report.contains(members), "\(report)")
    #expect(!report.contains("10 s") && !report.contains(#"\n"#), "\(report)")
    #expect(report.hasSuffix("invalid n0 failed to restart."), "\(report)")
  }

  @Test func aTimeoutNamesItsLimit() throws {
    let report = try report(restartingWith: ":")
    #expect(report.contains("not-initialized") && report.contains("within 10 s"), "\(report)")
  }
}
