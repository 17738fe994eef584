import TestSupport
import Testing

/// The command under limits on its threads, its address space and the size of its files.
@Suite(.waiting) struct RestrictedHostTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func shell(_ command: String) throws -> (status: Int32, output: String) {
    try StressProcess.shell(command, in: folder.path)
  }

  /// A stack of the default size does not fit into the address space.
  @Test func aRunThatCannotStartItsThreadEndsWithTheReason() throws {
    let result = try shell(
      #"ulimit -s 2000000 && ulimit -v 1000000 && timeout -s KILL 120 "$0" --count 1 --quiet"#)
    #expect(result.status == 2 && result.output.contains("pthread_create"), "\(result)")
  }

  @Test func aSpoolThatReachesTheFileSizeLimitDoesNotEndTheRun() throws {
    let result = try shell(#"ulimit -f 1; "$0" --count 200 --time-limit 60"#)
    #expect(result.status == 0 && result.output.hasSuffix("valid\n"), "\(result)")
  }
}
