import Foundation
import MKPlatform
import TestSupport
import Testing

/// Tests the entire node through its pipes: framing, limits, stalled readers and shutdown.
///
/// Method: the real binary, with one process for each case. The expected output is either fixed or
/// that of an in-process node.
@Suite(.waiting) struct ServerTests {
  private let poll = Turn.emptyPoll

  /// Replies that expire while the reader stalls are dropped, and later requests are answered.
  @Test func nodeDropsLateRepliesAndContinues() throws {
    try repeatingAfterStalls {
      let node = try NodeProcess(["--reply-deadline", "1"])
      // A node that the machine delays for a second is right to drop any reply.
      func request(_ lines: String) throws {
        var stalls = StallDetector(seconds: 1)
        try node.write(lines)
        _ = node.isReadable(within: 1)
        try stalls.check()
      }
      let send = Turn.send(letters(30_000), at: 0)
      for (line, reply) in [(initLine() + "\n", initReply), (send.requestLine(), send.replyLine())]
      {
        try request(line)
        #expect(try node.readLine() == reply)
      }
      // This is one short write, which a pipe delivers atomically. The node would not read later
      // polls until its reader had consumed the current reply.
      let polls = Array(repeating: Turn.poll(records: "[0,\(letters(30_000))]"), count: 20)
      try request(polls.requests)
      usleep(1_200_000)
      var stalls = StallDetector(seconds: 1)
      var replies = try node.exchange(poll.requestLine().utf8)
      try stalls.check()
      #expect(replies.popLast() == poll.replyLine())
      #expect((1..<20).contains(replies.count))
      expectSame(replies, Array(polls.replies.prefix(replies.count)))
      let errors = try node.end().matches(of: /replies that were not read in time: (\d+)/)
      #expect(errors.compactMap { Int($0.1) }.reduce(0, +) == 20 - replies.count)
    }
  }

  /// The backlog is larger than a pipe, so it also starts the second worker.
  @Test func requestsThatWaitedThroughAPauseGetNoReply() throws {
    try repeatingAfterStalls {
      let node = try NodeProcess(["--reply-deadline", "1", "--threads", "2"])
      var start = StallDetector(seconds: 0.7)
      try node.write(initLine() + "\n")
      _ = node.isReadable(within: 1)
      try start.check()
      #expect(try node.readLine() == initReply)

      node.send(SIGSTOP)
      try #require(waitpid(node.id, nil, WUNTRACED) == node.id)
      let backlog = (0..<20).map { Turn.send(letters(10_000), at: $0) }.requests
      let writtenCount = try node.write(Array(backlog.utf8), until: .now + 1.1)
      try #require(writtenCount < backlog.utf8.count)
      let rest = backlog.dropFirst(writtenCount)
      var resumption = StallDetector(seconds: 0.5)
      node.send(SIGCONT)
      try node.feed(rest)
      try #require(eventually { node.isIdle })
      try resumption.check()

      var end = StallDetector(seconds: 0.9)
      usleep(500_000)
      let send = Turn.send("1", at: 20)
      let replies = try node.exchange(send.requestLine().utf8)
      try end.check()
      #expect(replies == [send.replyLine()])
      #expect(try node.end().contains("dropped replies that a pause"))
    }
  }

  // MARK: Ends of input and output

  @Test(arguments: ["", "\n", "\r\n"])
  func everythingIsAnsweredAtTheEndOfInput(_ lastLineEnd: String) throws {
    let node = try NodeProcess(["--quiet"])
    let turns = [Turn].sendAndPoll("1")
    let text = "\(initLine())\n\(turns.requests.dropLast())\(lastLineEnd)"
    expectSame(try node.exchange(text.utf8), [initReply] + turns.replies)
    #expect(try node.end() == "")
  }

