import TestSupport
import Testing

/// Library nodes on the bench ignore a reply that was held back until after their restart.
@Suite(.waiting) struct RestartReplayTests {
  @Test(arguments: [
    ("restart-proxy", "MKProxyNode", []),
    ("restart-counter", "maelstrom-challenges", ["--", "g-counter-kv"]),
  ])
  func anOldReplyCompletesNoNewCall(file: String, program: String, arguments: [String]) throws {
    let result = try StressProcess.run(
      [
        "--replay", StressProcess.fixture("Replays/\(file).ndjson"), "--bin",
        StressProcess.product(program),
      ] + arguments)
    #expect(result.status == 0, "\(result.output)\(result.errors)")
  }

  @Test func restartsWithoutOtherMessagesHaveTheIDsOfRestarts() throws {
    let folder = try TemporaryFolder()
    let result = try StressProcess.shell(
      #"""
      restart='{"begin":"kill","of":["n0"]} {"end":"kill"}'
      printf '%s\n' '{"options":["-w","echo"]}' $restart $restart \
        '{"src":"c1","dest":"n0","body":{"type":"echo","echo":1}}' >replay
      "$0" --replay replay --bin /bin/sh -- -c \
        'while read -r line; do echo "$line" >>input; echo "$line"; done | "$0" echo' \
        "${0%/*}/maelstrom-challenges" >/dev/null
      grep init input
      """#, in: folder.path)
    #expect(
      result.output.matches(of: /"id":(\d+)/).map(\.1) == ["0", "2", "3"], "\(result.output)")
  }
}
