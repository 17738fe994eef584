import MKNodeServices
import MKPlatform
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// A value is sent to n0 at 1 ms, and n2 answers at 9 ms as if there were none.
@Suite struct MessageExplainerTests {
  private typealias Message = (
    from: Endpoint, to: Endpoint, sentAt: Double, endedAt: Double, fate: DeliveryLog.Fate,
    text: String
  )

  private func explain(
    _ messages: [Message], replyOf node: Int = 2,
    faults: [InjectedFault] = []
  )
    -> Explanation
  {
    let endpoints = EndpointNumbers(nodeCount: 3)
    var log = DeliveryLog()
    var stored = StoredLines()
    for message in messages {
      let link =
        (endpoints.number(of: message.from) ?? 0) * endpoints.count
        + (endpoints.number(of: message.to) ?? 0)
      log.append(
        message.fate, link: link, tag: UInt64(stored.lines.count), sentAt: at(message.sentAt),
        endedAt: at(message.endedAt))
      let isBody = message.text.hasPrefix(#"{"type""#)
      let body = isBody ? message.text : #"{"type":"gossip","x":\#(message.text)}"#
      stored.lines.append(#"{"body":\#(body)}"#)
    }
    var request = ExplainedLine(time: 1_000_000, client: 3, direction: .request, text: "send")
    request.subject = Subject(value: Array("7".utf8), key: Array("q".utf8))
    var reply = ExplainedLine(time: 9_000_000, client: 5, direction: .reply, text: "nothing")
    reply.node = node
    var anomalies = [
      Anomaly(
        kind: KafkaAnomaly.unseen, count: 1,
        explanations: [Explanation(summary: "It is missing.", lines: [request, reply])])
    ]
    MessageExplainer(log, between: endpoints, requests: stored, replies: stored).addMessages(
      to: &anomalies, faults: faults)
    return anomalies[0].explanations[0]
  }

  private func at(_ milliseconds: Double) -> Instant {
    Instant(nanoseconds: UInt64(milliseconds * 1e6))
  }

  private static let payload = #"{"q":[7]}"#

  @Test func thePathOfTheValueIsShown() {
    let explanation = explain([
      (.node(0), .node(2), 0.5, 1.5, .arrived, Self.payload),  // before the request
      (.node(0), .node(1), 2, 3, .arrived, #"{"q":[8]}"#),  // a different value
      (.node(1), .node(2), 2.5, 3.5, .arrived, Self.payload),  // n1 does not have it yet
      (.node(0), .node(1), 3, 4, .arrived, Self.payload),
      (.node(0), .node(1), 3.5, 4.5, .arrived, Self.payload),  // n1 has it already
      (.node(1), .node(2), 5, 6, .arrived, Self.payload),
      (.node(2), .node(0), 7, 8, .arrived, Self.payload),  // n0 has it already
    ])
    let lines = explanation.lines
    #expect(lines.map(\.parties) == ["c3 ->", "n0 -> n1", "n1 -> n2", "c5 <-"])
    #expect(lines.map(\.time) == [1_000_000, 3_000_000, 5_000_000, 9_000_000])
    #expect(lines[2].note == "n2 receives the value at 0.006000 s")
    #expect(lines[2].type == "gossip" && lines[2].mark != nil)
    #expect(explanation.surroundings.map(\.time) == [2_000_000, 2_500_000, 3_500_000, 7_000_000])
  }

  @Test func messagesToAndFromServicesAreShown() {
    let lines = explain([
      (.node(0), .service(.linearizable), 2, 2, .arrived, Self.payload),
      (.service(.linearizable), .node(2), 3, 3, .arrived, Self.payload),
    ]).lines
    #expect(lines.map(\.parties) == ["c3 ->", "n0 -> lin-kv", "lin-kv -> n2", "c5 <-"])
    #expect(lines[1].note == "lin-kv receives the value")
  }

  @Test func aWriteThatWasRefusedIsNotShown() {
    let store = Endpoint.service(.linearizable)
    func cas(_ id: Int, _ from: String, _ to: String) -> Message {
      let body = #"{"type":"cas","msg_id":\#(id),"key":"q","from":\#(from),"to":\#(to)}"#
      return (.node(0), store, Double(id), Double(id), .arrived, body)
    }
    let lines = explain(
      [
        cas(2, "[]", "[7]"),
        (store, .node(0), 2.5, 2.5, .arrived, #"{"type":"error","code":22,"in_reply_to":2}"#),
        cas(3, "[6]", "[6,7]"), cas(4, "[6,7]", "[6,7,8]"),
      ]).lines.dropFirst().dropLast()
    #expect(lines.map(\.time) == [3_000_000])
  }

  /// Two nodes return only their own writes for eight seconds, and send a message every second.
  @Test(arguments: [DeliveryLog.Fate.arrived, .lostToPartition])
  func partitionedNodesAreNotBlamed(fate: DeliveryLog.Fate) {
    var history = TransactionHistory(.registers, promising: .readCommitted)
    let key = history.key(named: 0)
    for step in 0..<Int64(100) {
      let node = UInt16(step % 2)
      history.beginSteps()
      if step < 2 { history.appendWrite(key: key, value: UInt32(node) + 1) }
      history.appendRead(key: key, value: UInt32(node) + 1)
      let time = (step + 1) * 80_000_000
      history.appendTransaction(
        EndedOperation(client: UInt32(node), node: node, invoked: time, completed: time, lines: nil)
      )
    }
    var log = DeliveryLog()
    for second in 0..<8 {
      let time = at(Double(second) * 1000)
      log.append(second == 0 ? .arrived : fate, link: 1, tag: 0, sentAt: time, endedAt: time)
    }
    var judgement = history.judge()
    MessageExplainer(
      log, between: EndpointNumbers(nodeCount: 2), requests: StoredLines(), replies: StoredLines()
    ).review(
      &judgement, faults: [], hasLosses: fate != .arrived, hasDrops: false, isSilent: false)
    #expect(judgement.tolerated.isEmpty == (fate != .arrived))
  }

  @Test(arguments: ["read", "cas"])
  func causesAboutAServiceNeedAWriteToIt(type: String) {
    let endpoints = EndpointNumbers(nodeCount: 1)
    var log = DeliveryLog()
    log.append(
      .arrived, link: endpoints.number(of: .linearizable), tag: 0, sentAt: at(1), endedAt: at(1))
    let stored = StoredLines(lines: [#"{"body":{"type":"\#(type)"}}"#])
    var judgement = Judgement(
      anomalies: [Anomaly(kind: KafkaAnomaly.duplicate, count: 1, explanations: [])], counts: [],
      names: [])
    MessageExplainer(log, between: endpoints, requests: stored, replies: stored)
      .review(&judgement, faults: [], hasLosses: false, hasDrops: false, isSilent: false)
    #expect(judgement.anomalies[0].circumstances.contains(.services) == (type == "cas"))
  }

  private static let losses: [(DeliveryLog.Fate, String, String?)] = [
    (.lostToPartition, payload, "never arrives: the link was partitioned"),
    (.lostByChance, payload, "never arrives: it was dropped at random"),
    (.lostToKill, payload, "never arrives: n2 was down at 0.003000 s"),
    // Nothing can cross a partition; other losses count only if the message carries the value.
    (.lostToPartition, "0", "never arrives: the link was partitioned"),
    (.lostByChance, "0", nil),
  ]

  @Test(arguments: losses.indices)
  func lostMessagesAreShown(number: Int) {
    let (fate, text, note) = Self.losses[number]
    let lines = explain([
      (.node(0), .node(2), 2, 3, fate, text), (.node(0), .node(2), 3, 4, fate, text),
    ]).lines
    #expect(lines.dropFirst().dropLast().map(\.note) == (note.map { [$0] } ?? []))
    if note != nil { #expect(lines[1].parties == "n0 -x n2") }
  }

  @Test func aLostMessageNamesTheStartOfItsPartition() {
    let faults = [
      InjectedFault(.partitionServices([0]), start: 0, end: 1_000_000),
      InjectedFault(.partitionServices([0]), start: 1_500_000),
    ]
    let lost: Message = (.node(0), .service(.linearizable), 2, 3, .lostToPartition, Self.payload)
    let note = explain([lost], faults: faults).lines[1].note
    #expect(note == "never arrives: the link has been partitioned since 0.001500 s")
  }

  @Test func anAnomalyOnOneNodeNeedsNoMessages() {
    let explanation = explain([(.node(0), .node(1), 2, 3, .arrived, "0")], replyOf: 0)
    #expect(explanation.lines.count == 2 && explanation.surroundings.isEmpty)
  }
}
