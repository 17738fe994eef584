import Testing

@testable import MKCluster
@testable import MKDriving
@testable import MKPlatform

/// Messages between nodes and to services, without processes.
@Suite struct RouterTests {
  /// The input that a node receives when n0 writes this line.
  private func delivered(_ line: String, to node: Int, violation: ProtocolViolationKind? = nil)
    throws
    -> String
  {
    var load = try Load(nodeCount: 3)
    let found = load.receive(line)
    load.router.deliverDue(at: load.now)
    #expect(found?.kind == violation && !load.isMuted)
    for other in 0..<3 where other != node { #expect(load.router.outboxes[other].count == 0) }
    return load.router.outboxes[node].text
  }

  /// An object with the members of the sender's, and the number that Maelstrom gives each message.
  @Test(
    arguments: [
      (
        #"{"src":"n0","dest":"n2","body":{"type":"x","a":[1,{"b":null}]}}"#,
        #"{"id":0,"src":"n0","dest":"n2","body":{"type":"x","a":[1,{"b":null}]}}"#
      ),
      (
        #" { "body" : {"msgs":7} , "dest":"n2", "src" :"n\u0030" } "#,
        #"{"id":0, "body" : {"msgs":7} , "dest":"n2", "src" :"n\u0030" } "#
      ),
      // The sender's own id does not reach the receiver, and a missing body becomes an empty one.
      (
        #"{"id":-3,"src":"n0","dest":"n2","body":{"id":1}}"#,
        #"{"id":0,"src":"n0","dest":"n2","body":{"id":1}}"#
      ),
      (#"{"dest":"n2","src":"n0"}"#, #"{"id":0,"src":"n0","dest":"n2","body":{}}"#),
      (#"{"src":"n0","body":null,"dest":"n2"}"#, #"{"id":0,"src":"n0","dest":"n2","body":{}}"#),
      // The last of two equal names counts.
      (
        #"{"dest":"c9","src":"n0","dest":"n2","body":{}}"#,
        #"{"id":0,"dest":"c9","src":"n0","dest":"n2","body":{}}"#
      ),
      // Maelstrom forwards `src` unchanged, even if it names another node.
      (
        #"{"src":"n1","dest":"n2","body":{}}"#, #"{"id":0,"src":"n1","dest":"n2","body":{}}"#
      ),
    ])
  func aMessageIsForwardedAsItWasSent(line: String, expected: String) throws {
    #expect(try delivered(line, to: 2) == expected + "\n")
  }

  @Test func trailingBytesAreNotForwarded() throws {
    let line = #"{"src":"n0","dest":"n1","body":{}} {"more":1}"#
    #expect(
      try delivered(line, to: 1, violation: .trailingBytes)
        == #"{"id":0,"src":"n0","dest":"n1","body":{}}"# + "\n")
  }

  @Test func aDelayedReplyOfAServiceIsOvertakenAndArrivesAfterItsDelay() throws {
    let held = try #require(NumberedMessage("lin-tso n0 1 130ms", between: NodeNames(count: 1)))
    var load = try Load { $0.held = .numbered([held]) }
    var counts: [Int] = []
    for id in 1...2 {
      _ = load.receive(#"{"src":"n0","dest":"lin-tso","body":{"type":"ts","msg_id":\#(id)}}"#)
    }
    for time: Instant in [0, 129_999_999, 130_000_000] {
      load.advance(to: time, timeoutTime: time)
      load.router.deliverDue(at: time)
      counts.append(load.router.outboxes[0].text.count { $0 == "\n" })
    }
    #expect(counts == [1, 1, 2] && held.text == "lin-tso n0 1 130ms")
  }

  @Test func noMessageIsDelayedDuringRecovery() throws {
    var delays = RandomDelays(seed: 1)
    delays.latencyMilliseconds = 50
    var load = try Load(nodeCount: 2) { $0.held = .delayed(delays) }
    let line = #"{"src":"n0","dest":"n1","body":{}}"#
    _ = load.receive(line)
    let countBefore = load.router.outboxes[1].count
    load.endMainPhase()
    _ = load.receive(line)
    #expect(countBefore == 0 && load.router.outboxes[1].count > 0)
  }

  @Test(arguments: ["n0 n1 1 0ms", "n0 n1 1 5001ms", "n0 n1 1 130", "lin-kv seq-kv 1", "c1 n0 1"])
  func anInvalidHeldMessageIsRefused(text: String) {
    #expect(NumberedMessage(text, between: NodeNames(count: 2)) == nil)
  }

  @Test func aNodeMaySendToItself() throws {
    let line = #"{"src":"n0","dest":"n0","body":{}}"#
    #expect(try delivered(line, to: 0) == #"{"id":0,"src":"n0","dest":"n0","body":{}}"# + "\n")
  }

  @Test func messagesAreNumberedWithTheRequests() throws {
    var load = try Load(nodeCount: 2)
    load.beginDue()
    #expect(load.router.outboxes[0].text.hasPrefix(#"{"id":0,"src":"c2""#))
    #expect(load.router.outboxes[1].text.hasPrefix(#"{"id":1,"src":"c3""#))
    load.router.outboxes[1].removeAll()
    #expect(load.receive(#"{"src":"n0","dest":"n1","body":{}}"#) == nil)
    load.router.deliverDue(at: load.now)
    #expect(load.router.outboxes[1].text == #"{"id":2,"src":"n0","dest":"n1","body":{}}"# + "\n")
  }

  /// Requests and answers are messages, each with its own number.
  @Test func aServiceRepliesToTheSender() throws {
    var load = try Load(nodeCount: 2)
    let lines = [
      #"{"src":"n1","dest":"lin-kv","body":{"type":"write","key":"k","value":[1],"msg_id":5}}"#,
      #"{"src":"n1","dest":"lin-kv","body":{"type":"read","key":"k","msg_id":6}} junk"#,
      #"{"src":"n1","dest":"lin-tso","body":{"type":"ts","msg_id":7}}"#,
      #"{"src":"n1","dest":"lin-kv","body":{"type":"what","msg_id":8}}"#,
    ]
    for line in lines {
      _ = load.receive(line)
      load.router.deliverDue(at: load.now)
    }
    #expect(
      load.router.outboxes[1].text == """
        {"id":1,"src":"lin-kv","dest":"n1","body":{"type":"write_ok","in_reply_to":5}}
        {"id":3,"src":"lin-kv","dest":"n1","body":{"type":"read_ok","value":[1],"in_reply_to":6}}
        {"id":5,"src":"lin-tso","dest":"n1","body":{"type":"ts_ok","ts":0,"in_reply_to":7}}

        """)
    #expect(load.router.outboxes[0].count == 0)
  }

  // MARK: The network

  @Test func latencyAppliesOnlyToMessagesOfNodes() throws {
    var load = try Load(nodeCount: 2) {
      $0.network.latency = 10
      $0.network.delivery = .ideal
    }
    load.beginDue()
    #expect(load.router.outboxes[0].text.contains(#""src":"c2""#))
    load.router.outboxes[1].removeAll()
    #expect(load.receive(#"{"src":"n0","dest":"n1","body":{"type":"gossip"}}"#) == nil)
    load.router.deliverDue(at: load.now)
    #expect(load.router.outboxes[1].count == 0 && load.router.network.nextDeadline == 10_000_000)
    load.advance(to: 9_999_999)
    load.router.deliverDue(at: load.now)
    #expect(load.router.outboxes[1].count == 0)
    load.advance(to: 10_000_000)
    load.router.deliverDue(at: load.now)
    #expect(load.router.outboxes[1].text.contains("gossip"))
    let counts = load.router.counts
    // Two requests; and one message, of its own kind and over its own link.
    #expect(counts.clients.sent == 2 && counts.servers.sent == 1 && counts.all.delivered == 3)
    let kinds = zip(load.router.messageKinds.names, counts.byKind).filter { $0.1.sent > 0 }
    #expect(kinds.map(\.0) == ["gossip"])
    #expect(counts.link(from: .node(0), to: .node(1))?.delivered == 1)
  }

  /// Maelstrom's thread sleeps until the message that it has dequeued is due, whatever arrives meanwhile.
  @Test func aRequestWaitsBehindAMessageAsInMaelstrom() throws {
    var load = try Load(nodeCount: 2) { $0.network.latency = 10 }
    #expect(load.receive(#"{"src":"n0","dest":"n1","body":{}}"#) == nil)
    load.beginDue()
    load.router.deliverDue(at: load.now)
    #expect(load.router.outboxes[0].text.contains(#""src":"c2""#))
    #expect(load.router.outboxes[1].count == 0)
    load.advance(to: 10_000_000)
    load.router.deliverDue(at: load.now)
    let lines = load.router.outboxes[1].text.split(separator: "\n")
    #expect(lines.count == 2 && lines[0].contains(#""src":"n0""#))
    #expect(lines[1].contains(#""src":"c3""#))
    #expect(load.router.counts.clients.sent == 2 && load.router.counts.clients.delivered == 2)
  }

  @Test func theClientsOfANodeThatIsDownAreSuspended() throws {
    var load = try Load(nodeCount: 2)
    load.beginDue()
    load.suspend(1)
    load.abandonOperations(of: 1)
    #expect(load.history.count == 1 && load.history.operations[0].outcome == .info)
    #expect(load.clients.outstandingCount == 1)
    load.router.outboxes[1].removeAll()
    load.requestInitialization(of: 1)
    // A client that does nothing but send init; c3 is replaced when it would begin an operation.
    #expect(load.clients[1].name == 3 && load.clients[1].isGone)
    #expect(load.router.outboxes[1].text.contains(#""src":"c4","dest":"n1""#))
    #expect(
      load.receive(#"{"src":"n1","dest":"c4","body":{"type":"init_ok","in_reply_to":1}}"#) == nil)
    #expect(load.initializations[1].standing == .done)
    #expect(load.clients.outstandingCount == 1)
    load.resume(1)
    #expect(
      load.clients.outstandingCount == 2 && load.router.outboxes[1].text.contains(#""src":"c5""#))
  }

  /// The node that breaks the protocol is muted; the others are not.
  @Test func aViolationMutesOnlyItsNode() throws {
    var load = try Load(nodeCount: 3)
    let violation = load.receive(
      InputBuffer.Line(bytes: Array("oops".utf8).bytes, position: 0), of: 1)
    #expect(violation?.node == "n1" && load.mutedNodes == [false, true, false])
    #expect(load.isMuted && load.isOver && !load.mayBegin)
    var going = try Load { $0.keepsGoing = true }
    _ = going.receive("oops")
    #expect(going.isMuted && !going.isOver && going.mayBegin == true)
  }

  @Test func missesBetweenNodesDoNotDisableTheFastPath() throws {
    var load = try Load(nodeCount: 2)
    for _ in 0..<200 {
      _ = load.receive(#"{"src":"n0","dest":"n1","body":{"type":"poll_ok","msgs":{"k":"?"}}}"#)
    }
    #expect(load.reply.fastPathMissCount == 0)
  }

  // MARK: init

  @Test func everyNodeReceivesItsNameAndAllNames() throws {
    var load = try Load(nodeCount: 2)
    load.phase = .initial
    for node in 0..<2 { load.requestInitialization(of: node) }
    for node in 0..<2 {
      #expect(
        load.router.outboxes[node].text
          == #"{"id":\#(node),"src":"c\#(node)","dest":"n\#(node)","body":{"node_id":"n\#(node)","#
          + #""node_ids":["n0","n1"],"type":"init","msg_id":1}}"# + "\n")
    }
    #expect(
      load.receive(#"{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}"#) == nil)
    #expect(load.initializations.map(\.standing) == [.done, .underWay])
    #expect(
      load.receive(#"{"src":"n1","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}"#) == nil)
    #expect(load.initializations.map(\.standing) == [.done, .done])
    // Its client is gone then.
    let violation = load.receive(
      #"{"src":"n1","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}"#)
    #expect(violation?.kind == .secondInitOK)
  }

  @Test(
    arguments: [
      #"{"src":"n0","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}"#,
      #"{"src":"n1","dest":"c1","body":{"type":"init_ok","in_reply_to":2}}"#,
      #"{"src":"n1","dest":"c1","body":{"type":"init_ok"}}"#,
      #"{"src":"n1","dest":"c1","body":{"type":"error","code":13,"in_reply_to":1}}"#,
    ])
  func anyOtherReplyFailsTheInitialization(line: String) throws {
    var load = try Load(nodeCount: 2)
    load.phase = .initial
    for node in 0..<2 { load.requestInitialization(of: node) }
    #expect(load.receive(line) == nil)
    #expect(load.nodeOfFailedInitialization == 1)
    guard case .failed(let answer) = load.initializations[1].standing else {
      Issue.record("it was taken")
      return
    }
    #expect(answer.hasSuffix("\n" + line))
  }
}
