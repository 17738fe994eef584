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

  /// The node reads the size of the bench's address space, in which each further arena takes 64 MiB.
  @Test func threadsShareOneArenaUnderAnAddressSpaceLimit() throws {
    let kibibytes = try ["", "MALLOC_ARENA_MAX=1"].map { setting in
      let node = "grep VmSize /proc/$PPID/status >size"
      let result = try shell(
        #"ulimit -v 4000000; \#(setting) "$0" --bin /bin/sh -- -c '\#(node)' &>/dev/null; cat size"#
      )
      return try #require(Int(result.output.filter(\.isNumber)), "\(result)")
    }
    #expect(kibibytes[0] < kibibytes[1] + 32 << 10)
  }

  @Test func aHuntRunsOnlyAsManyTrialsAsFitIntoTheAddressSpace() throws {
    let result = try shell(
      #"ulimit -v 262144; "$0" hunt 3b --time-limit 2 --json result; test -s result"#)
    #expect(result.status == 0 && !result.output.contains("out of memory"), "\(result)")
  }

  @Test func aSpoolThatReachesTheFileSizeLimitDoesNotEndTheRun() throws {
    let result = try shell(#"ulimit -f 1; "$0" --count 200 --time-limit 60"#)
    #expect(result.status == 0 && result.output.hasSuffix("valid\n"), "\(result)")
  }
}
