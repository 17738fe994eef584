import Foundation
import TestSupport
import Testing

/// The bench does not blame a node for what its pause has caused.
///
/// Method: each replay runs with and without a pause, on a node in sh.
@Suite(.waiting) struct PausedNodeTests {
  /// Returns the JSON result of two requests, of which the first times out.
  ///
  /// The node writes `first` together with its `init_ok`, and `last` after the second request. Then it exits.
  private func result(_ workload: String, isPaused: Bool, first: String = "", last: String = "")
    throws -> String
  {
    let folder = try TemporaryFolder()
    let body = workload == "echo" ? #"{"type":"echo","echo":1}"# : #"{"type":"generate"}"#
    let request = #"{"src":"c1","dest":"n0","body":\#(body)}"#
    var lines = [#"{"options":["-w","\#(workload)","--node-count","1"]}"#]
    lines +=
      isPaused ? [#"{"begin":"pause","of":["n0"]}"#, request, #"{"end":"pause"}"#] : [request]
    lines.append(request)
    try lines.joined(separator: "\n").write(
      toFile: folder.path + "/replay", atomically: false, encoding: .utf8)
    let initOK = #"{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}"#
    let node =
      #"read line; printf '\#(initOK)\n\#(first)'; read line; read line; printf '\#(last)'"#
    _ = try StressProcess.run(
      ["--replay", "replay", "--json", "result", "--bin", "/bin/sh", "--", "-c", node],
      in: folder.path)
    return try String(contentsOfFile: folder.path + "/result", encoding: .utf8)
  }

  @Test(arguments: [("", "silent"), ("{", "no-newline")], [true, false])
  func onlyARunningNodeIsBlamed(output: (text: String, kind: String), isPaused: Bool) throws {
    let text = try result("echo", isPaused: isPaused, first: output.text)
    #expect(text.contains("\"\(output.kind)\"") != isPaused, "\(text)")
  }

  /// Only the first of these workloads replaces a client that has timed out.
  @Test(arguments: [("echo", "client-gone"), ("unique-ids", "late-reply")], [true, false])
  func aLateReplyMentionsThePause(late: (workload: String, kind: String), isPaused: Bool) throws {
    let reply = #"{"src":"n0","dest":"c1","body":{"type":"error","code":13,"in_reply_to":1}}\n"#
    let text = try result(late.workload, isPaused: isPaused, last: reply)
    #expect(text.contains("\"\(late.kind)\""), "\(text)")
    #expect(text.contains("n0 was paused until") == isPaused)
    #expect(text.contains("would lose contact with n0") == (late.kind == "client-gone"))
  }
}
