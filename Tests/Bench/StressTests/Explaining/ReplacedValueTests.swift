import MKNodeServices
import MKPlatform
import TestSupport
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining

/// The causes of a value that one write of n0 stores, and another write of n0 replaces.
@Suite struct ReplacedValueTests {
  private struct Write {
    let id: String
    let sentAt: UInt64
    /// Whether it contains the value, and arrives first.
    var storesValue = false
  }

  private static let lateWrite = "An older write to the service overwrites"
  private static let oldCopy = "A write that was computed from an old copy"
  private static let restart =
    "Possibly a node was killed and restarted without the state that it had in memory; or "

  /// The `msg_id`s of two successive writes.
  private static let ids = [
    ("1", "2"), ("5", "1500000000"), ("1500000000", "5"), ("1001", "1"), ("1", "1"),
    ("null", "null"), ("\(Int64.max)", "\(Int64.min)"), ("\(UInt64.max)", "1"),
  ]

  /// - Parameter writes: in the order of the node's output.
  private func cause(_ writes: Write..., faults: [InjectedFault] = []) -> String {
    let endpoints = EndpointNumbers(nodeCount: 2)
    var log = DeliveryLog()
    var stored = StoredLines()
    for write in writes {
      log.append(
        .arrived, link: endpoints.number(of: .service(.linearizable)) ?? 0,
        tag: UInt64(stored.lines.count), sentAt: Instant(nanoseconds: write.sentAt),
        endedAt: write.storesValue ? 1000 : 1001)
      let value = write.storesValue ? "[7]" : "[8]"
      stored.lines.append(
        #"{"body":{"type":"write","key":"q","value":\#(value),"msg_id":\#(write.id)}}"#)
    }
    var line = ExplainedLine(time: 0, client: 1, direction: .request, text: "send")
    line.subject = Subject(value: Array("7".utf8), key: Array("q".utf8))
    var explanation = Explanation(summary: "It is missing.", lines: [line])
    explanation.periods = [NodePeriod(node: 0, period: 0...2000)]
    let anomaly = Anomaly(kind: KafkaAnomaly.lostWrite, count: 1, explanations: [explanation])
    var judgement = Judgement(anomalies: [anomaly], counts: [], names: [])
    MessageExplainer(log, between: endpoints, requests: stored, replies: stored).review(
      &judgement, faults: faults, hasLosses: false, hasDrops: false, isSilent: false)
    return judgement.anomalies[0].cause
  }

  // MARK: Without kills

  @Test(arguments: ids) func aWriteThatFollowsIsNotLate(first: String, second: String) {
    let cause = cause(Write(id: first, sentAt: 1, storesValue: true), Write(id: second, sentAt: 2))
    #expect(cause.hasPrefix(Self.oldCopy))
  }

  /// The first write is read before the second, read together with it, or held until after it.
  @Test(arguments: ids, [1, 2, 3] as [UInt64])
  func aWriteThatIsOvertakenIsLate(ids: (String, String), sentAt: UInt64) {
    let cause = cause(
      Write(id: ids.0, sentAt: sentAt), Write(id: ids.1, sentAt: 2, storesValue: true))
    #expect(cause.hasPrefix(Self.lateWrite))
  }

  @Test(arguments: ["2", "1000"]) func aCounterShowsThatAThreadWasOvertaken(id: String) {
    let cause = cause(Write(id: id, sentAt: 1, storesValue: true), Write(id: "1", sentAt: 2))
    #expect(cause.hasPrefix(Self.lateWrite))
  }

  @Test(arguments: [FaultEvent.pause([0]), .kill([])])
  func aFaultThatKillsNoNodeLeavesTheProof(event: FaultEvent) {
    let cause = cause(
      Write(id: "2", sentAt: 1, storesValue: true), Write(id: "1", sentAt: 4),
      faults: [InjectedFault(event, start: 2, end: 3)])
    #expect(cause.hasPrefix(Self.lateWrite))
  }

  // MARK: With kills

  @Test func onlyAKillOfTheNodeBetweenTheWritesRestartsItsCounter() {
    var random = SeededGenerator()
    for _ in 0..<200 {
      let kills = (0..<UInt64.random(in: 1...6, using: &random)).map { number in
        let nodes = [[0], [1], [0, 1]][Int.random(in: 0..<3, using: &random)]
        return InjectedFault(.kill(nodes), start: 5 * number + 2, end: 5 * number + 4)
      }
      let first = UInt64.random(in: 0...30, using: &random)
      let second = first + .random(in: 0...8, using: &random)
      let isRestarted = kills.contains {
        $0.event != .kill([1]) && $0.period.overlaps(Int64(first)...Int64(second))
      }
      let cause = cause(
        Write(id: "2", sentAt: first, storesValue: true), Write(id: "1", sentAt: second),
        faults: kills)
      let other = isRestarted ? Self.oldCopy : Self.lateWrite
      #expect(cause.hasPrefix(Self.restart + other.lowercased()), "\(first) \(second) \(kills)")
    }
  }

  @Test func aWriteThatIsHeldUntilAfterARestartIsLate() {
    let cause = cause(
      Write(id: "1", sentAt: 4), Write(id: "2", sentAt: 1, storesValue: true),
      faults: [InjectedFault(.kill([0]), start: 2, end: 3)])
    #expect(cause.hasPrefix(Self.restart + Self.lateWrite.lowercased()))
  }

  @Test func inEveryAnomalyOnlyAReplacingWriteOrAStaleReadLeavesTheRestartPossible() {
    let kinds: [[any AnomalyKind]] = [
      KafkaAnomaly.allCases, CounterAnomaly.allCases, SetAnomaly.allCases,
      TransactionAnomaly.allCases, UniqueIDsAnomaly.allCases, RegisterAnomaly.allCases,
    ]
    for kind in kinds.joined() {
      for proof in kind.causes where proof.isProven {
        var explanation = Explanation(summary: "It is wrong.", lines: [])
        explanation.symptoms = proof.symptoms
        var anomaly = Anomaly(kind: kind, count: 2, explanations: [explanation, explanation])
        let proven = anomaly.cause
        #expect(proven.dropFirst() == proof.text.dropFirst() + ".", "\(kind)")
        anomaly.circumstances.insert(.restarts)
        let isCertain = proof.symptoms.isDisjoint(with: [
          .lateWrite, .erasingWrite, .lostUpdate, .staleRead, .staleReplica,
        ])
        #expect(anomaly.cause == (isCertain ? proven : Self.restart + proof.text + "."), "\(kind)")
      }
    }
  }
}
