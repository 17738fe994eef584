import TestSupport
import Testing

@testable import MKPlatform

/// With `--reply-deadline`, a restarted node drops the requests that clients have sent before its `init`.
///
/// Method: the real binary, with a deadline that no stall of the machine reaches.
@Suite(.waiting) struct OldRequestTests {
  private static let deadline = ["--reply-deadline", "3600"]
  private static let reason = "sent before this node's restart"
  private let directory: TemporaryFolder

  init() throws { directory = try TemporaryFolder() }

  private func start(_ arguments: [String] = deadline, initID: Int = 44, peers: [String] = [])
    throws -> NodeProcess
  {
    let node = try NodeProcess(["--data-dir", directory.path, "--sync", "never"] + arguments)
    try node.expect(#"{"id":\#(initID),\#(initLine(peers: peers).dropFirst())\#n"#, [initReply])
    return node
  }

  @Test(arguments: [[], ["n1"]]) func anOldRequestHasNoEffect(peers: [String]) throws {
    let node = try start(peers: peers)
    let old: [Turn] = [
      .send(#""old""#, at: 0), .commit(#"{"k":9}"#), .emptyPoll, .refused(#""type":"x""#, ""),
    ]
    let new: [Turn] = [.send("1", at: 0), .list(#"["k"]"#, gives: "{}"), .emptyPoll, .emptyPoll]
    let text = zip(old, new).map { $0.requestLine(43) + $1.requestLine(45) }.joined()
    let output = try node.exchange(text.utf8)
    expectSame(output.filter { $0.contains(#""dest":"c1""#) }, new.map { $0.replyLine(45) })
    #expect(!output.joined().contains(#""old""#))
    #expect(try node.expectExit(0).ranges(of: Self.reason).count == old.count)
  }

  @Test(arguments: [1, 2]) func mixedRequestsAreSeparatedInBlocksOfEverySize(threadCount: Int)
    throws
  {
    var random = SeededGenerator()
    let node = try start(Self.deadline + ["--quiet", "--threads", "\(threadCount)"])
    var offset = 0
    for count in [3_000] + (0..<20).map({ _ in random.pick([1, 2, 255, 256, 257, 3_000]) }) {
      let oldShare = random.pick([0, 0.002, 0.5, 1])
      var (text, replies) = ("", [String]())
      for _ in 0..<count {
        let turn = Turn.send("1", at: offset)
        let isOld = Double.random(in: 0..<1, using: &random) < oldShare
        text += turn.requestLine(isOld ? 43 : 45)
        guard !isOld else { continue }
        replies.append(turn.replyLine(45))
        offset += 1
      }
      try node.expect(text, replies)
    }
    #expect(try node.threadCount() == min(threadCount, System.availableProcessorCount))
    #expect(try node.exchange([]).isEmpty)
    try node.expectExit(0)
    try start([]).expect([.send("1", at: offset)])
  }

  @Test(arguments: [([], 44), (deadline, 1)])
  func withoutTheOptionOrARestartEveryRequestIsAnswered(arguments: [String], initID: Int) throws {
    let node = try start(arguments, initID: initID)
    try node.expect(Turn.emptyPoll.requestLine(0), [Turn.emptyPoll.replyLine(0)])
  }

  @Test(arguments: [("c1", "n1"), ("c1", "lin-kv"), (#""id":40,"#, "")])
  func otherSendersAndLinesWithoutAnIDAreAnswered(text: String, replacement: String) throws {
    let node = try start(peers: ["n1"])
    let line = Turn.emptyPoll.requestLine(40).replacing(text, with: replacement)
    let reply = Turn.emptyPoll.replyLine(40).replacing(text, with: replacement)
    #expect(try node.exchange(line.utf8).contains(reply))
    #expect(try !node.expectExit(0).contains(Self.reason))
  }
}
