import FastJSONCoding
import MKLinePipeline
import MKPlatform
import TestSupport
import Testing

@testable import Maelstrom

/// The limits on the time of jobs, and what happens beside a task that has exceeded them.
///
/// Method: the tasks advance the simulated clock themselves, so no result depends on the machine's speed.
@Suite struct EndlessTaskTests {
  private actor Worker {
    func step(_ clock: SimulatedClock, microseconds: UInt64) {
      clock.move(to: clock.now + microseconds * 1_000)
    }
  }

  private let clock = SimulatedClock()
  private let node: Transcript

  /// A request makes a number of calls of an actor, each of which takes some time.
  init() throws {
    var options = NodeOptions()
    options.clientTimeout = .seconds(60)
    node = try Transcript(options, clock: clock) { [clock] node in
      let worker = Worker()
      node.on("work") { message in
        let microseconds = try message.value("microseconds", as: UInt64.self)
        for _ in 0..<(try message.value("steps", as: Int.self)) {
          await worker.step(clock, microseconds: microseconds)
        }
        return .reply("work_ok", ["milliseconds": clock.now.nanoseconds / 1_000_000])
      }
    }
  }

  /// Sends requests in one read.
  private func send(_ requests: [(steps: Int, microseconds: Int)]) {
    for (id, request) in requests.enumerated() {
      let members = #""steps":\#(request.steps),"microseconds":\#(request.microseconds)"#
      let body = #"{"type":"work","msg_id":\#(id),\#(members)}"#
      node.simulated.host.send((#"{"src":"c1","dest":"n0","body":\#(body)}"# + "\n").utf8)
    }
  }

  /// Runs the node until it is idle, and returns a number of each reply.
  private func replies(_ member: String = "in_reply_to") throws -> [Int] {
    try node.simulated.serve([]).lines.map { try OwnedJSON($0)["body"][member].integer() }
  }

  @Test func handlersOfLessThanASecondRunInOrderEvenAtTheEndOfTheInput() throws {
    send((0..<20).map { $0 % 2 == 0 ? (900, 1_000) : (1, 0) })
    node.simulated.host.endInput()
    #expect(try replies() == Array(0..<20))
    #expect(node.logLines == [])
  }

  @Test func shortHandlersRunInOrderBesideALongTask() throws {
    send([(20_000, 100), (100, 0), (10, 0), (1, 0)])
    #expect(try replies() == [1, 2, 3, 0])
    // The long task has ended, so handlers of more than a slice run to their end again.
    send([(1_000, 0), (1, 0)])
    #expect(try replies() == [0, 1])
  }

  /// A slice beside the task takes 128 ms, so one for each message would delay most of them until its end.
  @Test func aTaskWithSlowStepsDoesNotDelayEachMessageOfABatch() throws {
    send([(4_000, 1_000)] + Array(repeating: (1, 0), count: 200))
    let times = try replies("milliseconds")
    #expect(times.count == 201)
    #expect(times.dropLast().filter { !(1_000..<2_000).contains($0) } == [])
  }

  @Test(arguments: [2_500, 4_000])
  func aTaskGetsTwoMoreSecondsAtTheEndOfTheInput(milliseconds: Int) throws {
    send([(milliseconds, 1_000)])
    node.simulated.host.endInput()
    let isAbandoned = milliseconds > 3_000
    #expect(try replies() == (isAbandoned ? [] : [0]))
    #expect(node.logLines.map { $0.contains("abandoned") } == (isAbandoned ? [true] : []))
  }

  /// The first request exceeds the limit, so the others accumulate, and need more than two seconds in all.
  @Test func aBacklogIsServedAtTheEndOfTheInputWhileRepliesContinue() throws {
    send([(1_500, 1_000)] + (1...10).map { ($0 * 2_000, 60) })
    node.simulated.host.endInput()
    #expect(try replies() == Array(0...10))
    #expect(clock.now.nanoseconds > 8_000_000_000 && node.logLines == [])
  }

  /// The replies are produced in several slices after the end of the input.
  @Test func theLastRepliesWaitForASlowReader() throws {
    let host = SlowlyReadHost(clock: clock)
    let node = Node(
      NodeOptions(), seed: 1, clock: { host.now }, wallClock: { host.now }, unreadByteCount: { 0 },
      writeStandardError: { _ in }, wake: {})
    let pipeline = node.pipeline(on: host) { [clock] node in
      node.onInit {
        let worker = Worker()
        for _ in 0..<2_000 { await worker.step(clock, microseconds: 1_000) }
        for _ in 0..<1_000 {
          await worker.step(clock, microseconds: 0)
          node.send("late", to: "c1")
        }
      }
    }
    let body = #"{"type":"init","node_id":"n0","node_ids":["n0"]}"#
    host.base.send((#"{"src":"c1","dest":"n0","body":\#(body)}"# + "\n").utf8)
    host.base.endInput()
    #expect(pipeline.run().problem == nil)
    #expect(host.base.removeOutput().lines.count == 1_000)
    #expect(host.base.logLines == [])
  }

  /// A simulated host on which each write takes five seconds.
  private final class SlowlyReadHost: Host {
    let base: SimulatedHost
    private let clock: SimulatedClock

    init(clock: SimulatedClock) {
      base = SimulatedHost(clock: clock)
      self.clock = clock
    }

    func write(_ bytes: RawSpan, before deadline: Instant?) -> OutputOutcome {
      clock.move(to: clock.now + 5_000_000_000)
      return base.write(bytes, before: deadline)
    }

    func read(into room: UnsafeMutableRawBufferPointer, before deadline: Instant?) -> InputOutcome {
      base.read(into: room, before: deadline)
    }

    var now: Instant { clock.now }
    var stopSignals: StopSignals? { nil }
    func endInput() { base.endInput() }
    func startThread(_ body: @escaping @Sendable () -> Void) -> Bool { false }
    func report(_ line: String) -> Bool { base.report(line) }
  }
}
