import Testing

@testable import MKDriving
@testable import MKPlatform

/// How far the starts of a load with `--rate 1000` and `--count` fall short of that rate, in virtual time.
@Suite struct MissedOperationsTests {
  /// Runs a load whose operations each take a fixed number of milliseconds, and ends it at the next completion.
  private func figures(
    _ pacing: Pacing, count: Int?, clientCount: Int, latency: UInt64, seconds: Double = 10
  ) throws -> (begunCount: Int, neverBegunCount: Int, share: Double) {
    var load = try Load {
      ($0.ratePerSecond, $0.pacing, $0.operationCount) = (1000, pacing, count)
      ($0.clientCount, $0.timeLimitSeconds) = (clientCount, seconds)
      ($0.kafka.pollRatio, $0.kafka.assignRatio, $0.kafka.crashRatio) = (0, 0, 0)
    }
    while load.mayBegin {
      load.beginDue()
      load.advance(to: load.now + 1_000_000)
      let now = Int64(load.now.nanoseconds)
      for slot in 0..<clientCount where load.clients[slot].request != nil {
        // An operation's stamp can be a few nanoseconds after its start.
        guard now - load.clients[slot].invokedAt > latency * 1_000_000 - 1000 else { continue }
        load.endOperation(slot, outcome: .fail)
        load.becomeIdle(slot)
      }
    }
    load.advance(to: load.now + latency * 1_000_000)
    load.stopBeginning()
    let (begun, missed) = (load.begunCount, load.figures.missedCount)
    return (begun, load.figures.neverBegunCount, Double(begun) / Double(begun + missed))
  }

  /// Two clients that wait 20 ms each start 100 operations per second.
  @Test(arguments: Pacing.allCases) func startsThatTookTooLongMissTheRate(pacing: Pacing) throws {
    let run = try figures(pacing, count: 300, clientCount: 2, latency: 20)
    #expect(run.begunCount == 300 && run.neverBegunCount == 0)
    #expect((0.09...0.11).contains(run.share))
  }

  @Test(arguments: Pacing.allCases, [600, 1_000_000])
  func aCountThatIsNotReachedLimitsOnlyTheOperationsThatNeverBegan(pacing: Pacing, count: Int)
    throws
  {
    let run = try figures(pacing, count: count, clientCount: 2, latency: 20, seconds: 3)
    let unlimited = try figures(pacing, count: nil, clientCount: 2, latency: 20, seconds: 3)
    #expect(run.share == unlimited.share && (0.09...0.11).contains(run.share))
    #expect(run.neverBegunCount == min(unlimited.neverBegunCount, count - run.begunCount))
  }

  @Test(arguments: Pacing.allCases) func lateRepliesAloneMissNothing(pacing: Pacing) throws {
    let run = try figures(pacing, count: 50, clientCount: 100, latency: 300)
    #expect(run.begunCount == 50 && run.neverBegunCount == 0 && run.share == 1)
  }
}
