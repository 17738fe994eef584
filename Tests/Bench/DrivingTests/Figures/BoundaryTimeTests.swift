import TestSupport
import Testing

@testable import MKDriving
@testable import MKPlatform

/// The timeline, the figures and the recorder stay finite and consistent at boundary times.
///
/// Each random program completes operations, advances the timeline and ends the load. Its times lie just
/// before, at and just after the boundaries of seconds, and may repeat, jump ahead or go back. `SEED`
/// repeats a run.
@Suite struct BoundaryTimeTests {
  private static let second: UInt64 = 1_000_000_000
  private static let programCount = Effort.fullRounds(20)

  /// A time near an edge: a whole number of seconds, or a tenth more, from the start of the load.
  private func time(_ random: inout SplitMix64, start: UInt64) -> Instant {
    let edge = start &+ random.next() % 4 * Self.second &+ random.next() % 2 * (Self.second / 10)
    let distance = random.next() % 5
    return Instant(nanoseconds: edge &+ distance &- min(2, edge))
  }

  @Test func theFiguresAreConsistentForAnyEventTimes() {
    var random = SplitMix64(seed: TestSeed.value)
    for program in 0..<Self.programCount {
      let start = random.next() % 3 * Self.second / 2
      var figures = LoadFigures(of: LoadFigures.kafkaNames, startedAt: Instant(nanoseconds: start))
      var timeline = Timeline(kindCount: 3, start: Instant(nanoseconds: start))
      var ended = 0
      var latest: Instant = 0
      for _ in 0..<random.next() % 8 {
        let now = time(&random, start: start)
        if random.next() % 2 == 0 {
          let latency = random.next() % 3 == 0 ? UInt64.max : random.next() % 3
          figures.record(1, outcome: .ok, nanoseconds: latency, at: now)
          timeline.record(1, outcome: .ok, nanoseconds: latency)
          ended += 1
          latest = max(latest, now)
        } else {
          let before = timeline.intervals.count
          let isOver = timeline.advance(to: now)
          #expect(isOver == (timeline.intervals.count > before))
        }
      }
      let closed = timeline.intervals.count
      timeline.finish(at: figures.endedAt)
      let context: Comment = "program \(program); SEED=\(TestSeed.value)"

      #expect(figures.operationCount == ended, context)
      #expect(figures.seconds > 0 && figures.rate.isFinite && figures.rate >= 0, context)
      #expect(figures.endedAt == max(latest, figures.startedAt), context)
      #expect((0...1).contains(figures.availability), context)
      #expect(figures.latencies.values(at: [0, 0.5, 1]).count == 3, context)
      #expect(figures.latencies.mean.isFinite, context)

      #expect(timeline.intervals.count >= max(closed, 1), context)
      #expect(timeline.intervals.allSatisfy { $0.seconds > 0 && $0.seconds <= 1 }, context)
      #expect(timeline.intervals.dropLast().allSatisfy { $0.seconds == 1 }, context)
      let counted = timeline.intervals.reduce(0) { $0 + $1.operationCount }
      #expect(counted <= ended, context)
      // Only a tail of less than a tenth of a second is dropped.
      let end = Instant(nanoseconds: start) + UInt64(timeline.intervals.count) * Self.second
      if figures.endedAt.since(end) == 0, end > figures.endedAt {
        #expect(counted == ended || timeline.intervals.last?.seconds == 1, context)
      }
    }
  }

  /// No rate or time limit may trap, even with a clock that stands still or goes back.
  @Test(arguments: [1e-300, 0.001, 1, 1000, 1e7, 1e300])
  func aLoadSurvivesAnyRateAndAnyClock(rate: Double) throws {
    let last = Instant.distantFuture
    for times in [
      [0, 0, 0], [5, 3, 0], [0, Instant(nanoseconds: .max / 2), last], [last, 0, 7],
    ] as [[Instant]] {
      var load = try Load(at: times[0]) {
        $0.ratePerSecond = rate
        $0.timeLimitSeconds = 1e300
        $0.clientCount = 3
        // Without a count, a million operations are generated, which is the limit of the queue.
        if rate < 1e300 || times[2] != last && !Effort.isExhaustive { $0.operationCount = 1_000 }
      }
      for time in times.dropFirst() {
        load.advance(to: time)
        load.beginDue()
        _ = load.nextDueTime
        load.timeOutOverdueRequests(of: 0, drainedAt: time)
      }
      load.stopBeginning()
      load.abandonAllOperations()
      #expect(load.clients.outstandingCount == 0)
      #expect(load.figures.neverBegunCount >= 0)
      #expect(load.history.count == load.figures.operationCount)
    }
  }
}
