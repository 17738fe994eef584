import LogStore
import MKLinePipeline
import Maelstrom
import TestSupport
import Testing

@testable import MKNode

/// Runs the pipeline and the kafka service in this process, on a simulated host with a virtual
/// clock.
///
/// Method: the replies are compared with those of a node without a pipeline. `WorkerTests` does the
/// same for a real process.
@Suite struct KafkaPipelineTests {
  private let clock = SimulatedClock()
  private let host: SimulatedHost

  init() {
    host = SimulatedHost(clock: clock)
  }

  private func worker(statisticsInterval: Int? = nil) -> Worker {
    let node = KafkaNode(logs: Logs(), pollByteCountMax: Options().pollByteCountMax)
    let schedule = statisticsInterval.map { ReportSchedule(interval: $0, from: clock.now) }
    return Pipeline(KafkaService(node, schedule: schedule), on: host).soleWorker()
  }

  @Test(arguments: [0, 30])
  func thePipelineDoesNotChangeTheRepliesToRandomTraffic(wildPercentage: Int) {
    var random = SeededGenerator()
    var traffic = Traffic(random, wildPercentage: wildPercentage)
    let text = Array((initLine() + "\n" + traffic.text(byteCount: 250_000)).utf8)
    var twin = NodeInProcess()
    let expected = twin.serve(text)

    var worker = worker()
    var rest = text[...]
    var replies: [UInt8] = []
    while !rest.isEmpty {
      let piece = rest.prefix(random.pick([1, 100, 5_000, 60_000]))
      host.send(piece)
      rest.removeFirst(piece.count)
      if random.oneIn(3) { _ = worker.turn() }
      replies += host.removeOutput()
    }
    host.endInput()
    while worker.turn() == .served {}
    #expect(worker.turn() == .ended(.inputEnded))
    replies += host.removeOutput()
    #expect(replies == expected)
  }

  @Test func statisticsArePrintedWhenTheyAreDue() throws {
    var worker = worker(statisticsInterval: 10)
    host.send((initLine() + "\n").utf8)
    #expect(worker.turn() == .served)
    // Missed reports are skipped, and do not shift the later ones.
    let start = clock.now
    for (seconds, count) in [(9.999, 0), (10, 1), (15, 1), (45, 2), (49.999, 2), (50, 3)] {
      clock.move(to: start.advanced(bySeconds: seconds))
      let expected: Worker.Turn = count > host.logLines.count ? .served : .idle
      #expect([worker.turn(), worker.turn()] == [expected, .idle])
      #expect(host.logLines.count == count)
    }
    #expect(try #require(host.logLines.first).hasPrefix("requests=1 init=1 send=0"))
  }
}
