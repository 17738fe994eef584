import Foundation
import TestSupport
import Testing

@testable import Maelstrom

/// A task that loops on `Task.yield()` blocks neither messages, timers nor signals.
@Suite(.waiting) struct YieldingTaskTests {
  private static func line(_ type: String) -> String {
    #"{"src":"c1","dest":"n0","body":{"type":"\#(type)","msg_id":2}}"#
  }

  private static let initLine =
    #"{"src":"c1","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0"]}}"#

  /// The handler of `wait` gives up in the end, so that a blocked node fails the test instead of hanging.
  private static func program(_ node: isolated Node) {
    var isReady = false
    node.on("wait") { _ in
      for _ in 0..<300_000 where !isReady { await Task.yield() }
      return .reply(isReady ? "woken" : "gave_up")
    }
    node.on("wake") { _ in
      isReady = true
      return .nothing
    }
    node.on("set_timer") { _ in
      node.after(.zero) { isReady = true }
      return .nothing
    }
  }

  @Test(arguments: [["wait", "wake"], ["set_timer", "wait"]])
  func messagesAndTimersAreHandledWhileATaskYields(types: [String]) throws {
    let output = try Transcript(NodeOptions(), Self.program).line(
      types.map(Self.line).joined(separator: "\n"))
    #expect(output.count == 1 && output[0].contains("woken"), "\(output)")
  }

  /// If each message were followed by all rounds, the first tasks would give up before `wake`.
  @Test func manyYieldingTasksDoNotDelayEachMessageOfABatch() throws {
    let types = Array(repeating: "wait", count: 200) + ["wake"]
    let transcript = try Transcript(NodeOptions(), Self.program)
    let output = transcript.line(types.map(Self.line).joined(separator: "\n"))
    #expect(output.count == 200 && output.allSatisfy { $0.contains("woken") })
  }

  @Test func aTaskThatStillYieldsAtTheEndOfTheInputCanReply() throws {
    let transcript = try Transcript(NodeOptions(), Self.program)
    transcript.simulated.host.send("\(Self.line("wait"))\n".utf8)
    transcript.simulated.host.endInput()
    let output = transcript.simulated.serve([]).lines
    #expect(output.count == 1 && output[0].contains("gave_up"), "\(output)")
  }

  /// Runs a node whose task never stops yielding, and exits with status 1 if it is still running after a minute.
  fileprivate static func runForever(endingBySignal: Bool) throws {
    let input = Pipe()
    dup2(input.fileHandleForReading.fileDescriptor, STDIN_FILENO)
    try input.fileHandleForWriting.write(contentsOf: Data("\(initLine)\n".utf8))
    if !endingBySignal { try input.fileHandleForWriting.close() }
    Thread.detachNewThread {
      Thread.sleep(forTimeInterval: 60)
      _exit(1)
    }
    try Node.run { node in
      node.onInit {
        if endingBySignal { kill(getpid(), SIGTERM) }
        while true { await Task.yield() }
      }
    }
    withExtendedLifetime(input) {}
  }

  @Test func aSignalOrTheEndOfTheInputEndsTheNode() async {
    let signalled = await #expect(processExitsWith: .success, observing: [\.standardErrorContent]) {
      try YieldingTaskTests.runForever(endingBySignal: true)
    }
    let ended = await #expect(processExitsWith: .success, observing: [\.standardErrorContent]) {
      try YieldingTaskTests.runForever(endingBySignal: false)
    }
    for result in [signalled, ended] {
      #expect(result?.standardErrorContent.lines.count { $0.contains("abandoned") } == 1)
    }
  }

  @Test func aSimulationEndsWithTheCause() async {
    let result = await #expect(processExitsWith: .failure, observing: [\.standardErrorContent]) {
      _ = try Network.simulated(seed: 1, nodes: 1) { node in
        node.onInit { for _ in 0..<10_000_000 { await Task.yield() } }
      }
    }
    let errors = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
    #expect(errors.contains("a task never waits"))
  }
}
