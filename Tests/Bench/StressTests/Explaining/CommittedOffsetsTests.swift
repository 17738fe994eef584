import TestSupport
import Testing

/// A node whose commit erases the offsets of all other keys, and its corrected twin.
@Suite(.waiting, .needsPython) struct CommittedOffsetsTests {
  private static let replay = [
    #"{"options":[]}"#,
    #"{"src":"c1","dest":"n0","body":{"type":"commit_offsets","offsets":{"a":3}}}"#,
    #"{"src":"c1","dest":"n0","body":{"type":"commit_offsets","offsets":{"b":0}}}"#,
    #"{"src":"c1","dest":"n0","body":{"type":"list_committed_offsets","keys":["a"]}}"#,
  ]

  @Test(arguments: [[], replay])
  func everyListIsChecked(replay: [String]) throws {
    let load = replay.isEmpty ? "--count 600 --concurrency 4 --assign-ratio 0.1 --seed 1" : ""
    let run = try MistakenRun("ErasingCommit", load + " --strict", replay: replay)
    #expect(run.status == 1 && run.output.hasPrefix("forgotten-commit, "), "\(run.output)")
    #expect(run.output.contains("a commit replaces the offsets of all keys"))
    #expect(try MistakenRun("ErasingCommit", load, replay: replay).status == 0)
    #expect(try MistakenRun("Log", load + " --strict", replay: replay).status == 0)
  }
}
