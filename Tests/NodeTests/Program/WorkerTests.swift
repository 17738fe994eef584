import Foundation
import TestSupport
import Testing

@testable import MKLinePipeline
@testable import MKPlatform

/// Two workers produce the same replies in the same order as one, and shut down in the same way.
///
/// Method: the real binary. A large write starts the second worker, and further writes of various
/// sizes make the workers alternate. A machine with one processor has only one worker, and the
/// tests hold there too.
@Suite(.waiting) struct WorkerTests {
  @Test(arguments: [0, 5, 60])
  func bulkInputIsAnsweredAsByAnInProcessNode(wildPercentage: Int) throws {
    var traffic = Traffic(SeededGenerator(), wildPercentage: wildPercentage)
    let text = initLine() + "\n" + traffic.text(byteCount: Effort.fullRounds(600_000))
    let node = try NodeProcess(["--quiet"])
    var twin = NodeInProcess()
    expectSame(try node.exchange(text.utf8), twin.replies(to: text))
    try node.expectExit(0)
  }

  /// The varying batch sizes make the workers take turns at reading.
  @Test func blocksOfEverySizeAreAnsweredInTheirOrder() throws {
    var random = SeededGenerator()
    let node = try NodeProcess(["--quiet"]).initialized()
    var number = 0
    for _ in 0..<Effort.fullRounds(80) {
      let count = random.pick([1, 2, 10, 300, 600, 1_000, 3_000])
      try node.expect(.sends(at: number..<number + count))
      number += count
    }
    #expect(try node.threadCount() == min(2, System.availableProcessorCount))
    try node.end()
  }

  /// Replies stay in order with statistics, reply deadlines and nonblocking descriptors.
  @Test(arguments: [
    (["--quiet", "--stats", "1"], NodeProcess.End.pipe),
    (["--quiet", "--reply-deadline", "60"], .pipe), (["--quiet"], .nonblockingPipe),
    (["--quiet", "--stats", "1", "--reply-deadline", "60"], .nonblockingPipe),
  ])
  func everyWayOfReadingAndWritingKeepsTheOrder(
    _ arguments: [String], _ end: NodeProcess.End
  ) throws {
    var traffic = Traffic(SeededGenerator(), wildPercentage: 5)
    let node = try NodeProcess(arguments, input: end, output: end).initialized()
    var twin = NodeInProcess.initialized()
    for byteCount in [100_000, 10, 250_000, 20_000, 100_000] {
      let text = traffic.text(byteCount: byteCount)
      try node.expect(text, twin.replies(to: text))
    }
    node.closeInput()
    #expect(try node.readToEnd().isEmpty)
    try node.expectExit(0)
  }

  /// Mixes long lines and overlong lines into enough traffic to keep two workers busy.
  @Test func longLinesInBulkInputAreServedOrDropped() throws {
    let node = try NodeProcess(["--quiet", "--max-line-bytes", "400000"]).initialized()
    let rounds: [[Turn]] = (0..<8).map {
      .emptyPolls(1_300) + [.send(letters(300_000), at: $0)] + .emptyPolls(200)
    }
    let text = rounds.map(\.requests).joined(separator: letters(500_000) + "\n")
    expectSame(try node.exchange(text.utf8), rounds.flatMap(\.replies))
    try node.end()
  }

  /// Whichever worker is waiting for input, a signal ends the node after all requests are answered.
  @Test(arguments: [SIGTERM, SIGINT])
  func signalEndsTheNodeWhicheverWorkerReads(_ signal: Int32) throws {
    for blockCount in 1...6 {
      let node = try NodeProcess(["--quiet"]).initialized()
      try node.expect(.sends(at: 0..<1_000 * blockCount))
      usleep(20_000)
      node.send(signal)
      try node.expectExit(0)
    }
  }

  @Test func theThreadsOptionLimitsTheWorkers() throws {
    let node = try NodeProcess(["--quiet", "--threads", "1"]).initialized()
    try node.expect(.sends(at: 0..<5_000))
    #expect(try node.threadCount() == 1)
  }

  /// Small batches do not need a second worker.
  @Test func smallBatchesStartNoSecondWorker() throws {
    let node = try NodeProcess(["--quiet"]).initialized()
    for _ in 0..<50 { try node.expect(.emptyPolls(200)) }
    #expect(try node.threadCount() == 1)
  }

  @Test func closedOutputEndsBothWorkers() throws {
    for _ in 0..<5 {
      let node = try NodeProcess(["--quiet"]).initialized()
      node.closeOutput()
      let text = [Turn].sends(at: 0..<5_000).requests
      _ = try? node.write(Array(text.utf8), until: .now + 0.5)
      try node.expectExit(0)
    }
  }

