import TestSupport
import Testing

@testable import MKDriving
@testable import MKStress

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

  /// The trials run until they are cancelled; without a limit, there is room for more than six.
  @Test(arguments: [(64, 1), (159, 1), (160, 2), (256, 5), (nil, 6)] as [(Int?, Int)])
  func aPoolHasRoomOnlyForTheTrialsThatFitIntoTheAddressSpace(mebibytes: Int?, count: Int) throws {
    var options = try Options.table.parsed(["--rate", "1", "--time-limit", "3600", "--quiet"])
    options.trial = TrialSettings()
    let pool = TrialPool(
      program: StressProcess.product("maelstrom-kafka"),
      addressSpaceByteCount: mebibytes.map { $0 << 20 })
    var tickets: [TrialPool.Ticket] = []
    for _ in 0..<count {
      #expect(pool.hasRoom(nodeCount: 1))
      let ticket = pool.start(options)
      tickets.append(ticket)
      #expect(eventually { ticket.control.stage == .loading })
    }
    #expect(pool.hasRoom(nodeCount: 1) == (mebibytes == nil))
    for ticket in tickets { ticket.control.cancel() }
    for ticket in tickets { _ = try pool.collect(ticket) }
  }

  /// The limit has room for one trial, and each node reports whether the one before it is still running.
  @Test func aHuntRunsOnlyAsManyTrialsAsFitIntoTheAddressSpace() throws {
    let node = #"[ -s id ] && kill -0 $(cat id) && echo overlap >>log; echo $$ >id; exec "$0" echo"#
    let result = try shell(
      #"""
      ulimit -d \#(159 << 10); : >log
      "$0" hunt 1 --time-limit 2 --bin /bin/sh -- -c '\#(node)' "${0%/*}/maelstrom-challenges" && cat log
      """#)
    #expect(result.status == 0 && !result.output.contains("overlap\n"), "\(result)")
  }

  @Test func aHuntDoesNotExhaustASmallAddressSpace() throws {
    let result = try shell(
      #"ulimit -v 262144; "$0" hunt 3b --time-limit 2 --json result; test -s result"#)
    #expect(result.status == 0 && !result.output.contains("out of memory"), "\(result)")
  }

  @Test func aSpoolThatReachesTheFileSizeLimitDoesNotEndTheRun() throws {
    let result = try shell(#"ulimit -f 1; "$0" --count 200 --time-limit 60"#)
    #expect(result.status == 0 && result.output.hasSuffix("valid\n"), "\(result)")
  }
}
