import TestSupport
import Testing

@testable import MKCluster
@testable import MKPlatform

/// `jepsen.nemesis.combined`: faults begin and end in turn, the first at once, each after anything up to
/// twice the interval.
@Suite struct FaultScheduleTests {
  private struct Due: Equatable {
    let time: Instant
    let event: FaultEvent
  }

  private static let all = Set(FaultKind.allCases)

  private func schedule(
    _ kinds: Set<FaultKind>, interval: Double = 10, onlyEffective: Bool = false,
    nodeCount: Int = 3, seed: UInt64 = TestSeed.value
  ) -> FaultSchedule {
    FaultSchedule(
      FaultOptions(kinds: kinds, interval: interval, onlyEffective: onlyEffective),
      nodeCount: nodeCount, start: 1000, seed: seed)
  }

  private func events(
    _ schedule: consuming FaultSchedule, seconds: Double
  ) -> [Due] {
    var schedule = schedule
    var events: [Due] = []
    let end = Instant(nanoseconds: 1000).advanced(bySeconds: seconds)
    while let time = schedule.nextTime, let event = schedule.next(until: end) {
      events.append(Due(time: time, event: event))
    }
    return events
  }

  @Test(arguments: FaultKind.allCases)
  func aKindBeginsAtOnceAndThenEndsAndBeginsInTurn(kind: FaultKind) {
    let events = events(schedule([kind], interval: 0.5), seconds: 1000)
    #expect(events.first?.time == 1000)
    for (index, due) in events.enumerated() {
      #expect(due.event.kind == kind)
      // Only an event that begins a fault has an ending.
      #expect((due.event.ending != nil) == (index % 2 == 0))
      if index % 2 == 1 { #expect(due.event == events[index - 1].event.ending) }
      if index > 0 { #expect(due.time.seconds(since: events[index - 1].time) <= 1) }
    }
    // A thousand seconds, half a second each on average.
    #expect((1800...2200).contains(events.count), "\(TestSeed.value)")
  }

  @Test func theTimesAreInOrderAndNothingIsDueBefore() {
    var schedule = schedule(Self.all)
    var latest: Instant = 0
    for _ in 0..<500 {
      let next = schedule.nextTime ?? 0
      #expect(next >= latest)
      if next > 1000 {
        #expect(schedule.next(until: Instant(nanoseconds: next.nanoseconds - 1)) == nil)
      }
      #expect(schedule.next(until: next) != nil)
      latest = next
    }
  }

  @Test func aSeedDeterminesEachKindIndependently() {
    let alone = events(schedule([.partition]), seconds: 500)
    #expect(alone == events(schedule([.partition]), seconds: 500))
    #expect(
      alone == events(schedule(Self.all), seconds: 500).filter { $0.event.kind == .partition })
    #expect(alone != events(schedule([.partition], seed: TestSeed.value &+ 1), seconds: 500))
  }

  @Test func kindsThatWereEndedHaveNoMoreEvents() {
    var schedule = schedule(Self.all)
    schedule.end(FaultKind.ofNodes)
    #expect(events(schedule, seconds: 0).map(\.event.kind) == [.partition, .oneWay, .services])
    schedule.end(Self.all)
    #expect(schedule.nextTime == nil)
  }

  /// With two nodes, half of the partitions block no link (`minority-third`, `majorities-ring`).
  @Test func ineffectiveFaultsAreSkippedOnRequest() {
    let usual = events(schedule([.partition], nodeCount: 2), seconds: 20_000)
      .filter { $0.event.ending != nil }
    let idleShare =
      Double(usual.count { $0.event.isWithoutEffect }) / Double(usual.count)
    #expect((0.4...0.6).contains(idleShare), "\(TestSeed.value)")
    for nodeCount in 1...5 {
      let events = events(
        schedule(Self.all, onlyEffective: true, nodeCount: nodeCount), seconds: 2000)
      #expect(events.allSatisfy { !$0.event.isWithoutEffect })
      // A single node cannot be partitioned.
      #expect(events.contains { $0.event.kind == .partition } == (nodeCount > 1))
      #expect(events.contains { $0.event.kind == .kill })
    }
  }
}
