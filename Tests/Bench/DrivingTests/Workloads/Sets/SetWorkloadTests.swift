import Testing

@testable import MKChecking
@testable import MKDriving

/// The requests, replies and log entries of the set workloads, without a load.
@Suite struct SetWorkloadTests {
  private func session(isBroadcast: Bool = true, readRatio: Double = 0.5) -> WorkloadSession<
    SetWorkload
  > {
    WorkloadSession(isBroadcast ? .broadcast : .gSet) {
      $0.sets.readRatio = readRatio
      $0.nodeCount = 3
    }
  }

  @Test(arguments: [(true, #"broadcast "message""#), (false, #"add "element""#)])
  func valuesCountUpFromZeroUnderEachWorkloadsNames(isBroadcast: Bool, names: String) {
    let session = session(isBroadcast: isBroadcast)
    for number in 0..<3 {
      let add = session.perform(.init(.add))
      #expect(add.request == "\(names):\(number)" && add.logged == #"{"value":\#(number)}"#)
    }
  }

  @Test(arguments: [0, 0.1, 0.5, 1])
  func readRatioSetsTheShareOfReads(ratio: Double) {
    let session = session(readRatio: ratio)
    var readCount = 0
    for _ in 0..<10_000 where session.workload.generate().kind == .read { readCount += 1 }
    #expect(abs(Double(readCount) - ratio * 10_000) < 250)
  }

  @Test(arguments: [
    ("[]", []), ("[0]", [0]), ("[2,0,1]", [0, 1, 2]), ("[ 2, 0 ]", [0, 2]), ("null", []),
    ("[0,1.0,\"1\",[1],null]", [0]), ("[0,-1,99999999999999999999]", [0]),
  ])
  func aListIsParsedInAnySpelling(list: String, elements: [UInt32]) {
    let session = session()
    for _ in 0..<3 { session.perform(.init(.add), reply: #""type":"broadcast_ok""#) }
    let read = session.perform(.init(.read), reply: #""type":"read_ok","messages":\#(list)"#)
    let changes = session.workload.history.changes(of: session.workload.history.operations[3])
    #expect(read.isAnswered && changes.flatMap { Array($0.elements) } == elements)
  }

  @Test(arguments: [
    #""type":"read_ok""#,
    #""type":"read_ok","messages":{}"#,
    #""type":"read_ok","messages":[],"value":[]"#,
    #""type":"broadcast_ok","messages":[]"#,
  ])
  func aReplyThatViolatesTheSchemaIsRejected(body: String) {
    let session = session()
    #expect(session.perform(.init(.read), reply: body).isAnswered == false)
  }

  /// `with-errors` with `#{:read}` in Maelstrom's broadcast, and nothing of the kind in its g-set.
  @Test(arguments: [
    (SetOperationKind.read, false, Outcome.fail), (.read, true, .fail), (.add, false, .info),
    (.add, true, .fail),
  ])
  func errorsHaveTheSameOutcomeAsInMaelstrom(
    kind: SetOperationKind, isDefinite: Bool, outcome: Outcome
  ) {
    #expect(session().workload.outcome(of: kind, isDefinite: isDefinite) == outcome)
    #expect(session(isBroadcast: false).workload.outcome(of: kind, isDefinite: isDefinite) == .info)
  }

  @Test func theLogHasTheDifferenceFromThePreviousRead() {
    let session = session()
    for _ in 0..<6 { session.perform(.init(.add), reply: #""type":"broadcast_ok""#) }
    for (list, logged) in [
      ("[5,3,0,1,2]", #"{"node":"n0","new":[[0,3],[5,5]]}"#), ("false", "{}"),
      ("[5,4,0,1,2]", #"{"node":"n0","new":[[4,4]],"gone":[[3,3]]}"#),
    ] {
      let read = session.perform(.init(.read), reply: #""type":"read_ok","messages":\#(list)"#)
      #expect(read.logged == logged)
    }
  }

  @Test func everyClientReadsOnceInTheFinalPhaseUnlessTheListsAreTooLong() {
    let session = session()
    let moment = EndedOperation(client: 1, invoked: 1, completed: 1, lines: nil)
    func reads(isAfterPause: Bool) -> Bool {
      if case .operation = session.nextFinal(0, at: moment, isAfterPause: isAfterPause) {
        true
      } else {
        false
      }
    }
    #expect(session.beginFinalPhase(clientCount: 100) == 100)
    session.joinFinalPhase(0)
    #expect(reads(isAfterPause: false) && !reads(isAfterPause: false))
    // Nor does the client that replaces it after an unknown outcome read again.
    session.replaceClient(0)
    #expect(!reads(isAfterPause: true))
    for _ in 0..<20_000 { _ = session.begin(.init(.add), 0, at: 1) }
    #expect(
      session.beginFinalPhase(clientCount: 6000) == 5000
        && session.beginFinalPhase(clientCount: 2) == 2)
  }
}
