import Foundation
import TestSupport
import Testing

/// Journals of earlier releases open completely.
///
/// Each folder of `Tests/Fixtures/Journals` is a `--data-dir` with the files of n0. It also holds
/// requests that poll all keys and list all commits, and that release's replies. 153aaa55 wrote
/// `recovered`, in which n0 has recovered from a wipe under `--sync 0.1`. 2c4cd55 wrote
/// `restarted-peer`, in which n1 changes its incarnation, and 8194428 wrote the others.
@Suite(.waiting) struct OlderJournalTests {
  @Test(arguments: ["alone", "cluster", "restarted-peer", "recovered"])
  func everyRecordAndCommitIsRecovered(folder: String) throws {
    let written = URL(filePath: #filePath).deletingLastPathComponent()
      .appending(path: "../../Fixtures/Journals/\(folder)").standardizedFileURL
    let directory = try TemporaryFolder()
    try directory.copy(written.appending(path: "n0"), to: "n0")

    let node = try NodeProcess(["--quiet", "--data-dir", directory.path])
    let questions = try Data(contentsOf: written.appending(path: "questions.ndjson"))
    let replies = try node.exchange(questions)
    try node.expectExit(0)

    let expected = try Data(contentsOf: written.appending(path: "answers.ndjson"))
    expectSame(replies.filter { $0.contains(#""dest":"c"#) }, Array(expected).lines)
  }
}
