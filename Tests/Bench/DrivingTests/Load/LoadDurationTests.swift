import Testing

@testable import MKDriving
@testable import MKPlatform

/// The period that the rates and the timeline of a load cover, in virtual time.
@Suite struct LoadDurationTests {
  private static func time(_ milliseconds: UInt64) -> Instant {
    Instant(nanoseconds: (7000 + milliseconds) * 1_000_000)
  }

  /// Returns a load of 2.5 s whose node answers one request and then stays down.
  ///
  /// - Parameters:
  ///   - reply: the millisecond of the reply.
  ///   - stop: the millisecond at which the event loop ends the load.
  private func load(
    reply: UInt64, stop: UInt64, _ change: (inout Options) -> Void = { _ in }
  ) throws -> Load {
    var load = try Load(at: Self.time(0)) {
      $0.timeLimitSeconds = 2.5
      change(&$0)
    }
    load.beginDue()
    load.suspend(0)
    for milliseconds in [reply, stop].sorted() {
      load.advance(to: Self.time(milliseconds))
      if milliseconds == reply {
        load.endOperation(0, outcome: .fail)
      } else {
        load.stopBeginning()
      }
    }
    // The wait for the restart is not part of the load.
    load.advance(to: Self.time(9000))
    load.endMainPhase()
    load.abandonAllOperations()
    return load
  }

  @Test(arguments: [nil] + Pacing.allCases) func anOutageAtTheEndCounts(pacing: Pacing?) throws {
    let load = try load(reply: 200, stop: 2520) {
      if let pacing { ($0.ratePerSecond, $0.pacing) = (100, pacing) }
    }
    let (figures, intervals) = (load.figures, load.timeline.intervals)
    #expect(figures.seconds == 2.5 && figures.rate == 0.4)
    #expect(intervals.map(\.seconds) == [1, 1, 0.5])
  }

  /// Shrinking selects the operations of a replay by this time.
  @Test func theTimeOfTheLastCompletionIsRetained() throws {
    let figures = try load(reply: 200, stop: 2520).figures
    #expect(figures.endedAt == Self.time(200))
  }

  @Test func aCompletionAfterTheTimeLimitExtendsTheLoad() throws {
    let load = try load(reply: 3250, stop: 2520)
    let (figures, intervals) = (load.figures, load.timeline.intervals)
    #expect(figures.seconds == 3.25 && intervals.map(\.seconds) == [1, 1, 1, 0.25])
  }

  @Test func anInterruptOrAnEarlyStopEndsThePeriod() throws {
    let figures = try load(reply: 200, stop: 500).figures
    #expect(figures.seconds == 0.5)
  }

  @Test(arguments: [(1, 0.2), (2, 2.5)])
  func aCountEndsThePeriodOnceItIsReached(count: Int, seconds: Double) throws {
    let figures = try load(reply: 200, stop: 2520) { $0.operationCount = count }.figures
    #expect(figures.seconds == seconds)
  }

  @Test func theWaitAtTheEndOfAReplayDoesNotCount() throws {
    let figures = try load(reply: 200, stop: 500) { $0.replay = Replay() }.figures
    #expect(figures.seconds < 0.001)
  }

  /// In floating point, 110 / 1.1 is less than 100, and 4.1 × 1e9 is less than 4,100,000,000.
  @Test(arguments: [1100, 2000, 2050, 2200, 4100, 8300] as [UInt64])
  func aLoadThatKeepsItsScheduleHasExactlyItsRate(milliseconds: UInt64) throws {
    var load = try Load(at: Self.time(0)) {
      ($0.ratePerSecond, $0.timeLimitSeconds) = (100, Double(milliseconds) / 1000)
    }
    for step in 0...milliseconds {
      load.advance(to: Self.time(step))
      load.beginDue()
      load.endOperation(0, outcome: .fail)
    }
    load.stopBeginning()
    let figures = load.figures
    #expect(figures.operationCount == milliseconds / 10)
    #expect(figures.seconds == Double(milliseconds) / 1000)
    #expect(figures.rate == 100)
  }
}
