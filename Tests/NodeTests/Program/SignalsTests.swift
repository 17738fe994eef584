import Foundation
import TestSupport
import Testing

/// SIGTERM and SIGINT end the input: the node answers what it has read and exits within a second.
@Suite(.waiting) struct SignalsTests {
  @Test(arguments: [SIGTERM, SIGINT])
  func idleNodeEndsAtOnce(_ signal: Int32) throws {
    try expectQuickExit(0, after: signal) { try NodeProcess().initialized() }
    try expectQuickExit(0, after: signal) { try NodeProcess(["--stats", "60"]).initialized() }
    try expectQuickExit(0, after: signal) { try NodeProcess(input: .nonblockingPipe).initialized() }
  }

  @Test(arguments: [SIGTERM, SIGINT], [false, true])
  func aLastLineWithoutALineFeedIsAnswered(_ signal: Int32, isAsOnMacOS: Bool) throws {
    let node = try NodeProcess(isAsOnMacOS: isAsOnMacOS).initialized()
    let polls = [Turn].emptyPolls(3)
    try node.feed(polls.requests.dropLast())
    node.send(signal)
    expectSame(try node.readLines(), polls.replies)
    try node.expectExit(0)
  }

  @Test(arguments: [SIGTERM, SIGINT])
  func busyNodeAnswersWhatItHasReadInCompleteLines(_ signal: Int32) throws {
    try repeatingAfterStalls {
      let node = try NodeProcess(["--quiet"]).initialized()
      let block = [Turn].sends(at: 0..<500).requests
      try node.write(block)
      _ = try node.readLine()
      // The input is never closed, and continues after the signal.
      for round in 0..<20 {
        if round == 10 { node.send(signal) }
        _ = try? node.write(Array(block.utf8), until: .now + 0.001)
      }
      let rest = try node.readToEndWithoutStall().lines
      try node.expectExit(0)
      for (index, reply) in rest.enumerated() {
        let start = #"{"src":"n0","dest":"c1","body":{"type":"send_ok","offset":\#(1 + index),"#
        try #require(reply.hasPrefix(start) && reply.hasSuffix("}}"), "\(reply)")
      }
    }
  }

  @Test(
    arguments: [NodeProcess.End.pipe, .nonblockingPipe, .socket],
    [[], ["--threads", "1"], ["--reply-deadline", "60"]])
  func nodeWhoseReaderStallsEndsWithinASecond(
    _ output: NodeProcess.End, _ arguments: [String]
  ) throws {
    // The node cannot write its pending replies, so it exits with status 1.
    try expectQuickExit(1) { try stalled(NodeProcess(arguments, output: output)) }
  }

  /// A slow reader receives all replies, however long that takes after the signal.
  @Test(arguments: [NodeProcess.End.pipe, .nonblockingPipe], [false, true])
  func nodeWithASlowReaderAnswersAllThatItHasRead(
    _ output: NodeProcess.End, isAsOnMacOS: Bool
  ) throws {
    try repeatingAfterStalls {
      let node = try NodeProcess(["--quiet"], output: output, isAsOnMacOS: isAsOnMacOS)
        .initialized()
      try node.expect([.send(letters(200_000), at: 0)])
      let turns = Array(repeating: Turn.poll(records: "[0,\(letters(200_000))]"), count: 50)
      try node.feed(turns.requests)
      node.send(SIGTERM)
      expectSame(try node.readToEndWithoutStall(pauseMicroseconds: 10_000).lines, turns.replies)
      try node.expectExit(0)
    }
  }

  /// A reader that consumes a few bytes at a time receives all replies, whichever worker writes
  /// them.
  ///
  /// It needs longer than the grace period for one write, and even for one page of a pipe. A local
  /// socket reports progress to its writer only for complete writes.
  @Test(arguments: [
    (NodeProcess.End.pipe, ["--threads", "1"], 4_000, false), (.pipe, [], 4_000, true),
    (.pipe, ["--reply-deadline", "60"], 4_000, false), (.pipe, [], 100, false),
    (.nonblockingPipe, [], 4_000, false), (.nonblockingPipe, ["--threads", "1"], 100, false),
    (.socket, [], 4_000, true), (.socket, ["--reply-deadline", "60"], 4_000, false),
  ])
  func slowReaderGetsEverything(
    _ output: NodeProcess.End, _ arguments: [String], _ byteCount: Int, _ isBusy: Bool
  ) throws {
    try repeatingAfterStalls {
      let node = try NodeProcess(["--quiet"] + arguments, output: output).initialized()
      let record = letters(isBusy ? 300 : 10_000)
      try node.expect([.send(record, at: 0)])
      let polls = Array(repeating: Turn.poll(records: "[0,\(record)]"), count: isBusy ? 1_000 : 60)
      // Either enough polls to involve both workers, or few enough that the node has read them all.
      if isBusy {
        _ = try node.write(Array(polls.requests.utf8), until: .now + 0.3)
      } else {
        try node.feed(polls.requests)
      }
      #expect(node.isReadable(within: NodeProcess.timeLimit))
      usleep(50_000)
      node.send(SIGTERM)
      node.readSlowly(byteCount: byteCount, pauseMicroseconds: 100_000, until: .now + 1.3)
      let replies = try node.readToEndWithoutStall().lines
      try node.expectExit(0)
      expectSame(
        replies, isBusy ? Array(polls.replies.prefix(max(replies.count, 1))) : polls.replies)
    }
  }