  /// An unusable standard stream is named in the error message, and the exit status is 1.
  @Test(arguments: [
    (NodeProcess.End.closed, NodeProcess.End.pipe, "reading from standard input failed"),
    (.file("/"), .pipe, "reading from standard input failed: Is a directory"),
    (.pipe, .closed, "writing to standard output failed"),
    (.pipe, .file("/dev/full"), "writing to standard output failed: No space left on device"),
  ])
  func unusableStreamsAreReported(
    _ input: NodeProcess.End, _ output: NodeProcess.End, _ problem: String
  ) throws {
    let node = try NodeProcess(input: input, output: output)
    if node.input >= 0 { try node.write(initLine() + "\n") }
    #expect(try node.expectExit(1).contains(problem))
  }

  @Test func closedStandardErrorIsHarmless() throws {
    let node = try NodeProcess(errors: .closed).initialized()
    expectSame(try node.exchange("bad\n\(poll.requestLine())".utf8), [poll.replyLine()])
    try node.end()
  }

  /// If stderr is full, the node continues and later reports how many messages it dropped.
  @Test func fullStandardErrorDoesNotBlockTheNode() throws {
    let node = try NodeProcess().initialized()
    node.fillErrors()
    for _ in 0..<28 { try node.expect("bad\n" + poll.requestLine(), [poll.replyLine()]) }
    _ = node.readErrors()
    #expect(try node.end().contains("28 more problems were not printed"))
  }

