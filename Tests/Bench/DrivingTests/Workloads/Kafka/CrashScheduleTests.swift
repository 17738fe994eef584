import Testing

@testable import MKDriving

@Suite struct CrashScheduleTests {
  private func crashCount(secondsPerClient: Double, clientCount: Int) -> Int {
    var schedule = CrashSchedule(
      secondsPerClient: secondsPerClient, clientCount: clientCount, seed: 1)
    // 3,000 s in steps of 10 ms, from some time on.
    return (0..<300_000).count { schedule.isDue(at: 5_000_000_000 + $0 * 10_000_000) }
  }

  @Test func clientsCrashAtTheConfiguredRate() {
    #expect((900...1100).contains(crashCount(secondsPerClient: 30, clientCount: 10)))
    #expect((70...130).contains(crashCount(secondsPerClient: 30, clientCount: 1)))
    #expect(crashCount(secondsPerClient: 0, clientCount: 10) == 0)
  }

  @Test func theFirstCrashIsImmediate() {
    var schedule = CrashSchedule(secondsPerClient: 30, clientCount: 1, seed: 1)
    #expect(schedule.isDue(at: 7) && !schedule.isDue(at: 8))
  }
}
