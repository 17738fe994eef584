import Foundation
import TestSupport
import Testing

@testable import LogStore

/// The thread of `SyncPolicy.every` runs only while it is needed.
///
/// Tests that count threads or their activity run in a process of their own.
@Suite struct PeriodicSyncTests {
  private static func open(every interval: Duration) throws -> Journal {
    try Journal.open(SimulatedFiles(), Journal.Options(syncPolicy: .every(interval)))
  }

  private static func write(to journal: Journal) throws {
    try journal.append([.commit(key: [], offset: 3)])
  }

  private static func isDurable(_ journal: Journal) -> Bool {
    journal.writeState.withLock { $0.durableNumber == $0.lastNumber }
  }

  private static func threadCount() throws -> Int {
    try FileManager.default.contentsOfDirectory(atPath: "/proc/self/task").count
  }

  /// How often the threads of this process have gone to sleep.
  private static var sleepCount: Int {
    var usage = rusage()
    getrusage(0, &usage)  // RUSAGE_SELF, whose type differs between systems
    return usage.ru_nvcsw
  }

  @Test func closingOrReleasingAJournalEndsItsThread() async {
    await #expect(processExitsWith: .success) {
      let before = try Self.threadCount()
      var closed: [Journal] = []
      for round in 0..<80 {
        let journal = try Self.open(every: .seconds(3_600))
        if round % 4 < 2 { try Self.write(to: journal) }
        guard round % 2 == 0 else { continue }
        try journal.close()
        closed.append(journal)
      }
      // The test runner may start a few threads of its own.
      #expect(try eventually { try Self.threadCount() < before + 10 })
      withExtendedLifetime(closed) {}
    }
  }

  @Test func anIdleJournalDoesNotSpinHoweverShortItsInterval() async {
    await #expect(processExitsWith: .success) {
      let journals = try [.zero, .microseconds(1), .seconds(-1)].map(Self.open)
      for journal in journals { try Self.write(to: journal) }
      #expect(eventually { journals.allSatisfy(Self.isDurable) })
      let (sleepCount, processorTime) = (Self.sleepCount, clock())
      usleep(200_000)
      #expect(Self.sleepCount - sleepCount < 50)
      #expect(clock() - processorTime < CLOCKS_PER_SEC / 20)
      withExtendedLifetime(journals) {}
    }
  }

  /// The writes fall before, into and after a running sync, which only real files allow.
  @Test(.waiting, arguments: [Duration.zero, .microseconds(50), .milliseconds(2)])
  func everyWriteIsSyncedWithoutAFurtherOne(interval: Duration) throws {
    let folder = try TemporaryFolder()
    var entries = JournalCollector()
    let journal = try Journal.open(
      in: folder.path, owner: "n0", options: .init(syncPolicy: .every(interval)),
      replayingInto: &entries)
    for count in 0..<Effort.rounds(100) {
      for _ in 0...count % 5 { try Self.write(to: journal) }
      try #require(eventually { Self.isDurable(journal) })
    }
    try withExtendedLifetime(folder) { try journal.close() }
  }

  @Test(.waiting, arguments: [Duration.seconds(3_600), .seconds(Int64.max)])
  func aWriteIsNotSyncedBeforeTheIntervalEnds(interval: Duration) throws {
    let journal = try Self.open(every: interval)
    try Self.write(to: journal)
    usleep(50_000)
    #expect(!Self.isDurable(journal))
    try journal.close()
    #expect(Self.isDurable(journal))
  }
}
