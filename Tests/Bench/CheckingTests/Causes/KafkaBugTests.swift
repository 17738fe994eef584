import Testing

@testable import MKChecking
@testable import MKExplaining

/// Systematic bugs that the records of a whole run show, which replace the generic causes.
struct KafkaBugTests {
  @Test func swappedPairsAreDiagnosed() {
    let builder = HistoryBuilder(sending: 5)
    let zero = builder.history.inventedValue(Array("0".utf8))
    builder.poll(1, "k", [(1, zero), (2, 1), (3, 2), (4, 3), (5, 4)])
    let report = builder.judge()
    #expect(report.anomalies.count > 1 && report.explained == ["no-writer-of"])
    #expect(report.anomalies[0].cause.hasPrefix("The pairs in msgs are [message, offset]"))
  }

  @Test(arguments: [(1, "always 1 higher"), (-2, "always 2 lower")] as [(Int64, String)])
  func aConstantShiftIsDiagnosedWithItsDirection(shift: Int64, phrase: String) {
    let report = HistoryBuilder(sending: 4, from: shift)
      .poll(1, "k", [(0, 1), (1, 2), (2, 3), (3, 4)]).judge()
    #expect(report.explained == ["duplicate"] && report.anomalies[0].cause.contains(phrase))
    #expect(report.anomalies[0].cause.contains("before the append") == (shift > 0))
  }

  @Test func repliesThatCountFromZeroAreDiagnosed() throws {
    let builder = HistoryBuilder(sending: 6).poll(1, "k", [(0, 1), (1, 2)])
      .poll(1, "k", [(0, 3), (1, 4)]).poll(1, "k", [(0, 5), (1, 6)])
    let anomaly = try #require(builder.judge().anomalies.first)
    #expect(anomaly.cause.hasPrefix("Polls number the records of each reply from 0"))
  }

  @Test func nodesWithLogsOfTheirOwnDoNotCountFromZero() {
    let builder = HistoryBuilder().send(0, "k", 1).send(100, "k", 2).poll(1, "k", [(0, 1)])
    for client in 101...103 as ClosedRange<UInt32> { builder.poll(client, "k", [(0, 2)]) }
    #expect(builder.judge().anomalies[0].cause.hasPrefix("Possibly each node assigns offsets"))
  }

  @Test func swappedPairsWithLargeOffsetsAreNotRecordsOfAnEarlierRun() {
    let report = HistoryBuilder(sending: 3, from: 100).poll(1, "k", [(1, 100), (2, 101), (3, 102)])
      .judge()
    #expect(report.anomalies[0].cause.hasPrefix("The pairs in msgs are [message, offset]"))
  }

  @Test func aRecordThatIsStoredTwiceHasTheGenericCauses() throws {
    let builder = HistoryBuilder(sending: 2).poll(1, "k", [(0, 1), (1, 2), (2, 2)])
    let anomaly = try #require(builder.judge().anomalies.first)
    #expect(anomaly.kafkaKind == .duplicate && anomaly.knownCause == nil)
    // There is one node, and nothing was retried.
    #expect(anomaly.cause == "Possibly one send is appended twice.")
  }

  @Test func pollsThatBeginOneRecordLateAreDiagnosed() {
    let builder = HistoryBuilder(sending: 6).poll(1, "k", [(1, 2), (2, 3)])
      .poll(1, "k", [(4, 5), (5, 6)]).poll(2, "k", [(1, 2)])
    let report = builder.judge()
    #expect(report.explained == ["lost-write"])
    #expect(report.anomalies[0].cause.hasPrefix("Polls start one record after the requested"))
  }

  /// A poll that returns only the last record omits more than the first one.
  @Test func pollsThatOmitSeveralRecordsAreNotDiagnosedAsLate() {
    let builder = HistoryBuilder(sending: 6)
    for client in 1...3 as ClosedRange<UInt32> { builder.poll(client, "k", [(5, 6)]) }
    #expect(builder.judge().anomalies.allSatisfy { $0.knownCause == nil })
  }

  @Test func aLogThatAllKeysShareIsDiagnosed() {
    let builder = HistoryBuilder()
    for (offset, key) in ["k", "l", "k", "l"].enumerated() {
      builder.send(0, key, UInt32(offset / 2 + 1), at: Int64(offset))
    }
    for key in ["k", "l"] { builder.poll(1, key, [(0, 1), (1, 1), (2, 2), (3, 2)]) }
    let anomalies = builder.judge().anomalies
    #expect(!anomalies.isEmpty && !anomalies.contains { $0.kafkaKind == .earlierRecords })
    #expect(
      anomalies[0].cause.hasSuffix("Each key needs a log of its own.")
        && anomalies.dropFirst().allSatisfy(\.isFollowOn))
  }

  @Test func numbersReturnedAsStringsAreDiagnosed() throws {
    let builder = HistoryBuilder(sending: 1)
    let text = builder.history.inventedValue(Array("\"1\"".utf8))
    builder.poll(1, "k", [(0, text)])
    let anomaly = try #require(builder.judge().anomalies.first)
    #expect(anomaly.kafkaKind == .noWriter)
    #expect(anomaly.cause.contains("as the string \"1\" instead of the number 1."))
  }

  /// A second run on the directory of the first: its records lie below all that this run sends.
  @Test func recordsOfAnEarlierRunAreNotViolations() {
    let builder = HistoryBuilder().send(0, "k", 1, at: 4)
      .poll(1, "k", [(0, 1), (1, 2), (2, 3), (3, 4), (4, 1)]).send(0, "k", 2, at: 5)
    let report = builder.judge()
    #expect(report.verdict == .unknown)
    #expect(report.anomalies.map(\.kafkaKind) == [.earlierRecords])
    #expect(
      report.anomalies[0].explanations[0].summary.contains("value 2 of key \"k\" at offset 1"))
    // An invented value above those that were sent is a violation.
    let other = HistoryBuilder(sending: 2).poll(1, "k", [(0, 1), (1, 2), (2, 9)])
    #expect(other.judge().anomalies.map(\.kafkaKind) == [.noWriter])
  }
}
