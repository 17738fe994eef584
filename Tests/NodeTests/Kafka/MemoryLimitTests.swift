import Foundation
import LogStore
import TestSupport
import Testing

@testable import MKNode

/// At `--max-log-bytes`, the node refuses requests that need more memory, and serves all others.
@Suite(.waiting) struct MemoryLimitTests {
  private static let text = "the logs have reached their memory limit, --max-log-bytes"

  @Test func aFullNodeRefusesSendsAndNewKeysAndNothingElse() {
    let logs = Options(logByteCountMax: 280_000).makeLogs()
    var node = NodeInProcess(logs: logs)
    let payload = letters(100_000)
    let newKeys = (0..<2_000).map { #""\#($0)":1"# }.joined(separator: ",")
    let turns: [Turn] = [
      .send(payload, at: 0),
      .refused(Turn.send(payload, at: 1).request, code: 11, Self.text),
      .commit(#"{"k":0}"#),
      .refused(Turn.commit(#"{"k":9,\#(newKeys)}"#).request, code: 11, Self.text),
      .list(#"["k","0"]"#, gives: #"{"k":0}"#),
      .poll(records: "[0,\(payload)]"),
    ]
    expectSame(node.replies(to: initLine() + "\n" + turns.requests), [initReply] + turns.replies)
  }

  @Test(arguments: [1, 50_000])
  func aRefusedSendLeavesNoKeyBehind(keyByteCount: Int) {
    let logs = Options(logByteCountMax: 1_000_000).makeLogs()
    var node = NodeInProcess(logs: logs)
    let refused: [Turn] = "abcdefghijlm".map { letter in
      let key = String(repeating: letter, count: keyByteCount)
      return .refused(Turn.send(letters(1_100_000), to: key, at: 0).request, code: 11, Self.text)
    }
    let turns = refused + [.send(letters(500_000), at: 0)]
    expectSame(node.replies(to: initLine() + "\n" + turns.requests), [initReply] + turns.replies)
    #expect(logs.statistics.logCount == 1)
  }

  @Test func aJournalOpensWithinItsOwnLimitAndNotWithinALowerOne() throws {
    let directory = try TemporaryFolder()
    func start(_ limit: Int) throws -> NodeProcess {
      try NodeProcess(["--quiet", "--data-dir", directory.path, "--max-log-bytes", "\(limit)"])
    }
    let node = try start(300_000).initialized()
    let sends = (0..<3_000).map { Turn.send(letters($0 % 300), to: "key number \($0 / 2)", at: 0) }
    #expect(try node.exchange(sends.requests.utf8).last?.contains(Self.text) == true)
    try node.expectExit(0)
    try start(300_000).initialized().end()
    #expect(
      try start(200_000).failureAtInit()
        == "maelstrom-kafka: the journal in \(directory.path) cannot be used: its logs need more memory "
        + "than the 200000 bytes of --max-log-bytes\n")
  }

  @Test func theDefaultLimitPreventsACrashUnderAnAddressSpaceLimit() throws {
    let node = try NodeProcess(["--quiet"], limit: "-v 100000").initialized()
    let send = Turn.send(letters(1_000_000), at: 0).requestLine()
    let count = try (0..<200).first { _ in
      try node.write(send)
      return try node.readLine().contains(Self.text)
    }
    #expect(count ?? 0 > 10)
    try node.expect([.poll(from: 1_000, records: "")])
    try node.end()
  }

  /// The node has a thread for syncs and, after the first large read, a second worker.
  @Test func largeStacksDoNotTakeTheMemoryOfTheLogs() throws {
    let directory = try TemporaryFolder()
    let node = try NodeProcess(
      ["--quiet", "--data-dir", directory.path, "--sync", "0.1"],
      limit: "-v 262144 && ulimit -s 81920"
    ).initialized()
    let send = Turn.send(letters(1_000_000), at: 0).requestLine()
    let count = try (0..<200).first { _ in
      try node.write(send)
      return try node.readLine().contains(Self.text)
    }
    #expect(count ?? 0 > 60)
    try node.end()
  }

  @Test func aSoftDataLimitOfZeroIsIgnored() throws {
    let node = try NodeProcess(["--quiet"], limit: "-S -d 0").initialized()
    try node.expect(.sendAndPoll(letters(1_000_000)))
    try node.end()
  }

  @Test(arguments: [64, 150, 512, 2_048, 65_536])
  func theBudgetLeavesRoomForTheBuffers(mebibytes: Int) {
    let budget = MemoryBudget(byteCount: mebibytes << 20)
    let (line, poll) = (budget.lineByteCountMax, budget.pollByteCountMax)
    let logs = budget.logByteCountMax(lineByteCountMax: line, pollByteCountMax: poll)
    #expect(logs > (mebibytes << 20) / 8 && logs + 8 * line < mebibytes << 20)
    #expect((line == 64 << 20 && poll == 16 << 20) == (mebibytes >= 2_048))
  }
}