  @Test func aLongLineDoesNotBlockTheNodeOnAnAlmostFullStandardError() throws {
    let node = try NodeProcess(["--stats", "1"])
    try #require(eventually { node.restoreErrorCapacity() })
    #expect(eventually { !node.readErrors().isEmpty })
    // One line of statistics is then longer than the pipe.
    _ = try node.initialized(peers: (1..<500).map { "n\($0)" })
    #expect(
      try eventually {
        // Unread messages to the peers could block the node on its standard output.
        while node.isReadable(within: 0) { _ = try node.readLine() }
        return try node.unreadErrorByteCount() > 50_000
      })
    try node.write(poll.requestLine())
    while try node.readLine() != poll.replyLine() {}
    // The truncated line is ended before the next one begins.
    var lines: [Substring] = []
    var text = ""
    #expect(
      try eventually {
        while node.isReadable(within: 0) { _ = try node.readLine() }
        text += node.readErrors()
        lines = text.split(separator: "\n").dropLast()
        return lines.contains { $0.contains("n499") }
      })
    #expect(lines.allSatisfy { $0.ranges(of: "maelstrom-kafka: ").count == 1 })
  }

  /// The last read before the failure ends within a line.
  @Test func theRestOfALineIsNotReportedAfterAStorageFailure() throws {
    let folder = try TemporaryFolder()
    let node = try NodeProcess(["--data-dir", folder.path + "/absent"])
    try node.write(initLine() + "\n" + poll.requestLine().prefix(40))
    let errors = try node.expectExit(1)
    #expect(errors.contains("No such file or directory") && !errors.contains("dropped"))
  }

  @Test func aTruncatedLastLineOfTheInputIsReported() throws {
    let node = try NodeProcess().initialized()
    try node.write(String(poll.requestLine().prefix(40)))
    #expect(try node.end().contains("dropped a line that is not JSON"))
  }

  /// Both workers get such lines.
  @Test func theStackOfEachThreadSufficesForTheDeepestPayload() throws {
    let node = try NodeProcess(["--quiet", "--threads", "2"]).initialized()
    let payloads = [("[", "]"), (#"{"a":"#, "}")].map { opening, closing in
      String(repeating: opening, count: 1_022) + "1" + String(repeating: closing, count: 1_022)
    }
    try node.expect((0..<400).map { .send(payloads[$0 % 2], at: $0) })
    #expect(try node.threadCount() == min(2, System.availableProcessorCount))
    try node.end()
  }

  @Test func emptyInputProducesNoOutput() throws {
    let node = try NodeProcess()
    #expect(try node.exchange("".utf8) == [])
    try node.expectExit(0)
  }

  @Test func randomTrafficFromAFileToAFileIsAnsweredAsInProcess() throws {
    var traffic = Traffic(SeededGenerator())
    let lines = (0..<2_000).map { _ in traffic.next().text }.joined(separator: "\n")
    let text = Array((initLine() + "\n" + lines).utf8)
    let folder = try TemporaryFolder()
    let (requests, replies) = (folder.path + "/requests", folder.path + "/replies")
    try Data(text).write(to: URL(fileURLWithPath: requests))

    let node = try NodeProcess(["--quiet"], input: .file(requests), output: .file(replies))
    try node.expectExit(0)
    var twin = NodeInProcess()
    let expected = twin.serve(text)
    #expect(try Data(contentsOf: URL(fileURLWithPath: replies)) == Data(expected))
    for reply in expected.lines { try expectAcceptable(reply) }
  }

  @Test func closedOutputEndsTheNodeQuietly() throws {
    let node = try NodeProcess().initialized()
    node.closeOutput()
    // Send enough lines that the node must write, however it batches its replies.
    try? node.write([Turn].sends(at: 0..<1_000).requests)
    #expect(try !node.expectExit(0).contains("failed"))
  }

  @Test(arguments: [NodeProcess.End.nonblockingPipe, .socket])
  func closedOutputEndsTheNodeWhileItWaitsForItsReader(_ output: NodeProcess.End) throws {
    let node = try NodeProcess(output: output).initialized()
    _ = try node.write(Array([Turn].sends(at: 0..<20_000).requests.utf8), until: .now + 0.5)
    node.closeOutput()
    try node.expectExit(0)
  }

  @Test func idleNodeTakesNoProcessorTime() throws {
    for input in [NodeProcess.End.pipe, .nonblockingPipe] {
      let node = try NodeProcess(["--quiet"], input: input).initialized()
      let before = try node.processorTime()
      usleep(300_000)
      #expect(try node.processorTime() - before <= 0.05)
    }
  }

  // MARK: Framing

  @Test func inputMayArriveOneByteAtATime() throws {
    let node = try NodeProcess().initialized()
    let turns = [Turn].sendAndPoll("1")
    for character in turns.requests { try node.feed(String(character)) }
    try node.expect("", turns.replies)
  }

  @Test func inputMayBeSplitAnywhere() throws {
    let node = try NodeProcess().initialized()
    let spaced = Turn.poll(#"{ "k" : 0 }"#, gives: "{}")
    let text = Array("\(poll.requestLine(2))not JSON\r\n\(spaced.requestLine(3))".utf8)
    for index in 1..<text.count {
      try node.feed(Array(text[..<index]).text)
      try node.expect(Array(text[index...]).text, [poll, spaced].replies)
    }
  }

  @Test(arguments: [NodeProcess.End.pipe, .nonblockingPipe])
  func blockingAndNonblockingDescriptorsWork(_ end: NodeProcess.End) throws {
    let node = try NodeProcess(["--quiet"], input: end, output: end).initialized()
    usleep(20_000)
    let sends = (0..<400).map { Turn.send(letters(900), at: $0) }
    let records = (0..<400).map { "[\($0),\(letters(900))]" }.joined(separator: ",")
    try node.expect(sends + Array(repeating: .poll(records: records), count: 20))
    try node.end()
  }

  @Test func stoppingAndContinuingTheNodeLosesNothing() throws {
    let node = try NodeProcess().initialized()
    for number in 2..<22 {
      node.send(SIGSTOP)
      try node.write(poll.requestLine(number))
      if number % 2 == 0 { usleep(1_000) }
      node.send(SIGCONT)
      #expect(try node.readLine() == poll.replyLine(number))
    }
  }

  // MARK: Long lines

  @Test func lineOf16MebibytesIsServed() throws {
    let node = try NodeProcess().initialized()
    let payload = "\"\(String(repeating: "sixteen bytes...", count: 1 << 20))\""
    try node.expect(.sendAndPoll(payload) + [.poll(from: 1, records: "")])
  }

  @Test(arguments: ["\n", ""])
  func lineOverTheLimitIsSkippedWithoutBeingBuffered(_ lineEnd: String) throws {
    let node = try NodeProcess(["--max-line-bytes", "100000"]).initialized()
    let before = try node.peakMemory()
    let mebibyte = String(repeating: "x", count: 1 << 20)
    for _ in 0..<24 { try node.feed(mebibyte) }
    #expect(try node.peakMemory() - before < 4 << 20)
    if !lineEnd.isEmpty { try node.expect(lineEnd + poll.requestLine(), [poll.replyLine()]) }
    node.closeInput()
    #expect(try node.readLines() == [])
    let errors = try node.expectExit(0)
    #expect(errors.matches(of: /dropped a line of more than 100000 bytes/).count == 1)
  }

  @Test func theLineLimitIsExact() throws {
    let node = try NodeProcess(["--max-line-bytes", "200"]).initialized()
    for length in 199...202 {
      // With a space before it, a line is not in Maelstrom's form.
      for (key, space) in [("a\(length)", ""), ("b\(length)", " ")] {
        let bare = (space + Turn.send(letters(0), to: key, at: 0).requestLine()).utf8.count - 1
        let turns = [.send(letters(length - bare), to: key, at: 0), poll]
        let text = "the line is longer than the 200 bytes of --max-line-bytes"
        var refusal = Turn.refused("", text).replyLine()
        // The first 200 bytes do not show that the digits of `msg_id` have ended.
        if length == 202 { refusal = refusal.replacing(#","in_reply_to":2"#, with: "") }
        try node.expect(
          space + turns.requests, [length <= 200 ? turns.replies[0] : refusal, turns.replies[1]])
      }
    }
  }

  // MARK: Hostile lines

  @Test(arguments: ["[", "{\"a\":", "{\"src\":[", "\"", "\\", "\u{0}"])
  func aLongLineOfOneRepeatedTokenIsDropped(_ piece: String) throws {
    let node = try NodeProcess().initialized()
    try node.expect(
      String(repeating: piece, count: 100_000) + "\n" + poll.requestLine(), [poll.replyLine()])
  }

  @Test func aFloodOfBadLinesIsRateLimitedOnStderr() throws {
    let node = try NodeProcess().initialized()
    let start = Date.now
    let bad = String(
      repeating:
        "this is no JSON, \u{1B}[31mand rather long\(String(repeating: "!", count: 200))\n",
      count: 200)
    for _ in 0..<100 {
      try node.expect(bad + poll.requestLine(), [poll.replyLine()])
    }
    let errors = try node.end()
    let lines = errors.split(separator: "\n")
    // Each second allows ten lines, and one that counts the suppressed ones.
    let secondCount = Int(Date.now.timeIntervalSince(start)) + 2
    #expect(lines.count <= 1 + 11 * secondCount)
    #expect(lines.allSatisfy { $0.utf8.count < 300 })
    #expect(!errors.contains("\u{1B}"))
    let printed = lines.count { $0.contains("dropped a line") }
    let suppressed = errors.matches(of: /(\d+) more problems/).compactMap { Int($0.1) }.reduce(0, +)
    #expect(printed + suppressed == 20_000)
  }

  // MARK: A reader that stalls

  @Test func nodeStopsReadingWhenItsReaderStallsAndLosesNothing() throws {
    let node = try NodeProcess().initialized()
    let before = try node.peakMemory()
    let record = letters(1 << 18)
    try node.expect([.send(record, at: 0)])
    // The replies to these 700 polls total 175 MiB, but a pipe holds at most 1 MiB.
    let poll = Turn.poll(records: "[0,\(record)]")
    let line = String(repeating: " ", count: 4_000) + poll.requestLine()
    let polls = Array(String(repeating: line, count: 700).utf8)
    let written = try node.write(polls, until: .now + 0.4)
    #expect(written < polls.count)
    #expect(try node.peakMemory() - before < 8 << 20)
    let time = try node.processorTime()
    usleep(200_000)
    #expect(try node.processorTime() - time <= 0.05)

    // The lines that the node accepted are answered when the reader resumes; the last may be
    // incomplete.
    let count = written / line.utf8.count
    #expect(count > 20)
    expectSame(try node.exchange("".utf8), Array(repeating: poll.replyLine(), count: count))
    try node.expectExit(0)
  }
}
