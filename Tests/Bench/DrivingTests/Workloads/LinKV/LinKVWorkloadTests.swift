@testable import Explaining
import Testing

@testable import Checking
@testable import Driving

/// The lin-kv workload without a load: who does what on which key, and what is made of replies.
@Suite struct LinKVWorkloadTests {
  private func client(_ place: Int) -> LinKVClient {
    var client = LinKVClient()
    client.take(place: place)
    return client
  }

  @Test func aGroupHasAReaderAndAWriterForEachNodeAndAKeyOfItsOwn() {
    var groups = LinKVGroups(nodeCount: 3)
    #expect(
      (0..<12).map { groups.isReader(place: $0) } == [
        true, true, true, false, false, false, true, true, true, false, false, false,
      ])
    let keys = (0..<12).map { groups.key(ofPlace: $0) }
    #expect(keys == [0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1])
  }

  @Test(arguments: [(1, 19), (3, 15), (10, 1), (12, 1)])
  func aGroupTakesAnotherKeyWhenTwentyProcessesHaveTouchedItsOwn(nodeCount: Int, count: Int) {
    var groups = LinKVGroups(nodeCount: nodeCount)
    let first = [0, 2 * nodeCount].map { groups.key(ofPlace: $0) }
    #expect(first == [0, 1])
    for number in 1...2 * count {
      groups.replaceProcess(atPlace: 0)
      let keys = [0, 2 * nodeCount].map { groups.key(ofPlace: $0) }
      #expect(keys == [number < count ? 0 : number < 2 * count ? 2 : 3, 1])
    }
  }

  @Test func aWriteIsDrawnOnceInThreeTimesAndValuesAreBelowFive() {
    var workload = LinKVWorkload(nodeCount: 1, latency: 0, seed: 1)
    var writeCount = 0
    var values: Set<UInt32> = []
    for _ in 0..<9000 {
      switch workload.next() {
      case .write(let value):
        writeCount += 1
        values.insert(value)
      case .compareAndSet(let from, let to): values.formUnion([from, to])
      }
    }
    #expect(abs(writeCount - 3000) < 250 && values == [0, 1, 2, 3, 4])
  }

  @Test(arguments: [(0.0, 1.0), (100, 1), (250, 2.5)])
  func repliesAreWaitedForTenTimesTheLatencyAndASecondAtLeast(latency: Double, seconds: Double) {
    let workload = LinKVWorkload(nodeCount: 1, latency: latency, seed: 1)
    #expect(workload.facts.replyTimeoutNanoseconds == UInt64(seconds * 1e9))
  }

  @Test(arguments: [
    (
      0, LinKVWorkload.Step.write(3), #""key":0"#, #""type":"read_ok","value":4"#,
      #"{"key":0,"value":4}"#
    ),
    (0, .write(3), #""key":0"#, #""type":"read_ok","value":null"#, #"{"key":0,"value":null}"#),
    (0, .write(3), #""key":0"#, #""type":"read_ok","value":[1, 2]"#, #"{"key":0,"value":[1, 2]}"#),
    (1, .write(3), #""key":0,"value":3"#, #""type":"write_ok""#, #"{"key":0,"value":3}"#),
    (
      1, .compareAndSet(from: 2, to: 4), #""key":0,"from":2,"to":4"#, #""type":"cas_ok""#,
      #"{"key":0,"from":2,"to":4}"#
    ),
  ])
  func requestsAndRepliesAreMaelstroms(
    place: Int, step: LinKVWorkload.Step, request: String, reply: String, logged: String
  ) {
    var workload = LinKVWorkload(nodeCount: 1, latency: 0, seed: 1)
    let operation = workload.perform(step, reply: reply, by: client(place))
    #expect(operation.request.hasSuffix(" " + request) && operation.isAnswered)
    #expect(operation.logged == logged)
  }

  @Test(arguments: [
    (0, #""type":"read_ok""#),
    (0, #""type":"write_ok""#),
    (1, #""type":"write_ok","value":3"#),
  ])
  func aBodyIsHeldToTheSchema(place: Int, reply: String) {
    var workload = LinKVWorkload(nodeCount: 1, latency: 0, seed: 1)
    let operation = workload.perform(.write(3), reply: reply, by: client(place))
    #expect(!operation.isAnswered)
  }

  @Test func onlyAReadHasFailedWithoutAReply() {
    let workload = LinKVWorkload(nodeCount: 1, latency: 0, seed: 1)
    #expect(workload.outcome(of: .read, isDefinite: false) == .fail)
    for request in [RegisterOperationKind.write, .compareAndSet] {
      #expect(workload.outcome(of: request, isDefinite: false) == .info)
      #expect(workload.outcome(of: request, isDefinite: true) == .fail)
    }
  }
}
