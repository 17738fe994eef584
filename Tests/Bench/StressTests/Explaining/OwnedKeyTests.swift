import MKNodeServices
import MKPlatform
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKExplaining

/// In a counter, a node that owns a key loses no update, even if it also reads the key for its clients.
@Suite struct OwnedKeyTests {
  private struct Call {
    let node: Int
    let request: String
    let reply: String
    /// The call is served when it is sent, and its reply arrives at the end of this period.
    let period: ClosedRange<UInt64>
  }

  private func write(_ value: Int, by node: Int = 0, _ period: ClosedRange<UInt64>) -> Call {
    Call(
      node: node, request: #""type":"write","value":\#(value)"#, reply: #""type":"write_ok""#,
      period: period)
  }

  private func read(_ value: Int, by node: Int = 0, _ period: ClosedRange<UInt64>) -> Call {
    Call(
      node: node, request: #""type":"read""#, reply: #""type":"read_ok","value":\#(value)"#,
      period: period)
  }

  /// Two reads and two writes of n0 from a time on; the first write is acknowledged before the second is sent.
  private func successiveWrites(over value: Int, at time: UInt64) -> [Call] {
    [
      read(value, time...time + 1), read(value, time + 2...time + 3),
      write(value + 1, time + 4...time + 5), write(value + 2, time + 6...time + 7),
    ]
  }

  /// Two reads and two writes of n0 from a time on; the second write is sent before the first is acknowledged.
  private func overlappingWrites(over value: Int, at time: UInt64) -> [Call] {
    [
      read(value, time...time + 1), read(value, time + 2...time + 3),
      write(value + 1, time + 4...time + 6), write(value + 2, time + 5...time + 7),
    ]
  }

  private func lostUpdateCount(in calls: [Call]) -> Int {
    record(of: calls).lostCounterUpdates.count
  }

  /// Returns the record of these calls on one key of seq-kv.
  private func record(of calls: [Call]) -> ServiceRecord {
    let endpoints = EndpointNumbers(nodeCount: 2)
    let service = endpoints.number(of: .service(.sequential)) ?? 0
    var log = DeliveryLog()
    var lines: [[UInt8]] = []
    for (id, call) in calls.enumerated() {
      let sentAt = Instant(nanoseconds: call.period.lowerBound)
      let answeredAt = Instant(nanoseconds: call.period.upperBound)
      for (members, source, destination, endedAt) in [
        (#"\#(call.request),"key":"n0","msg_id":\#(id)"#, call.node, service, sentAt),
        (#"\#(call.reply),"in_reply_to":\#(id)"#, service, call.node, answeredAt),
      ] {
        log.append(
          .arrived, link: source * endpoints.count + destination, tag: UInt64(lines.count),
          sentAt: sentAt, endedAt: endedAt)
        lines.append(Array(#"{"body":{\#(members)}}"#.utf8))
      }
    }
    return ServiceRecord(log.entries, gap: nil, between: endpoints) { lines[Int($0.tag)] }
  }

  @Test func anOwnerReplacesItsAcknowledgedValue() {
    #expect(lostUpdateCount(in: successiveWrites(over: 0, at: 0)) == 0)
  }

  /// Other workloads have anomalies whose causes would not name the race without the proof.
  @Test func onlyACounterLosesTheProof() {
    var explanation = Explanation(summary: "It is wrong.", lines: [])
    explanation.periods = [NodePeriod(node: 0, period: 0...100)]
    func isProven(_ kind: any AnomalyKind, by calls: [Call]) -> Bool {
      ServiceEvidence(for: explanation, of: kind, in: record(of: calls)).symptoms == [.lostUpdate]
    }
    #expect(!isProven(CounterAnomaly.readWentBack, by: successiveWrites(over: 0, at: 0)))
    #expect(isProven(CounterAnomaly.readWentBack, by: overlappingWrites(over: 0, at: 0)))
    #expect(isProven(TransactionAnomaly.incompatibleOrder, by: successiveWrites(over: 0, at: 0)))
  }

  @Test func otherNodesMayReadAnOwnedKey() {
    #expect(lostUpdateCount(in: successiveWrites(over: 0, at: 0) + [read(2, by: 1, 8...9)]) == 0)
  }

  @Test func overlappingWritesLoseAnUpdate() {
    #expect(lostUpdateCount(in: overlappingWrites(over: 0, at: 0)) == 1)
  }

  @Test func aStaleReadAfterTheAcknowledgementLosesAnUpdate() {
    let calls = [read(0, 0...1), write(1, 2...3), read(0, 4...5), write(2, 6...7)]
    #expect(lostUpdateCount(in: calls) == 1)
  }

  @Test func aKeyIsOwnedOnlyIfMostSuspectWritesFitAnOwner() {
    let tie = overlappingWrites(over: 0, at: 0) + successiveWrites(over: 2, at: 10)
    #expect(lostUpdateCount(in: tie) == 2)
    #expect(lostUpdateCount(in: tie + successiveWrites(over: 4, at: 20)) == 0)
  }

  /// Most suspect writes fit an owner here, because one node has most of the requests.
  @Test func aKeyIsSharedIfAnotherNodeOverwritesAnUpdate() {
    let calls =
      [read(0, by: 1, 0...1)] + successiveWrites(over: 0, at: 10)
      + successiveWrites(over: 2, at: 20) + [write(9, by: 1, 30...31)]
    #expect(lostUpdateCount(in: calls) == 3)
  }
}