  /// The position in an error message is relative to its line, not to the read buffer.
  @Test(arguments: [0, 1, 400, 1_000, 2_000])
  func errorPositionsAreRelativeToTheLine(_ lineCountBefore: Int) throws {
    let before = [Turn].emptyPolls(lineCountBefore).requests
    let long = String(repeating: " ", count: 200_000)
    let node = try NodeProcess().initialized()
    try node.exchange(#"\#(before){"src": }\#n\#(before)\#(long){"src": ]\#n"#.utf8)
    let errors = try node.expectExit(0)
    #expect(errors.contains(#"(expected a value at byte 8): {"src": }"#))
    #expect(errors.contains("(expected a value at byte 200008)"))
  }

  /// Before `init`, the node knows its name only from the `dest` field of a request.
  @Test(arguments: [
    #"{"src":"c1","body":{"type":"send","key":"k","msg":1,"msg_id":1}}"#,
    #"{"src":"c1","dest":"","body":{"type":"send","key":"k","msg":1,"msg_id":1}}"#,
    #"{"src":"c1","dest":5,"body":{}}"#,
  ])
  func requestBeforeInitThatNamesNoNodeIsReported(_ line: String) throws {
    let node = try NodeProcess()
    let next = Turn.emptyPoll.requestLine()
    let replies = try node.exchange(Array("\(next)\(line)\n\(next)".utf8))
    #expect(replies.count == 2)
    #expect(
      try node.expectExit(0).hasSuffix(
        "maelstrom-kafka: dropped a message before \"init\" that names no node in \"dest\": \(line)\n"
      ))
  }

  /// Each line is answered or reported exactly once: the replies, the printed problems and the
  /// suppressed problems add up to the number of lines.
  @Test(arguments: [["--threads", "1"], [], ["--max-line-bytes", "150"]])
  func everyLineIsAnsweredOrReported(_ arguments: [String]) throws {
    var traffic = Traffic(SeededGenerator())
    var lines: [[UInt8]] = []
    for number in 0..<2_000 {
      var line = Array(traffic.next().text.utf8)
      switch Int.random(in: 0..<10, using: &traffic.random) {
      case 0: line = []
      case 1: line = Array(line.prefix(.random(in: 0...line.count, using: &traffic.random)))
      case 2: line = [UInt8](repeating: .random(in: 0...255, using: &traffic.random), count: 200)
      case 3: line = Array(#"{"src":"c1","body":{"type":"send","msg_id":1}}"#.utf8)
      case 4: line = Array(#"{"dest":"n0","body":{"type":"poll","offsets":{},"msg_id":1}}"#.utf8)
      case 5:
        line = Array(#"{"id":1,"src":"c1","dest":"","body":{"keys":[],"type":"#.utf8)
        line += Array(#""list_committed_offsets","msg_id":1}}"#.utf8)
      case 6, 7:
        if let index = line.indices.randomElement(using: &traffic.random) {
          line[index] = traffic.random.pick(Corruption.bytes)
        }
      default: break
      }
      // Half of the lines come before `init`, so the traffic's own `init` requests are removed
      // there.
      if number == 1_000 { line = Array(initLine().utf8) }
      if number < 1_000, line.text.contains("node_id") { line = [] }
      lines.append(line.filter { $0 != LineFeed.byte })
    }
    let node = try NodeProcess(arguments)
    let replies = try node.exchange(Array(lines.joined(separator: [LineFeed.byte])) + [0x0A])
    let errors = try node.expectExit(0).split(separator: "\n").dropFirst()
    let suppressed = errors.compactMap {
      $0.firstMatch(of: /(\d+) more problems/).flatMap { Int($0.1) }
    }
    let dropped = errors.count { $0.contains("dropped a") }
    // An escaped `init` in the traffic may have put the node into a cluster, where it sends
    // replication messages on its own, and reports at exit that no peer has answered.
    #expect(dropped + suppressed.count == errors.count { !$0.contains("exiting with records") })
    let answers = replies.count { !$0.contains(#""type":"replicate""#) }
    #expect(answers + dropped + suppressed.reduce(0, +) == lines.count)
    #expect(dropped > 0)
  }

  /// Every bad line is reported on stderr, whichever worker reads it.
  @Test func badLinesInBulkInputAreReported() throws {
    let node = try NodeProcess().initialized()
    try node.exchange(
      (0..<5).map { [Turn].emptyPolls(1_000).requests + "bad \($0)\n" }.joined().utf8)
    let errors = try node.end()
    for number in 0..<5 { #expect(errors.contains("bad \(number)")) }
  }
}
