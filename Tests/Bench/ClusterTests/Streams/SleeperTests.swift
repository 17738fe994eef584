import MKLibc
import Testing

@testable import MKCluster
@testable import MKPlatform

/// No test asks how late a sleep ends: that depends on the machine.
@Suite struct SleeperTests {
  @Test func aPreciseSleepEndsNoEarlierThanItsMargin() {
    var sleeper = Sleeper()
    for nanoseconds in [300_000, 1_000_000, 2_500_000] as [UInt64] {
      let clock = MonotonicClock()
      sleeper.sleep(nanoseconds, .early(20_000))
      let slept = clock.now().nanoseconds
      #expect(slept >= nanoseconds - 21_000)
    }
  }

  @Test func aSleepWithinTheMarginReturnsAtOnce() {
    var sleeper = Sleeper()
    let clock = MonotonicClock()
    sleeper.sleep(100_000_000_000, .early(100_000_000_000))
    #expect(clock.now().nanoseconds < 50_000_000_000)
  }

  @Test func theMarginIsAtMostAQuarterOfThePeriod() {
    #expect(Sleeper.Precision.periodic(1_000_000_000) == .early(20_000))
    #expect(Sleeper.Precision.periodic(80_000) == .early(20_000))
    #expect(Sleeper.Precision.periodic(10_000) == .early(2500))
    #expect(Sleeper.Precision.periodic(0) == .early(0))
  }

  @Test(arguments: [.early(1000), .millisecond] as [Sleeper.Precision])
  func aReadyDescriptorEndsOnlyTheSleepItIsRegisteredFor(precision: Sleeper.Precision) throws {
    let pipe = try PipeEnds()
    defer { pipe.close() }
    var sleeper = Sleeper()
    sleeper.listen(to: pipe.readEnd, for: POLLIN)
    sleeper.sleep(1_000_000, precision)
    let before = sleeper.isReady(pipe.readEnd)
    #expect(!before)
    _ = "x".utf8CString.withUnsafeBytes { write(pipe.writeEnd, $0.baseAddress, 1) }
    let clock = MonotonicClock()
    sleeper.listen(to: pipe.readEnd, for: POLLIN)
    sleeper.sleep(100_000_000_000, precision)
    let after = sleeper.isReady(pipe.readEnd)
    #expect(after)
    // The next sleep listens to nothing, as when all nodes are down.
    sleeper.sleep(1_000_000, precision)
    #expect(sleeper.isReady(pipe.readEnd) == false)
    #expect(clock.now().nanoseconds < 50_000_000_000)
  }
}