  /// The node also gives up on a reader that stalls after making some progress.
  @Test func readerThatStallsLaterIsAbandoned() throws {
    let node = try stalled(NodeProcess())
    node.send(SIGTERM)
    node.readSlowly(byteCount: 10_000, pauseMicroseconds: 100_000, until: .now + 1)
    #expect(try node.expectExit(1).contains("the reader of the replies has stalled"))
  }

  /// A signal ends the node at any time, including right after startup and in the middle of a line.
  @Test func signalBeforeInitOrWithinALineEndsTheNode() throws {
    for text in ["", #"{"src":"c1","#, initLine()] {
      let node = try NodeProcess()
      // The startup line shows that the node is running.
      #expect(eventually { !node.readErrors().isEmpty })
      try node.feed(text)
      node.send(SIGTERM)
      let replies = try node.readLines()
      #expect(replies == (text == initLine() ? [initReply] : []))
      let errors = try node.expectExit(0)
      #expect(!errors.contains("dropped"))
    }
  }

  /// A journal that is opened after the signal must not be read as requests.
  @Test func noFileReusesTheDescriptorOfStandardInput() throws {
    try repeatingAfterStalls {
      let node = try stalled(NodeProcess())
      // The node exits 0.7 s after the signal, and its descriptors disappear with it.
      var stalls = StallDetector(seconds: 0.5)
      node.send(SIGTERM)
      let input = "/proc/\(node.id)/fd/0"
      let isReplaced = try eventually {
        let target = Result { try FileManager.default.destinationOfSymbolicLink(atPath: input) }
        try stalls.check()
        return try target.get() == "/dev/null"
      }
      #expect(isReplaced)
    }
  }

  /// A signal also ends a node whose input has already ended and whose reader has stalled.
  @Test func signalAfterTheEndOfInputEndsANodeWhoseReaderStalls() throws {
    try expectQuickExit(1) {
      let node = try stalled(NodeProcess())
      node.closeInput()
      return node
    }
  }

  // MARK: Inherited signal settings

  @Test(arguments: [SIGTERM, SIGINT])
  func signalsThatWereBlockedEndTheNode(_ signal: Int32) throws {
    let inheritance = NodeProcess.Inheritance(
      blocked: [SIGTERM, SIGINT, SIGALRM, SIGUSR1, SIGPIPE])
    let node = try NodeProcess(inheriting: inheritance).initialized()
    node.send(signal)
    try node.expectExit(0)
  }

  @Test func stalledReaderIsAbandonedEvenIfTheAlarmWasBlockedOrIgnored() throws {
    for inheritance in [
      NodeProcess.Inheritance(blocked: [SIGALRM, SIGUSR1]),
      NodeProcess.Inheritance(ignored: [SIGALRM, SIGUSR1]),
    ] {
      let node = try stalled(NodeProcess(inheriting: inheritance))
      node.send(SIGTERM)
      try node.expectExit(1)
    }
  }

  @Test func onlySIGINTStaysIgnoredIfTheParentIgnoredIt() throws {
    let node = try NodeProcess(inheriting: .init(ignored: [SIGTERM, SIGINT])).initialized()
    node.send(SIGINT)
    try node.expect([.emptyPoll])
    node.send(SIGTERM)
    try node.expectExit(0)
  }

  @Test func closedOutputIsDetectedIfSIGPIPEIsBlockedOrIgnored() throws {
    for inheritance in [
      NodeProcess.Inheritance(blocked: [SIGPIPE]), NodeProcess.Inheritance(ignored: [SIGPIPE]),
    ] {
      let node = try NodeProcess(inheriting: inheritance).initialized()
      node.closeOutput()
      try node.write(Turn.emptyPoll.requestLine())
      try node.expectExit(0)
    }
  }

  @Test func furtherSignalsDoNotChangeTheExitStatus() throws {
    let node = try NodeProcess().initialized()
    node.send(SIGTERM)
    node.send(SIGINT)
    node.send(SIGTERM)
    try node.expectExit(0)
  }

  /// Blocks a node on an unread reply that is larger than the 1 MiB that a pipe can hold.
  private func stalled(_ node: NodeProcess) throws -> NodeProcess {
    let turns = [Turn].sendAndPoll(letters(3 << 19))
    try node.initialized().expect([turns[0]])
    try node.write(turns[1].requestLine())
    #expect(node.isReadable(within: NodeProcess.timeLimit))
    return node
  }

  /// Expects that a node exits within a second of a signal.
  ///
  /// A late exit is excused only if the machine has delayed the node or the test. A step ends whenever the test
  /// finds the node idle, so a node that waits for too long a timeout causes no stall.
  private func expectQuickExit(
    _ status: Int32, after signal: Int32 = SIGTERM, _ start: () throws -> NodeProcess
  ) throws {
    try repeatingAfterStalls {
      let node = try start()
      // The node waits 0.7 s for its reader, which leaves time for several shorter delays.
      var stalls = StallDetector(seconds: 0.04)
      let deadline = ContinuousClock.now + .seconds(1)
      node.send(signal)
      try node.expectExit(status) { if node.isIdle { stalls.step() } }
      let isInTime = ContinuousClock.now <= deadline
      if !isInTime { try stalls.check() }
      #expect(isInTime, "the node takes more than a second to exit")
    }
  }
}
