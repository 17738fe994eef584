import Testing

@testable import MKDriving
@testable import MKPlatform

/// Random pacing in virtual time, against nodes that answer each request after a fixed time.
@Suite struct RandomScheduleTests {
  private struct Run {
    var starts: [Instant] = []
    /// How many operations began while another was outstanding.
    var overlapCount = 0
    var figures: LoadFigures

    var gaps: [Double] { zip(starts, starts.dropFirst()).map { $1.seconds(since: $0) } }
  }

  /// Ten seconds of sends by three clients.
  private func run(_ pacing: Pacing, rate: Double, latency: UInt64, seed: UInt64 = 1) throws -> Run
  {
    var load = try Load(seed: seed) {
      $0.pacing = pacing
      $0.ratePerSecond = rate
      $0.clientCount = 3
      ($0.kafka.pollRatio, $0.kafka.assignRatio, $0.kafka.crashRatio) = (0, 0, 0)
    }
    var run = Run(figures: load.figures)
    while load.mayBegin {
      let (begun, slots) = (load.begunCount, 0..<load.clients.count)
      let first = slots.filter { load.clients[$0].request != nil }
        .min { load.clients[$0].dueAt < load.clients[$1].dueAt }
      let replyAt = first.map { load.clients[$0].dueAt + latency } ?? .distantFuture
      let now = min(replyAt, max(load.nextDueTime ?? load.mainPhase.upperBound, load.now))
      load.advance(to: now)
      load.beginDue()
      if let first, now == replyAt {
        let client = load.clients[first]
        load.answer(
          #""type":"send_ok","offset":0"#, client: client.name, messageID: client.messageID, at: now
        )
      }
      let count = load.begunCount - begun
      run.starts += Array(repeating: now, count: count)
      run.overlapCount += min(count, max(load.clients.outstandingCount - 1, 0))
    }
    load.stopBeginning()
    run.figures = load.figures
    return run
  }

  @Test func gapsAreUniformUpToTwiceTheMeanAndFollowTheSeed() throws {
    let gaps = try run(.random, rate: 100, latency: 1000).gaps
    let quarters = (0..<4).map { quarter in gaps.count { Int($0 / 0.005) == quarter } }
    #expect(quarters.allSatisfy { (200...300).contains($0) } && gaps.allSatisfy { $0 < 0.02 })
    #expect(try run(.random, rate: 100, latency: 1000).gaps == gaps)
    #expect(try run(.random, rate: 100, latency: 1000, seed: 2).gaps != gaps)
  }

  /// In a recorded g-counter run of Maelstrom with three clients, 84 % of the operations overlapped the next.
  @Test(arguments: [50.0, 100, 500])
  func burstsOverlapAsOftenAsInMaelstromAndKeepTheRate(rate: Double) throws {
    let run = try run(.bursts, rate: rate, latency: 50_000)
    #expect(Double(run.overlapCount) / Double(run.starts.count) > 0.84)
    #expect(abs(Double(run.starts.count) / (10 * rate) - 1) < 0.1)
    #expect(run.figures.neverBegunCount == 0)
  }

  /// Three clients that wait 20 ms each can do 150 operations a second.
  @Test(arguments: [Pacing.random, .bursts])
  func theRateIsACeilingAndLatencyCountsFromTheRequest(pacing: Pacing) throws {
    let figures = try run(pacing, rate: 1000, latency: 20_000_000).figures
    #expect((1400...1500).contains(figures.operationCount))
    #expect((9700...10_300).contains(figures.operationCount + figures.neverBegunCount))
    #expect(figures.latencies.valueIfAny(at: 1) ?? .max < 21_000_000)
  }
}
