import MKNodeServices
import MKPlatform
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKExplaining

/// No cause is proven by the absence of a call that the delivery log may have dropped.
struct ServiceGapTests {
  private typealias Call = (node: Int, request: String, reply: String)

  private func write(_ value: String, by node: Int = 0) -> Call {
    (node, #""type":"write","value":\#(value)"#, #""type":"write_ok""#)
  }

  private func read(_ value: String, by node: Int = 0) -> Call {
    (node, #""type":"read""#, #""type":"read_ok","value":\#(value)"#)
  }

  /// Returns the record of calls on one key of seq-kv, from a log that drops the `middle` ones.
  private func record(head: [Call], middle: [Call], tail: [Call]) -> ServiceRecord {
    let endpoints = EndpointNumbers(nodeCount: 2)
    let service = endpoints.number(of: .service(.sequential)) ?? 0
    var log = DeliveryLog(headCountMax: 2 * head.count, tailCountMax: 2 * tail.count)
    var lines: [[UInt8]] = []
    func append(_ members: String, from source: Int, to destination: Int) {
      let time = Instant(nanoseconds: UInt64(lines.count))
      log.append(
        .arrived, link: source * endpoints.count + destination, tag: UInt64(lines.count),
        sentAt: time, endedAt: time)
      lines.append(Array(#"{"body":{\#(members)}}"#.utf8))
    }
    for (id, call) in (head + middle + tail).enumerated() {
      append(#"\#(call.request),"key":"q","msg_id":\#(id)"#, from: call.node, to: service)
      append(#"\#(call.reply),"in_reply_to":\#(id)"#, from: service, to: call.node)
    }
    return ServiceRecord(log.entries, gap: log.gap, between: endpoints) { lines[Int($0.tag)] }
  }

  /// The symptoms of the value 7, which n0 has acknowledged and never returned.
  private func symptoms(in record: ServiceRecord) -> Set<Symptom> {
    var line = ExplainedLine(time: 0, client: 1, direction: .request, text: "send")
    line.subject = Subject(value: Array("7".utf8), key: Array("q".utf8))
    var explanation = Explanation(summary: "It is missing.", lines: [line])
    explanation.periods = [NodePeriod(node: 0, period: 0...100)]
    explanation.symptoms = [.neverReturned]
    return ServiceEvidence(for: explanation, of: KafkaAnomaly.unseen, in: record).symptoms
  }

  @Test(arguments: [false, true]) func aRefusedWriteMayHaveBeenRetried(hasGap: Bool) {
    let refused = (0, #""type":"cas","from":[],"to":[7]"#, #""type":"error","code":22"#)
    let record = record(head: [refused], middle: hasGap ? [write("[7]")] : [], tail: [read("[1]")])
    #expect(symptoms(in: record).contains(.refusedWrite) != hasGap)
  }

  @Test(arguments: [false, true]) func anEarlierWriteMayHaveErasedTheValue(hasGap: Bool) {
    let record = record(
      head: [write("[7]")], middle: hasGap ? [write("[8]")] : [], tail: [write("[8,9]")])
    #expect(symptoms(in: record).contains(.erasingWrite) != hasGap)
  }

  @Test(arguments: [false, true]) func aValueThatSeemsOldMayHaveBeenWrittenAgain(hasGap: Bool) {
    let record = record(
      head: [write("[1]"), write("[1,7]")], middle: hasGap ? [write("[1]")] : [],
      tail: [read("[1]")])
    #expect(symptoms(in: record).contains(.staleRead) != hasGap)
  }

  @Test(arguments: [false, true]) func aWriterMayHaveReadTheValueThatItReplaces(hasGap: Bool) {
    let record = record(
      head: [read("0"), write("1", by: 1)], middle: hasGap ? [read("1")] : [], tail: [write("2")])
    #expect(record.lostUpdates.isEmpty == hasGap)
  }

  @Test func evidenceOnEitherSideOfTheGapStillCounts() {
    let (erasure, other) = ([write("[7]"), write("[8]")], [write("[9]")])
    #expect(symptoms(in: record(head: erasure, middle: other, tail: other)) == [.erasingWrite])
    #expect(symptoms(in: record(head: other, middle: other, tail: erasure)) == [.erasingWrite])
  }
}
