import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKPlatform

/// The load without pipes: a test passes it lines, and checks its requests and its history.
@Suite struct LoadTests {
  /// A load that has begun its first operations, which are sends unless `change` says otherwise.
  private func load(_ change: (inout Options) -> Void = { _ in }) throws -> Load {
    var load = try Load {
      $0.kafka.assignRatio = 0
      $0.kafka.pollRatio = 0
      change(&$0)
    }
    load.beginDue()
    return load
  }

  @Test func aSendIsRecordedWithItsOffsetAndTimes() throws {
    var load = try load()
    let request = load.requests.text
    #expect(request.contains(#""type":"send","msg_id":1"#))
    load.answer(#""type":"send_ok","offset":5"#, messageID: 1, at: 70_000)
    #expect(load.history.count == 1)
    let send = load.history.operations[0]
    #expect(send.kind == .send && send.outcome == .ok && send.offset == 5 && send.value == 1)
    #expect(send.invoked < send.completed && send.completed >= 70_000)
    #expect(load.kafka.workload.generator.highestOffset(ofKey: Int(send.key)) == 5)
    #expect(load.figures["send"]?.latencies.maximum == 70_000)
    // The client continues at once.
    #expect(load.requests.text.contains(#""msg_id":2"#))
  }

  /// Java's reader puts U+FFFD for such bytes, so Maelstrom accepts the reply.
  @Test func invalidUTF8IsReportedAndTheReplyCounts() throws {
    var load = try load()
    load.advance(to: 1000)
    var line = Array(
      #"{"src":"n0","dest":"c1","body":{"in_reply_to":1,"type":"error","code":11,"#.utf8)
    line += Array(#""text":"occup"#.utf8) + [0xE9] + Array(#""}}"#.utf8)
    let violation = load.receive(InputBuffer.Line(bytes: line.bytes, position: 0), of: 0)
    #expect(violation?.kind == .notUTF8 && violation?.line.contains(#"occup\xe9""#) == true)
    #expect(load.history.operations[0].outcome == .fail && !load.isMuted)
    #expect(load.figures.replyCount == 1)
  }

  @Test func invalidUTF8DoesNotHideOtherViolations() throws {
    var load = try load()
    let line = Array("{\"src\":\"n0\", ".utf8) + [0xFF]
    let violation = load.receive(InputBuffer.Line(bytes: line.bytes, position: 0), of: 0)
    #expect(violation?.kind == .notJSON && load.isMuted)
  }

  @Test func aNonEmptyPollCommitsBeforeItCompletes() throws {
    var load = try load { $0.kafka.pollRatio = 1 }
    #expect(load.requests.text.contains(#""offsets":{},"type":"poll""#))
    load.answer(#""type":"poll_ok","msgs":{"3":[[0,1],[1,2]],"4":[]}"#, messageID: 1)
    #expect(load.history.count == 0)
    #expect(load.requests.text.contains(#""offsets":{"3":1},"type":"commit_offsets","msg_id":2"#))
    load.answer(#""type":"commit_offsets_ok""#, messageID: 2, at: 2000)
    #expect(load.history.count == 1)
    #expect(load.history.operations[0].kind == .poll)
    #expect(load.history.operations[0].exchangeCount == 2)
    // The next poll continues after the records that were read, even in a key that it had not requested.
    #expect(load.requests.text.contains(#""offsets":{"3":2},"type":"poll","msg_id":3"#))
  }

  @Test func anAssignKeepsPositionsAndBeginsOtherKeysAtZero() throws {
    var load = try load {
      $0.kafka.assignRatio = 1
      $0.keys.count = 1
    }
    #expect(load.requests.text.contains(#""keys":["0"],"type":"list_committed_offsets""#))
    load.answer(#""type":"list_committed_offsets_ok","offsets":{"0":9}"#, messageID: 1)
    #expect(load.kafka.workload.clients[0].positions == [KeyPosition(key: 0, offset: 0)])
    load.kafka.workload.clients[0].positions = [
      KeyPosition(key: 0, offset: 4), KeyPosition(key: 7, offset: 2),
    ]
    load.answer(#""type":"list_committed_offsets_ok","offsets":{}"#, messageID: 2)
    #expect(load.kafka.workload.clients[0].positions == [KeyPosition(key: 0, offset: 4)])
  }

  @Test(arguments: [
    (1, Outcome.fail), (10, .fail), (11, .fail), (12, .fail), (14, .fail), (20, .fail), (21, .fail),
    (22, .fail), (30, .fail), (0, .info), (13, .info), (2, .info), (1000, .info), (-1, .info),
  ])
  func anErrorIsDefiniteOrNot(code: Int, outcome: Outcome) throws {
    var load = try load()
    let violation = load.answer(#""type":"error","code":\#(code),"text":"no""#, messageID: 1)
    #expect(violation == nil)
    #expect(load.history.operations[0].outcome == outcome)
    // If the outcome is unknown, the client is replaced.
    #expect(load.clients[0].name == (outcome == .info ? 2 : 1))
  }

  @Test func aRequestTimesOutAfterFiveSeconds() throws {
    var load = try load()
    load.advance(to: 5_000_000_000)
    load.timeOutOverdueRequests(of: 0, drainedAt: 5_000_000_000)
    #expect(load.history.count == 0)
    load.advance(to: 5_000_000_001)
    // The reply may be in the pipe, still unread.
    load.timeOutOverdueRequests(of: 0, drainedAt: 4_000_000_000)
    #expect(load.history.count == 0)
    load.timeOutOverdueRequests(of: 0, drainedAt: 5_000_000_001)
    #expect(load.history.operations[0].outcome == .info)
    #expect(load.figures.timeoutCount == 1)
    #expect(load.clients[0].name == 2)
    let violation = load.answer(#""type":"send_ok","offset":0"#, messageID: 1, at: 6_500_000_000)
    #expect(violation?.kind == .clientGone)
    #expect(load.isMuted && !load.mayBegin)
  }

  /// Maelstrom's client treats an assign as idempotent.
  @Test func anAssignThatTimesOutFailsAndItsClientStays() throws {
    var load = try load { $0.kafka.assignRatio = 1 }
    load.advance(to: 5_000_000_001)
    load.timeOutOverdueRequests(of: 0, drainedAt: 5_000_000_001)
    #expect(load.history.operations[0].outcome == .fail)
    #expect(load.clients[0].name == 1)
    let violation = load.answer(
      #""type":"list_committed_offsets_ok","offsets":{}"#, messageID: 1, at: 6_500_000_000)
    #expect(violation?.kind == .lateReply && !load.isMuted)
  }

  /// Its worker begins no other operation, so that the client is still there.
  @Test func aReplyThatComesAfterTheLoadMutesNoNode() throws {
    var load = try load()
    load.stopBeginning()
    load.advance(to: 5_000_000_001)
    load.timeOutOverdueRequests(of: 0, drainedAt: 5_000_000_001)
    #expect(load.clients[0].name == 1 && load.clients.outstandingCount == 0)
    let violation = load.answer(#""type":"send_ok","offset":0"#, messageID: 1, at: 9_000_000_000)
    #expect(violation?.kind == .lateReply && !load.isMuted)
    let second = load.answer(#""type":"send_ok","offset":0"#, messageID: 1, at: 9_000_000_000)
    #expect(second?.kind == .unexpectedReply)
  }

  @Test(
    arguments: [
      (
        #"{"src":"n0","dest":"c1","body":{"type":"send_ok","in_reply_to":9,"offset":0}}"#,
        ProtocolViolationKind.unexpectedReply, false
      ),
      (#"{"src":"n0","dest":"c1","body":{"type":"send_ok","offset":0}}"#, .unexpectedReply, false),
      (
        #"{"src":"n0","dest":"c1","body":{"type":"send_ok","in_reply_to":1.0,"offset":0}}"#,
        .unexpectedReply, false
      ),
      (
        #"{"src":"n0","dest":"c1","body":{"type":"send_ok","in_reply_to":1}}"#, .malformedReply,
        false
      ),
      (#"{"src":"c1","dest":"n0","body":{}}"#, .foreignSource, false),
      (#"{"src":"n0","dest":"c2","body":{}}"#, .unknownDestination, true),
      (#"{"src":"n0","dest":"n1","body":{}}"#, .unknownDestination, true),
      (#"{"src":"n0","dest":"c0","body":{}}"#, .clientGone, true),
      (#"{"src":"n7","dest":"c1","body":{}}"#, .unknownSource, true),
      (#"{"src":"c9","dest":"c1","body":{}}"#, .unknownSource, true), ("hello", .notJSON, true),
    ] as [(String, ProtocolViolationKind, Bool)])
  func aLineThatIsNotAReplyIsAViolation(line: String, kind: ProtocolViolationKind, mutes: Bool)
    throws
  {
    var load = try load()
    let violation = load.receive(line)
    #expect(violation?.kind == kind)
    #expect(load.isMuted == mutes)
  }

  @Test func anOpenLoopMeasuresLatencyFromTheDueTime() throws {
    var load = try load {
      $0.ratePerSecond = 1000
      $0.clientCount = 2
    }
    #expect(load.clients.outstandingCount == 1)
    #expect(load.nextDueTime == 1_000_000)
    load.advance(to: 5_000_000)
    load.beginDue()
    // Both clients are busy, so the other due operations are queued.
    #expect(load.clients.outstandingCount == 2 && load.waitingCount == 4)
    // The first needs no timer, because its client is busy; the search stops there.
    #expect(load.nextDueTime == 7_000_000)
    load.answer(#""type":"send_ok","offset":0"#, messageID: 1, at: 6_000_000)
    #expect(load.figures["send"]?.latencies.maximum == 6_000_000)
    load.beginDue()
    load.answer(#""type":"send_ok","offset":1"#, client: 2, messageID: 1, at: 6_000_000)
    // It was due at 1 ms, begun at 5 ms and answered at 6 ms: 5 ms, not 1. The other took 6 ms.
    #expect(load.figures["send"]?.latencies.mean == 5_500_000)
  }

  @Test func dueOperationsWithoutAFreeClientAreCounted() throws {
    var load = try load {
      $0.ratePerSecond = 1000
      $0.timeLimitSeconds = 0.5
    }
    load.advance(to: 700_000_000)
    load.stopBeginning()
    // Of the 500 that were due in half a second, one client began one.
    #expect(load.figures.neverBegunCount == 499)
  }

  @Test func aViolationQuotesTheNodesUnfinishedLine() throws {
    for (kind, mutes) in [
      (ProtocolViolationKind.endlessLine, true), (.noNewline, false), (.outputClosed, true),
      (.inputClosed, true), (.exited, false),
    ] {
      var load = try load()
      let violation = load.record(kind, of: 0, "it", unfinished: Array("{\"src\"".utf8).bytes)
      #expect(violation?.kind == kind && violation?.line == "{\"src\"" && violation?.detail == "it")
      #expect(violation?.node == "n0")
      #expect(load.isMuted == mutes)
    }
  }

  @Test func timeAndCountEndTheLoad() throws {
    let load = try load {
      $0.operationCount = 3
      $0.timeLimitSeconds = 1
      $0.clientCount = 5
    }
    #expect(load.clients.outstandingCount == 3 && !load.mayBegin)
    var other = try self.load { $0.timeLimitSeconds = 1 }
    #expect(other.mayBegin == true)
    other.advance(to: 1_000_000_000)
    #expect(other.mayBegin == false)
  }

  @Test func operationsOutstandingAtTheEndAreIndeterminate() throws {
    var load = try load { $0.clientCount = 3 }
    load.abandonAllOperations()
    #expect(load.clients.outstandingCount == 0 && load.history.count == 3)
    #expect((0..<3).allSatisfy { load.history.operations[$0].outcome == .info })
  }

  // MARK: The final phase

  @Test func everyClientReadsEverythingFromTheStart() throws {
    var load = try load {
      $0.operationCount = 1
      $0.keys.count = 1
    }
    load.answer(#""type":"send_ok","offset":3"#, messageID: 1)
    load.stopBeginning()
    load.requests.removeAll()
    load.beginFinalPhase()
    #expect(load.requests.text.contains(#""src":"c2""#))
    #expect(load.requests.text.contains(#""offsets":{"0":0},"type":"poll","msg_id":1"#))
    #expect(load.isFinalPhaseOver == false)
    // An empty poll is followed by a pause.
    load.answer(#""type":"poll_ok","msgs":{}"#, client: 2, messageID: 1, at: 2000)
    #expect(load.requests.count == 0)
    load.advance(to: 100_000_000)
    load.resumeFinal()
    #expect(load.requests.count == 0)
    load.advance(to: 200_002_000)
    load.resumeFinal()
    #expect(load.requests.text.contains(#""msg_id":2"#))
    load.answer(#""type":"poll_ok","msgs":{"0":[[3,1]]}"#, client: 2, messageID: 2, at: 200_003_000)
    load.answer(#""type":"commit_offsets_ok""#, client: 2, messageID: 3, at: 200_004_000)
    // The last client to read lists the committed offsets.
    #expect(load.requests.text.contains(#""type":"list_committed_offsets","msg_id":4"#))
    load.answer(
      #""type":"list_committed_offsets_ok","offsets":{"0":3}"#, client: 2, messageID: 4,
      at: 200_005_000)
    #expect(load.isFinalPhaseOver && load.finishedReaderCount == 1)
    let kinds = (0..<load.history.count).map { load.history.operations[$0].kind }
    #expect(kinds == [.send, .crash, .assign, .poll, .poll, .assign])
    // None of it counts as load.
    #expect(load.figures.operationCount == 1)
  }

  @Test func longLogsAreReadInSmallGroupsByFewClients() throws {
    var load = try load {
      $0.clientCount = 40
      $0.kafka.payload = .string
      $0.kafka.payloadByteCount = 1_000_000
      $0.keys.count = 3
      $0.operationCount = 80
    }
    for message in 1...2 {
      for client in 1...40 {
        load.answer(
          #""type":"send_ok","offset":\#(message * 100 + client)"#, client: client,
          messageID: message)
      }
    }
    #expect(load.history.count == 80)
    load.stopBeginning()
    load.beginFinalPhase()
    // 80 MB: a client reads 64 MB at a time, and 24 clients 2 GB.
    #expect(load.kafka.workload.finalKeys.count > 4)
    let groupByteCount =
      load.kafka.workload.groupKeyCount * 80 / load.kafka.workload.finalKeys.count * 1_000_000
    #expect((32_000_000...64_000_000).contains(groupByteCount))
    #expect(load.finalReaderCount == 24)
  }

  @Test func thereIsNothingToReadWhenNothingWasSent() throws {
    var load = try Load()
    load.stopBeginning()
    load.beginFinalPhase()
    #expect(load.isFinalPhaseOver && load.requests.count == 0)
  }
}
