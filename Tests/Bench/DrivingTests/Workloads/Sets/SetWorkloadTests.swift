@testable import Explaining
import Testing

@testable import Checking
@testable import Driving

/// The workloads about a growing set without a load: what they ask, what they make of replies, and what
/// the log says.
@Suite struct SetWorkloadTests {
  private func workload(isBroadcast: Bool = true, readRatio: Double = 0.5) -> SetWorkload {
    SetWorkload(isBroadcast: isBroadcast, SetOptions(readRatio: readRatio), nodeCount: 3, seed: 1)
  }

  @Test(arguments: [(true, #"broadcast "message""#), (false, #"add "element""#)])
  func valuesCountUpFromZeroUnderEachWorkloadsNames(isBroadcast: Bool, names: String) {
    var workload = workload(isBroadcast: isBroadcast)
    for number in 0..<3 {
      let add = workload.perform(.add)
      #expect(add.request == "\(names):\(number)" && add.logged == #"{"value":\#(number)}"#)
    }
  }

  @Test(arguments: [0, 0.1, 0.5, 1])
  func theShareOfReadsIsAsAsked(ratio: Double) {
    var workload = workload(readRatio: ratio)
    var readCount = 0
    for _ in 0..<10_000 where workload.next() == .read { readCount += 1 }
    #expect(abs(Double(readCount) - ratio * 10_000) < 250)
  }

  @Test(arguments: [
    ("[]", []), ("[0]", [0]), ("[2,0,1]", [0, 1, 2]), ("[ 2, 0 ]", [0, 2]), ("null", []),
    ("[0,1.0,\"1\",[1],null]", [0]), ("[0,-1,99999999999999999999]", [0]),
  ])
  func aListIsReadHoweverItIsWritten(list: String, elements: [UInt32]) {
    var workload = workload()
    for _ in 0..<3 { workload.perform(.add, reply: #""type":"broadcast_ok""#) }
    let read = workload.perform(.read, reply: #""type":"read_ok","messages":\#(list)"#)
    let changes = workload.history.changes(of: workload.history.operations[3])
    #expect(read.isAnswered && changes.flatMap { Array($0.elements) } == elements)
  }

  @Test(arguments: [
    #""type":"read_ok""#,
    #""type":"read_ok","messages":{}"#,
    #""type":"read_ok","messages":[],"value":[]"#,
    #""type":"broadcast_ok","messages":[]"#,
  ])
  func aBodyIsHeldToTheSchema(body: String) {
    var workload = workload()
    #expect(workload.perform(.read, reply: body).isAnswered == false)
  }

  /// `with-errors` with `#{:read}` in Maelstrom's broadcast, and nothing of the kind in its g-set.
  @Test(arguments: [
    (SetOperationKind.read, false, Outcome.fail), (.read, true, .fail), (.add, false, .info),
    (.add, true, .fail),
  ])
  func whatAnErrorMeansIsMaelstroms(kind: SetOperationKind, isDefinite: Bool, outcome: Outcome) {
    #expect(workload().outcome(of: kind, isDefinite: isDefinite) == outcome)
    #expect(workload(isBroadcast: false).outcome(of: kind, isDefinite: isDefinite) == .info)
  }

  @Test func theLogHasInWhatAReadDiffersFromTheOneBeforeIt() {
    var workload = workload()
    for _ in 0..<6 { workload.perform(.add, reply: #""type":"broadcast_ok""#) }
    for (list, logged) in [
      ("[5,3,0,1,2]", #"{"node":"n0","new":[[0,3],[5,5]]}"#), ("false", "{}"),
      ("[5,4,0,1,2]", #"{"node":"n0","new":[[4,4]],"gone":[[3,3]]}"#),
    ] {
      let read = workload.perform(.read, reply: #""type":"read_ok","messages":\#(list)"#)
      #expect(read.logged == logged)
    }
  }

  /// Whether a client of the final phase reads now.
  private func reads(_ client: inout SetClient, in workload: inout SetWorkload) -> Bool {
    let moment = EndedOperation(client: 1, invoked: 1, completed: 1, lines: nil)
    if case .operation(.read) = workload.nextFinal(by: &client, moment, isAfterPause: false) {
      return true
    }
    return false
  }

  @Test func everyClientReadsOnceInTheEndUnlessThatIsTooMuch() {
    var workload = workload()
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
