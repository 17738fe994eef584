import Testing

@testable import Checking
@testable import Cluster
@testable import FastJSON
@testable import Platform
@testable import Driving

/// The workloads about a growing set without a load: what they ask, what they make of replies, and what
/// the log says.
@Suite struct SetWorkloadTests {
  private func broadcast(_ change: (inout SetOptions) -> Void = { _ in }) -> BroadcastWorkload {
    var options = SetOptions()
    change(&options)
    return BroadcastWorkload(options, nodeCount: 3, seed: 1)
  }

  @Test func valuesCountUpFromZeroUnderEachWorkloadsNames() {
    var broadcast = broadcast()
    var set = GrowOnlySetWorkload(SetOptions(), nodeCount: 1, seed: 1)
    var client = SetClient()
    for number in 0..<3 {
      var buffer = ByteBuffer()
      let request = broadcast.begin(.add, by: &client, at: 1)
      broadcast.write(request, of: &client, to: &buffer)
      #expect(String(decoding: buffer.bytes.copy, as: UTF8.self) == #""message":\#(number)"#)
      #expect("\(request.type)" == "broadcast")
      buffer.removeAll()
      let add = set.begin(.add, by: &client, at: 1)
      set.write(add, of: &client, to: &buffer)
      #expect(String(decoding: buffer.bytes.copy, as: UTF8.self) == #""element":\#(number)"#)
      #expect("\(add.type)" == "add")
    }
  }

  @Test(arguments: [0, 0.1, 0.5, 1])
  func theShareOfReadsIsAsAsked(ratio: Double) {
    var workload = broadcast { $0.readRatio = ratio }
    var readCount = 0
    for _ in 0..<10_000 where workload.next() == .operation(.read) { readCount += 1 }
    #expect(abs(Double(readCount) - ratio * 10_000) < 250)
  }

  @Test(arguments: [
    ("[]", []), ("[0]", [0]), ("[2,0,1]", [0, 1, 2]), ("[ 2, 0 ]", [0, 2]), ("null", []),
    ("[0,1.0,\"1\",[1],null]", [0]), ("[0,-1,99999999999999999999]", [0]),
  ])
  func aListIsReadHoweverItIsWritten(list: String, elements: [UInt32]) throws {
    var workload = broadcast()
    for _ in 0..<3 { try workload.exchange(.add, #""type":"broadcast_ok""#) }
    try workload.exchange(.read, #""type":"read_ok","messages":\#(list)"#)
    let changes = workload.history.changes(of: workload.history.operations[3])
    #expect(changes.flatMap { Array($0.elements) } == elements)
  }

  @Test(arguments: [
    #""type":"read_ok""#,
    #""type":"read_ok","messages":{}"#,
    #""type":"read_ok","messages":[],"value":[]"#,
    #""type":"broadcast_ok","messages":[]"#,
  ])
  func aBodyIsHeldToTheSchema(body: String) {
    #expect(!BroadcastWorkload.takes(body, for: .readOK))
  }

  /// `with-errors` with `#{:read}` in Maelstrom's broadcast, and nothing of the kind in its g-set.
  @Test func whatAnErrorMeansIsMaelstroms() {
    let read = SetRequest<BroadcastForm>(step: .read)
    let add = SetRequest<BroadcastForm>(step: .add)
    #expect(BroadcastWorkload.outcome(of: read, isDefinite: false) == .fail)
    #expect(BroadcastWorkload.outcome(of: add, isDefinite: false) == .info)
    #expect(BroadcastWorkload.outcome(of: add, isDefinite: true) == .fail)
    #expect(GrowOnlySetWorkload.outcome(of: SetRequest(step: .add), isDefinite: true) == .info)
    #expect(GrowOnlySetWorkload.outcome(of: SetRequest(step: .read), isDefinite: true) == .info)
  }

  @Test func theLogHasInWhatAReadDiffersFromTheOneBeforeIt() throws {
    var workload = broadcast()
    for _ in 0..<6 { try workload.exchange(.add, #""type":"broadcast_ok""#) }
    try workload.exchange(.read, #""type":"read_ok","messages":[5,3,0,1,2]"#)
    try workload.exchange(.read, nil, outcome: .fail)
    try workload.exchange(.read, #""type":"read_ok","messages":[5,4,0,1,2]"#)
    let details = workload.loggedDetails().dropFirst(5)
    #expect(
      details == [
        #"{"value":5}"#, #"{"node":"n0","new":[[0,3],[5,5]]}"#, "{}",
        #"{"node":"n0","new":[[4,4]],"gone":[[3,3]]}"#,
      ])
  }

  /// Whether a client of the final phase reads now.
  private func reads(_ client: inout SetClient, in workload: inout BroadcastWorkload) -> Bool {
    let moment = EndedOperation(client: 1, invoked: 1, completed: 1, lines: nil)
    if case .operation(.read) = workload.nextFinal(by: &client, moment, isAfterPause: false) {
      return true
    }
    return false
  }

  @Test func everyClientReadsOnceInTheEndUnlessThatIsTooMuch() {
    var workload = broadcast()
    #expect(workload.beginFinalPhase(clientCount: 100) == 100)
    var client = SetClient()
    var hasRead = reads(&client, in: &workload)
    #expect(hasRead)
    // Also if its outcome is unknown, and another client comes in its place.
    var successor = SetClient(succeeding: client)
    hasRead = reads(&client, in: &workload) || reads(&successor, in: &workload)
    #expect(!hasRead)
    for _ in 0..<20_000 { _ = workload.begin(.add, by: &client, at: 1) }
    #expect(workload.beginFinalPhase(clientCount: 6000) == 5000)
    #expect(workload.beginFinalPhase(clientCount: 2) == 2)
  }
}
