import Testing

@testable import MKNode

/// A node that restarts without its data gets its records back, or reports a conflict and stops serving.
@Suite struct LostDataTests {
  private static let oldRecords = #"[1,"old1"],[3,{"a":1,"b":"é"}]"#

  /// Returns a cluster in which n1 has acknowledged two records and a commit.
  private func cluster(nodeCount: Int = 2) -> ManualCluster {
    let cluster = ManualCluster(nodeCount: nodeCount)
    cluster.deliver()
    cluster.expect(1, .send(#""old1""#, at: 1))
    cluster.expect(1, .send(#"{"a":1,"b":"é"}"#, at: 1 + nodeCount))
    cluster.expect(1, .commit(#"{"k":1}"#))
    return cluster
  }

  private func wipe(_ cluster: ManualCluster) {
    cluster.inFlight = []
    cluster.states[1].wipe()
    cluster.restart(1)
  }

  /// Removes the fields that 1.1.0 has added from the messages of n0, which makes them those of 1.0.0.
  private func withOlderFirstNode(_ line: String) -> String {
    guard line.contains(#""src":"n0""#) else { return line }
    return line.replacing(/,"floors":\d+|,"(complete|recovering)":true/, with: "")
  }

  private func expectConflict(in cluster: ManualCluster) {
    let text = "the node has lost its data and assigned offsets twice, so it has stopped serving"
    for turn in [Turn.send("1", at: 0), .emptyPoll, .commit("{}")] {
      cluster.expect(1, .refused(turn.request, code: 11, text))
    }
    for state in cluster.states {
      #expect(
        state.errors.last?.contains("assigned offsets twice") == true
          && state.errors.contains { $0.hasPrefix("conflict with n") })
    }
    #expect(
      cluster.states[1].errors.last?.contains("move its directory out of the data directory")
        == true)
    #expect(cluster.deliver(milliseconds: 10_000).isEmpty)
  }

  @Test func aWipedNodeGetsEverythingBackWithoutAnyRequest() {
    let cluster = cluster()
    cluster.expect(0, .send("7", to: "other", at: 0))
    cluster.deliver()
    wipe(cluster)
    cluster.deliver()
    cluster.expect(1, .poll(records: Self.oldRecords))
    cluster.expect(1, .poll(key: "other", records: "[0,7]"))
    cluster.expect(1, .list(#"["k"]"#, gives: #"{"k":1}"#))
    cluster.expect(1, .send("5", at: 5))
    cluster.deliver()
    cluster.restart(1)
    for node in 0...1 { cluster.expect(node, .poll(records: Self.oldRecords + ",[5,5]")) }
    #expect(cluster.states.flatMap(\.errors).isEmpty)
  }

  @Test func sendsAreRefusedUntilEveryPeerHasAnsweredEvenAcrossRestarts() {
    let cluster = cluster(nodeCount: 3)
    // Only n2 gets the records and the commit.
    cluster.deliver { $0.contains(#""dest":"n0""#) && $0.contains("old1") ? nil : $0 }
    wipe(cluster)
    cluster.deliver { $0.contains(#""n2""#) ? nil : $0 }
    let send = Turn.send("9", at: 7)
    let text = "the node has lost its data and is fetching its records from the other nodes"
    for _ in 0..<2 {
      cluster.expect(1, .refused(send.request, code: 11, text))
      cluster.restart(1)
    }
    cluster.deliver(milliseconds: 4_000)
    cluster.expect(1, send)
    cluster.deliver()
    cluster.expect(0, .poll(records: #"[1,"old1"],[4,{"a":1,"b":"é"}],[7,9]"#))
    cluster.expect(0, .list(#"["k"]"#, gives: #"{"k":1}"#))
  }

  /// The records take hundreds of round trips, and each node is wiped as soon as the manual allows.
  @Test func wipingAllNodesInTurnLosesNothing() {
    let cluster = ManualCluster(nodeCount: 3) {
      $0.replication.messageByteCountMax = 400
      $0.replication.windowByteCountMax = 1
    }
    for value in 0..<200 { cluster.expect(2, .send("\(value)", at: 2 + 3 * value)) }
    cluster.deliver(milliseconds: 20_000)
    for node in 0..<3 {
      cluster.states[node].wipe()
      cluster.restart(node)
      cluster.deliver(untilMember: node)
      #expect(cluster.nodes[node].host.logLines.last?.hasSuffix("sends are accepted again") == true)
    }
    cluster.deliver(milliseconds: 20_000)
    let records = (0..<200).map { "[\(2 + 3 * $0),\($0)]" }.joined(separator: ",")
    for node in 0..<3 { cluster.expect(node, .poll(records: records)) }
  }

  @Test func aRecoveredNodeAssignsOffsetsAboveThoseThatItHasShown() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.expect(0, .send("0", at: 0))
    cluster.deliver()
    for value in 1...2 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    cluster.deliver { $0.contains(#""src":"n1""#) ? nil : $0 }
    cluster.expect(1, .poll(records: "[0,0],[2,1],[4,2]"))
    wipe(cluster)
    cluster.deliver(untilMember: 1)
    cluster.expect(1, .send("3", at: 7))
  }

  /// Only n2 has its own record, and it has never received a message of n0.
  @Test func aWipedNodeThatNoPeerRemembersIsAMemberOnlyWithAllRecords() {
    let cluster = ManualCluster(nodeCount: 3)
    cluster.expect(2, .send("7", at: 2))
    cluster.deliver { $0.contains(#""src":"n0""#) && $0.contains(#""dest":"n2""#) ? nil : $0 }
    cluster.inFlight = []
    for node in 0...1 {
      cluster.states[node].wipe()
      cluster.restart(node)
    }
    cluster.deliver(milliseconds: 4_000) { $0.contains("[2,7]") ? nil : $0 }
    #expect(cluster.states[0].membership == .joining)
    cluster.deliver(milliseconds: 4_000)
    #expect(cluster.states[0].membership == .member)
    cluster.expect(0, .poll(records: "[2,7]"))
  }

  /// n2 confirms the exchange before n1 shows n0 its loss.
  ///
  /// n0's next message to n2 acknowledges that confirmation, so n2 sends no other.
  @Test func aConfirmationFromBeforeTheLossWasKnownStillCounts() throws {
    // Only n1 learns of n0's first incarnation.
    let cluster = ManualCluster(nodeCount: 3)
    cluster.deliver { $0.contains("n2") ? nil : $0 }
    cluster.inFlight = []
    cluster.states[0].wipe()
    for node in [0, 2] { cluster.restart(node) }

    // Until n2's `complete` has arrived, n0 gets nothing from n1, nor n2's answer to its first greeting.
    var answer: String?
    var returning: String?
    var isConfirmed = false
    for _ in 0..<1_000 where !isConfirmed {
      cluster.deliver(milliseconds: 10) { line in
        if goes(line, from: 1, to: 0) {
          if line.contains(#""returning":true"#), line.contains(#""batch""#) { returning = line }
          return nil
        }
        guard goes(line, from: 2, to: 0) else { return line }
        if answer == nil, line.contains(#""acks":[1]"#) {
          answer = line
          return nil
        }
        if line.contains(#""complete":true"#) { isConfirmed = true }
        return line
      }
    }
    try #require(isConfirmed && cluster.states[0].membership == .joining)

    // n1 shows the loss and ends its return before any time passes. n2's answer arrives last.
    _ = cluster.receive(try #require(returning), to: 0)
    try #require(cluster.states[0].membership == .recovering)
    while let index = cluster.inFlight.firstIndex(where: { !$0.line.contains("n2") }) {
      let (receiver, line) = cluster.inFlight.remove(at: index)
      _ = cluster.receive(line, to: receiver)
    }
    _ = cluster.receive(try #require(answer), to: 0)

    cluster.deliver(milliseconds: 10_000)
    #expect(cluster.states.map(\.membership) == [.member, .member, .member])
    cluster.expect(0, .send("7", at: 0))
  }

  @Test func aNewNodeJoinsBesideAnOlderPeer() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.expect(0, .send("7", at: 0))
    cluster.deliver(untilMember: 1, through: withOlderFirstNode)
    cluster.expect(1, .poll(records: "[0,7]"))
  }

  @Test func theOffsetOfALostRecordThatWasShownIsNotAssignedAgain() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send("0", at: 0))
    cluster.deliver()
    cluster.expect(1, .send("1", at: 1))
    cluster.expect(1, .poll(records: "[0,0],[1,1]"))
    wipe(cluster)
    cluster.deliver()
    cluster.restart(1)
    cluster.expect(1, .send("2", at: 3))
  }

  @Test func anOldMessageWithoutAReceiverDoesNotEndARecovery() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.expect(1, .send(#""old1""#, at: 1))
    cluster.expect(1, .send(#"{"a":1,"b":"é"}"#, at: 3))
    cluster.expect(0, .send("7", at: 0))
    let old = cluster.deliver().filter { $0.contains(#""src":"n0""#) && !$0.contains(#""to""#) }
    #expect(!old.isEmpty)
    wipe(cluster)
    // Releases before 1.1.0 also put updates into such a message.
    let update = #""logs":[{"key":"k","from":0,"records":[[0,7]],"floor":4}]"#
    for line in old + old.map({ $0.replacing(#""logs":[]"#, with: update) }) {
      _ = cluster.receive(line, to: 1)
    }
    #expect(cluster.states[1].membership == .joining)
    cluster.deliver()
    cluster.expect(1, .poll(records: "[0,7]," + Self.oldRecords))
    #expect(cluster.states.flatMap(\.errors).isEmpty)
  }

  @Test func nodesExchangeTheirRecordsAndFallSilentWhileAnotherHasNeverStarted() {
    let cluster = ManualCluster(nodeCount: 3)
    cluster.expect(0, .send("7", at: 0))
    func deliver() -> [String] {
      cluster.deliver(milliseconds: 4_000) { $0.contains("n2") ? nil : $0 }
        .filter { !$0.contains("n2") }
    }
    #expect(deliver().contains { $0.contains("[[0,7]]") })
    #expect(deliver().isEmpty)
    cluster.restart(1)
    cluster.deliver()
    for node in 0..<3 { cluster.expect(node, .poll(records: "[0,7]")) }
  }

  @Test func afterAPowerFailureAllNodesKeepTheirJournalsAndExchangeTheRest() {
    let cluster = ManualCluster(nodeCount: 3, syncPolicy: .never)
    for node in 0..<3 { cluster.expect(node, .send("\(node)", at: node)) }
    let early = (0..<3).map { cluster.states[$0].backUp() }
    cluster.expect(0, .send("3", at: 3))
    cluster.deliver()
    // Only n2 has synced the last record.
    for node in 0..<2 { early[node]() }
    for node in 0..<3 {
      cluster.states[node].bootCount += 1
      cluster.restart(node)
      #expect(cluster.states[node].membership == .recovering)
    }
    cluster.deliver(milliseconds: 4_000)
    for node in 0..<3 {
      #expect(cluster.states[node].membership == .member)
      cluster.expect(node, .poll(records: "[0,0],[1,1],[2,2],[3,3]"))
    }
    #expect(cluster.states.flatMap(\.errors).isEmpty)
  }

  @Test func aRecoveryBesideAnOlderPeerIsReportedAndWaitsForItsBacklog() {
    let cluster = ManualCluster(nodeCount: 2) {
      $0.replication.messageByteCountMax = 800
      $0.replication.windowByteCountMax = 1
    }
    for value in 0..<300 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    cluster.deliver(milliseconds: 10_000)
    wipe(cluster)
    cluster.deliver(untilMember: 1, through: withOlderFirstNode)
    cluster.expect(1, .poll(from: 598, records: "[598,299]"))
    #expect(cluster.states[1].errors.map { $0.hasPrefix("n0 runs a release before") } == [true])
  }

  @Test(arguments: [0, 1])
  func aNodeThatIsRestoredFromABackupReportsItAndRecovers(author: Int) {
    let cluster = cluster()
    cluster.deliver()
    let restore = cluster.states[1].backUp()
    cluster.expect(author, .send("5", at: 4 + author))
    cluster.deliver()
    restore()
    cluster.restart(1)
    cluster.deliver()
    cluster.expect(1, .poll(records: Self.oldRecords + ",[\(4 + author),5]"))
    #expect(cluster.states[1].errors.map { $0.contains("restored from a backup") } == [true])
    cluster.restart(1)
    cluster.expect(1, .send("7", at: 7))
  }

  /// In the backup, a long log that the peer lacks outweighs what the peer has acknowledged since.
  @Test func aRestoredNodeRecoversAtTheLatestWhenALogWouldStall() {
    let cluster = cluster()
    cluster.deliver()
    func deliverWithoutTheLongLog() { cluster.deliver { $0.contains("long") ? nil : $0 } }
    for value in 0..<10 { cluster.expect(1, .send("1", to: "long", at: 1 + 2 * value)) }
    deliverWithoutTheLongLog()
    let restore = cluster.states[1].backUp()
    cluster.expect(0, .send("4", at: 4))
    deliverWithoutTheLongLog()
    restore()
    cluster.restart(1)
    cluster.deliver()
    #expect(cluster.states[1].errors.isEmpty)
    cluster.expect(0, .send("6", at: 6))
    cluster.deliver(milliseconds: 4_000)
    cluster.expect(1, .poll(records: Self.oldRecords + ",[4,4],[6,6]"))
    #expect(cluster.states[1].errors.map { $0.contains("restored from a backup") } == [true])
  }

  @Test(arguments: [#""new1""#, #""old1 ""#])
  func anOffsetThatIsAssignedTwiceIsReportedByBothSides(payload: String) {
    let cluster = cluster()
    cluster.deliver()
    wipe(cluster)
    cluster.expect(1, .send(payload, at: 1))
    cluster.deliver()
    expectConflict(in: cluster)
    cluster.expect(0, .poll(records: Self.oldRecords))
    cluster.restart(1)
    cluster.deliver()
    expectConflict(in: cluster)
    // The documented repair.
    wipe(cluster)
    cluster.deliver()
    cluster.expect(1, .poll(records: Self.oldRecords))
  }

  @Test func anEarlySendToAnotherKeyIsNoConflict() {
    let cluster = cluster()
    cluster.deliver()
    wipe(cluster)
    cluster.expect(1, .send("8", to: "new", at: 1))
    cluster.deliver()
    for node in 0...1 {
      cluster.expect(node, .poll(records: Self.oldRecords))
      cluster.expect(node, .poll(key: "new", records: "[1,8]"))
    }
  }

  /// The network re-encodes a record, so the one that comes back has other bytes than the original.
  @Test func theOriginalDirectoryCanComeBackAfterAWrongOne() {
    let cluster = cluster()
    cluster.deliver { $0.replacing(#"{"a":1,"b":"é"}"#, with: #"{"b": "\u00e9", "a": 1}"#) }
    let restore = cluster.states[1].backUp()
    wipe(cluster)
    cluster.deliver()
    cluster.expect(1, .send("5", at: 5))
    cluster.deliver()
    restore()
    cluster.restart(1)
    cluster.deliver()
    cluster.expect(1, .poll(records: Self.oldRecords + ",[5,5]"))
    cluster.expect(1, .send("7", at: 7))
    #expect(cluster.states.flatMap(\.errors).isEmpty)
  }

  @Test func aJournalFromAnOldBackupIsAConflictOnceItAssignsAnOffsetAgain() {
    let cluster = cluster()
    cluster.deliver()
    let restore = cluster.states[1].backUp()
    cluster.expect(1, .send("5", at: 5))
    cluster.deliver()
    restore()
    cluster.restart(1)
    cluster.expect(1, .send("6", at: 5))
    cluster.deliver()
    expectConflict(in: cluster)
  }

  @Test func aDelayedMessageOfTheFormerIncarnationChangesNothing() {
    let cluster = cluster()
    cluster.deliver()
    cluster.expect(1, .send(#""lost""#, at: 5))
    let delayed = cluster.deliver(milliseconds: 100) { _ in nil }
    wipe(cluster)
    cluster.deliver()
    cluster.expect(1, .send("5", at: 5))
    for line in delayed { _ = cluster.receive(line, to: 0) }
    cluster.deliver(milliseconds: 4_000)
    for node in 0...1 { cluster.expect(node, .poll(records: Self.oldRecords + ",[5,5]")) }
  }
}
