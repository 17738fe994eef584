import MKPlatform
import TestSupport
import Testing

@testable import MKLinePipeline
@testable import Maelstrom

/// With a reply deadline, the requests that have waited through a stall get no reply, and all others do.
///
/// Method: a pipeline on a virtual clock. In a pause, the clock advances and the worker gets no turn.
@Suite struct InputAgeTests {
  @Test(arguments: [1, 4.5, 60])
  func aRequestThatWaitedForADeadlineTakesEffectWithoutAReply(deadline: Double) {
    let node = PausableNode(deadline: deadline)
    node.pause(deadline)
    #expect(node.replies(to: "old\n") == [])
    #expect(node.host.base.logLines.count { $0.contains("a pause") && $0.hasSuffix(": 1") } == 1)
    node.idle(0.5)
    #expect(node.replies(to: "new\n") == ["1 new"])
  }

  @Test func aBacklogOfSeveralPipesGetsNoReply() {
    let node = PausableNode()
    node.pause(6)
    for _ in 0..<4 {
      #expect(node.replies(to: String(repeating: "a request\n", count: 7_000)) == [])
      node.idle(0.1)
    }
    node.idle(0.1)
    #expect(node.replies(to: "new\n") == ["28000 new"])
  }

  @Test(arguments: [0.001, 1, 4.5]) func idleTimesAndShortPausesLoseNoReply(deadline: Double) {
    var random = SeededGenerator()
    let node = PausableNode(deadline: deadline)
    for number in 0..<Effort.rounds(400) {
      if random.oneIn(2) { node.idle(.random(in: 0...30, using: &random)) }
      if random.oneIn(2) { node.pause(.random(in: 0..<max(deadline, 1) - 0.25, using: &random)) }
      #expect(node.replies(to: "a\n") == ["\(number) a"])
    }
  }

  @Test func aLongPauseWithoutInputLosesNoReply() {
    let node = PausableNode()
    node.pause(60)
    node.idle(0)
    #expect(node.replies(to: "a\n") == ["0 a"])
  }

  @Test func aPauseRightAfterAnEmptyReadIsNoticed() {
    let node = PausableNode()
    node.host.afterRead = { node.pause(6) }
    #expect(node.replies(to: "") == [])
    #expect(node.replies(to: "old\n") == [])
  }

  @Test func aBlockedOutputIsNoStallButALaterPauseIs() {
    let node = PausableNode()
    node.pause(6)
    node.host.outputWaitNanoseconds = 6_000_000_000
    #expect(node.replies(to: "a\n") == ["0 a"])
    node.pause(6)
    #expect(node.replies(to: "b\n") == [])
  }

  @Test func theChecksDoNotDelayATimer() {
    let node = PausableNode()
    #expect(node.replies(to: "+5\n") == ["0 +5"])
    #expect(node.host.base.awaitedDeadline == 5)
  }

  @Test func withoutADeadlineTheNodeNeitherWakesNorDrops() {
    let node = PausableNode(deadline: nil)
    #expect(node.host.base.awaitedDeadline == nil)
    node.pause(60)
    #expect(node.replies(to: "a\n") == ["0 a"])
  }
}

/// A pipeline that has begun to wait for input.
private final class PausableNode {
  let host: DroppingHost
  private let clock = SimulatedClock()
  private var worker: Worker

  init(deadline: Double? = 4.5) {
    host = DroppingHost(clock: clock)
    var options = PipelineOptions()
    options.replyDeadline = deadline
    worker = Pipeline(WordService(clock: clock), on: host, options).soleWorker()
    _ = worker.turn()
  }

  func pause(_ seconds: Double) { clock.move(to: clock.now.advanced(bySeconds: seconds)) }

  /// Lets time pass, and wakes the worker only when its read would time out.
  func idle(_ seconds: Double) {
    let end = clock.now.advanced(bySeconds: seconds)
    while let due = host.base.awaitedDeadline, due <= end {
      clock.move(to: max(due, clock.now))
      _ = worker.turn()
    }
    clock.move(to: end)
  }

  func replies(to requests: String) -> [String] {
    host.base.send(requests.utf8)
    while worker.turn() == .served {}
    return host.base.removeOutput().lines
  }
}

/// A simulated host that drops the lines whose deadline has passed; only one thread uses it.
private final class DroppingHost: Host, @unchecked Sendable {
  let base: SimulatedHost
  var outputWaitNanoseconds: UInt64 = 0
  /// Runs once, at the end of the next read.
  var afterRead: (() -> Void)?

  init(clock: SimulatedClock) { base = SimulatedHost(clock: clock) }

  func read(into room: UnsafeMutableRawBufferPointer, before deadline: Instant?) -> InputOutcome {
    defer { afterRead.take()?() }
    return base.read(into: room, before: deadline)
  }

  func write(_ bytes: RawSpan, before deadline: Instant?) -> OutputOutcome {
    if let deadline, deadline <= now { return .late(lineCount: LineFeed.count(in: bytes, from: 0)) }
    return base.write(bytes, before: deadline)
  }

  var now: Instant { base.now }
  var stopSignals: StopSignals? { nil }
  func endInput() { base.endInput() }
  func startThread(_ body: @escaping @Sendable () -> Void) -> Bool { false }
  func report(_ line: String) -> Bool { base.report(line) }
}
