import Testing

@testable import MKChecking
@testable import MKDriving
@testable import MKExplaining

/// The client groups, requests and replies of the lin-kv workload, without a load.
@Suite struct LinKVWorkloadTests {
  private func session(latency: Double = 0) -> WorkloadSession<LinKVWorkload> {
    WorkloadSession(.linKV) { $0.network.latency = latency }
  }

  @Test func aGroupHasAReaderAndAWriterForEachNodeAndAKeyOfItsOwn() {
    var groups = LinKVGroups(nodeCount: 3)
    #expect(
      (0..<12).map { groups.isReader($0) } == [
        true, true, true, false, false, false, true, true, true, false, false, false,
      ])
    let keys = (0..<12).map { groups.key(of: $0) }
    #expect(keys == [0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1])
  }

  @Test(arguments: [(1, 19), (3, 15), (10, 1), (12, 1)])
  func aGroupMovesToANewKeyAfterTwentyProcesses(nodeCount: Int, count: Int) {
    var groups = LinKVGroups(nodeCount: nodeCount)
    let first = [0, 2 * nodeCount].map { groups.key(of: $0) }
    #expect(first == [0, 1])
    for number in 1...2 * count {
      groups.replaceProcess(in: 0)
      let keys = [0, 2 * nodeCount].map { groups.key(of: $0) }
      #expect(keys == [number < count ? 0 : number < 2 * count ? 2 : 3, 1])
    }
  }

  @Test func aThirdOfTheOperationsWriteAndValuesAreBelowFive() {
    let session = session()
    var writeCount = 0
    var values: Set<UInt32> = []
    for _ in 0..<9000 {
      let operation = session.workload.generate()
      if operation.kind == .write { writeCount += 1 }
      values.formUnion([operation.expected, operation.value])
    }
    #expect(abs(writeCount - 3000) < 250 && values == [0, 1, 2, 3, 4])
  }

  @Test(arguments: [(0.0, 1.0), (100, 1), (250, 2.5)])
  func theTimeoutIsTenTimesTheLatencyAndAtLeastASecond(latency: Double, seconds: Double) {
    #expect(session(latency: latency).description.replyTimeoutNanoseconds == UInt64(seconds * 1e9))
  }

  @Test(arguments: [
    (
      0, RegisterOperationKind.write, #""key":0"#, #""type":"read_ok","value":4"#,
      #"{"key":0,"value":4}"#
    ),
    (0, .write, #""key":0"#, #""type":"read_ok","value":null"#, #"{"key":0,"value":null}"#),
    (0, .write, #""key":0"#, #""type":"read_ok","value":[1, 2]"#, #"{"key":0,"value":[1, 2]}"#),
    (1, .write, #""key":0,"value":3"#, #""type":"write_ok""#, #"{"key":0,"value":3}"#),
    (
      1, .compareAndSet, #""key":0,"from":2,"to":3"#, #""type":"cas_ok""#,
      #"{"key":0,"from":2,"to":3}"#
    ),
  ])
  func requestsAndRepliesMatchMaelstrom(
    slot: Int, kind: RegisterOperationKind, request: String, reply: String, logged: String
  ) {
    let session = session()
    let operation = session.perform(
      .init(kind: kind, expected: 2, value: 3), reply: reply, by: slot)
    #expect(operation.request.hasSuffix(" " + request) && operation.isAnswered)
    #expect(operation.logged == logged)
  }

  @Test(arguments: [
    (0, #""type":"read_ok""#),
    (0, #""type":"write_ok""#),
    (1, #""type":"write_ok","value":3"#),
  ])
  func aReplyThatViolatesTheSchemaIsRejected(slot: Int, reply: String) {
    let session = session()
    let operation = session.perform(.init(kind: .write, value: 3), reply: reply, by: slot)
    #expect(!operation.isAnswered)
  }

  @Test func onlyAReadFailsOnTimeout() {
    let session = session()
    #expect(session.workload.outcome(of: .read, isDefinite: false) == .fail)
    for request in [RegisterOperationKind.write, .compareAndSet] {
      #expect(session.workload.outcome(of: request, isDefinite: false) == .info)
      #expect(session.workload.outcome(of: request, isDefinite: true) == .fail)
    }
  }
}
