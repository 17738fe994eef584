import Testing

@testable import MKDriving
@testable import MKPlatform

@Suite struct TimeoutClockTests {
  private static let millisecond: UInt64 = 1_000_000
  private static let second: UInt64 = 1_000_000_000

  @Test func idleTimeCounts() {
    var clock = TimeoutClock()
    for _ in 0..<10 {
      clock.endTurn(busy: 1000, slept: 20 * Self.millisecond, requested: 20 * Self.millisecond)
    }
    #expect(clock.now.nanoseconds == 10 * (20 * Self.millisecond + 1000))
  }

  @Test func longTurnsWithRepliesDoNotCount() {
    var clock = TimeoutClock()
    clock.endTurn(busy: 7 * Self.second, hadReplies: true)
    #expect(clock.now == 0)
    // Short turns count, or no request would time out under load.
    for _ in 0..<1000 { clock.endTurn(busy: Self.millisecond, hadReplies: true) }
    #expect(clock.now.nanoseconds == Self.second)
  }

  @Test func timeSpentOnAFloodCounts() {
    var clock = TimeoutClock()
    for _ in 0..<100 { clock.endTurn(busy: 50 * Self.millisecond) }
    #expect(clock.now.nanoseconds == 5 * Self.second && clock.elapsed == clock.now)
  }

  @Test func theWallClockCountsEveryTurnButNotAStop() {
    var clock = TimeoutClock()
    clock.endTurn(busy: Self.second, hadReplies: true)
    #expect(clock.elapsed.nanoseconds == Self.second)
    clock.endTurn(busy: 0, slept: 600 * Self.second, requested: Self.millisecond)
    clock.endTurn(busy: 600 * Self.second)
    #expect(
      clock.elapsed.nanoseconds < 6 * Self.second && clock.now.nanoseconds < Self.second)
  }

  @Test func oversleepDoesNotCount() {
    var clock = TimeoutClock()
    clock.endTurn(busy: 0, slept: 60 * Self.second, requested: 20 * Self.millisecond)
    #expect(clock.now.nanoseconds == 20 * Self.millisecond)
    // An interrupted sleep counts with its actual length.
    clock.endTurn(busy: 0, slept: 5, requested: 20 * Self.millisecond)
    #expect(clock.now.nanoseconds == 20 * Self.millisecond + 5)
  }

  @Test func anEmptyPipeAdvancesTheWatermark() {
    var watermark = ReadWatermark()
    watermark.recordRead(position: 100, at: 5)
    #expect(watermark.time == 0)
    watermark.recordEmptyPipe(position: 100, at: Instant(nanoseconds: Self.second))
    #expect(watermark.time.nanoseconds == Self.second)
  }

  /// A node that writes continuously never leaves its pipe empty, but its requests must still time out.
  @Test func readingMoreThanAPipeHoldsAdvancesTheWatermark() {
    var clock = TimeoutClock()
    var watermark = ReadWatermark()
    watermark.recordEmptyPipe(position: 0, at: 0)
    for step in 1...100 {
      clock.endTurn(busy: Self.millisecond)
      watermark.recordRead(position: Int64(step) << 16, at: clock.now)
      #expect(watermark.time <= clock.now)
    }
    // The watermark lags by at most two full pipes, at 64 KiB per millisecond.
    #expect(clock.now.since(watermark.time) <= 34 * Self.millisecond)
    #expect(watermark.time.nanoseconds >= 66 * Self.millisecond)
  }
}
