import Testing

@testable import MKNode

/// Every acknowledged record becomes visible under any limits, or a node reports why it cannot.
@Suite struct ClusterLimitsTests {
  private func records(_ count: Int) -> String {
    (0..<count).map { "[\(2 * $0),\($0)]" }.joined(separator: ",")
  }

  @Test func manySmallRecordsAreSplitIntoLinesThatThePeerReads() {
    let cluster = ManualCluster(nodeCount: 2) { $0.replication.lineByteCountMax = 2_000 }
    for value in 0..<500 { _ = cluster.ask(0, #""type":"send","key":"k","msg":\#(value)"#) }
    cluster.deliver()
    cluster.expect(1, .poll(records: records(500)))
  }

  @Test func aRecordNearTheLimitTravelsAlone() {
    let cluster = ManualCluster(nodeCount: 2) { $0.replication.lineByteCountMax = 100_000 }
    cluster.expect(0, .send(letters(2_000), to: "a", at: 0))
    cluster.expect(0, .send(letters(99_000), to: "b", at: 0))
    cluster.deliver { _ in nil }
    cluster.deliver()
    cluster.expect(1, .poll(key: "a", records: "[0,\(letters(2_000))]"))
    cluster.expect(1, .poll(key: "b", records: "[0,\(letters(99_000))]"))
  }

  @Test func aSilentPeerGetsOnlyShortProbesAndMayAcknowledgeLate() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send(letters(50_000), to: String(repeating: "k", count: 5_000), at: 0))
    let delayed = cluster.deliver(milliseconds: 15_000) { _ in nil }
    #expect(delayed.count > 20 && delayed.dropFirst().allSatisfy { $0.utf8.count < 200 })
    for line in delayed { _ = cluster.receive(line, to: 1) }
    #expect(cluster.deliver().allSatisfy { $0.utf8.count < 50_000 })
  }

  /// The peer is dead, or it answers probes but has no room for the record.
  @Test(arguments: [true, false])
  func theMessagesThatAPeerNeverAcknowledgesAreNotAllRemembered(isDead: Bool) {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send("\"record\"", at: 0))
    let counts = (0..<2).map { _ in
      cluster.deliver(milliseconds: 20_000) { isDead || $0.contains("[0,") ? nil : $0 }
      return cluster.states[0].rememberedMessageCount
    }
    #expect(isDead ? counts == [1, 1] : counts[1] <= counts[0] + 1)
  }

  @Test func aLostAcknowledgementDoesNotMakeANodeRepeatALargeMessage() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send(letters(50_000), at: 0))
    cluster.deliver { $0.contains(#""src":"n1""#) ? nil : $0 }
    #expect(cluster.deliver().allSatisfy { $0.utf8.count < 50_000 })
    cluster.expect(0, .poll(records: "[0,\(letters(50_000))]"))
  }

  @Test func aLostAcknowledgementDoesNotMakeANodeReturnRecordsAgain() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(1, .send("7", at: 1))
    cluster.deliver()
    cluster.states[1].wipe()
    cluster.restart(1)
    var isReturned = false
    cluster.deliver { line in
      if line.contains("[[1,7]]") { isReturned = true }
      return isReturned && line.contains(#""src":"n1""#) ? nil : line
    }
    let repeated = cluster.deliver().filter { $0.contains("[[1,7]]") }
    #expect(isReturned && !repeated.contains { $0.contains(#""returning":true"#) })
    #expect(cluster.states[1].membership == .member)
  }

  /// The probes of n1 arrive, but nothing that n0 sends does, as on a congested link.
  @Test func theProbesOfAPeerDoNotMakeANodeRepeatItsRecords() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.expect(0, .send("1", to: "first", at: 0))
    cluster.deliver()
    cluster.expect(1, .send("1", to: "other", at: 1))
    cluster.expect(0, .send(letters(50_000), at: 0))
    let sent = cluster.deliver(milliseconds: 5_000) { $0.contains(#""src":"n0""#) ? nil : $0 }
    #expect(sent.count { $0.utf8.count > 50_000 } == 1)
    cluster.deliver()
    cluster.expect(1, .poll(records: "[0,\(letters(50_000))]"))
  }

  @Test(arguments: [String(repeating: "k", count: 1_600), String(repeating: #"\n"#, count: 800)])
  func aCommitWhoseKeyCannotBeReplicatedIsRefusedEntirely(key: String) {
    let cluster = ManualCluster(nodeCount: 2) { $0.replication.lineByteCountMax = 2_000 }
    let commit = Turn.commit(#"{"k":1,"\#(key)":1}"#)
    cluster.expect(0, .refused(commit.request, "a key is too long to be passed on to other nodes"))
    cluster.expect(0, .list(#"["k"]"#, gives: "{}"))
  }

  @Test func aLineLimitTooLowForAnyMessageRefusesInit() {
    let cluster = ManualCluster(nodeCount: 2) { $0.replication.lineByteCountMax = 300 }
    let request = #""type":"init","node_id":"n0","node_ids":["n0","n1"]"#
    cluster.expect(0, .refused(request, "these nodes need a --max-line-bytes of at least 516"))
  }

  @Test func aPeerWithALowerLimitBlocksOnlyTheKeyThatExceedsIt() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send(letters(3_000), to: "long", at: 0))
    for value in 0..<500 { _ = cluster.ask(0, #""type":"send","key":"k","msg":\#(value)"#) }
    cluster.restart(1) { $0.replication.lineByteCountMax = 2_000 }
    cluster.deliver(milliseconds: 4_000)
    cluster.expect(1, .poll(records: records(500)))
    #expect(
      cluster.states[0].errors == [
        #"cannot replicate key "long" to n1: an update does not fit into a line of 2000 bytes; "#
          + "restart the nodes with a higher --max-line-bytes"
      ])
    let text = #"\"msg\" is too long or too deep to be passed on to other nodes"#
    cluster.expect(0, .refused(Turn.send(letters(3_000), at: 0).request, text))
    cluster.restart(1)
    cluster.deliver()
    cluster.expect(1, .poll(key: "long", records: "[0,\(letters(3_000))]"))
  }

  /// The nodes of a cluster must agree on the charge, even during an upgrade.
  @Test(arguments: [2, 3, 5])
  func aKeyHasTheChargeThatTheManualStates(nodeCount: Int) {
    let names = (0..<nodeCount).map { Array("n\($0)".utf8) }
    let replica = Replica(names: names, own: 0, incarnation: 1, options: ReplicationOptions())
    let charge = replica.charge(ofKeyBytes: 8)
    #expect(charge == 176 + 256 * nodeCount)
  }

  /// Both nodes accept sends until they are full, and each then has to store the other's records too.
  @Test(arguments: [1, 30_000])
  func whatWasAcceptedDuringAPartitionFitsEverywhere(payloadByteCount: Int) {
    let limit = 4_000_000
    let cluster = ManualCluster(nodeCount: 2, logByteCountMax: limit)
    let payload = letters(payloadByteCount)
    let counts = (0...1).map { node in
      (0...).first { index in
        cluster.ask(node, Turn.send(payload, to: "\(node) \(index)", at: 0).request)[0]
          .contains("--max-log-bytes")
      } ?? 0
    }
    cluster.deliver(milliseconds: 4_000)
    cluster.restart(1, logByteCountMax: limit)
    for (node, count) in counts.enumerated() {
      #expect(count > 10)
      cluster.expect(1 - node, .poll(key: "\(node) \(count - 1)", records: "[\(node),\(payload)]"))
    }
    #expect(cluster.states.flatMap(\.errors).isEmpty)
  }

  /// Each log is filled up to the end of a segment, and then gets one more record in a partition.
  @Test(arguments: [2, 3])
  func logsThatOutgrowTheirSegmentsTogetherStayWithinTheLimit(nodeCount: Int) {
    let limit = 2_400_000
    let cluster = ManualCluster(nodeCount: nodeCount, logByteCountMax: limit)
    let payload = letters(4_000)
    func send(to key: Int) -> Bool {
      cluster.ask(0, Turn.send(payload, to: "k\(key)", at: 0).request)[0].contains("send_ok")
    }
    for _ in 0..<16 {
      for key in 0..<18 { #expect(send(to: key)) }
      cluster.deliver(milliseconds: 600)
    }
    let accepted = (0..<18).filter(send)
    #expect(!accepted.isEmpty)
    cluster.deliver { _ in nil }
    cluster.deliver()
    let offset = 16 * nodeCount
    for node in 0..<nodeCount {
      cluster.restart(node, logByteCountMax: limit)
      for key in accepted {
        cluster.expect(node, .poll(key: "k\(key)", from: offset, records: "[\(offset),\(payload)]"))
      }
    }
    #expect(cluster.states.flatMap(\.errors).isEmpty)
  }

  @Test func commitsOfNewKeysCountAgainstTheAllowanceUntilTheyAreReplicated() {
    let cluster = ManualCluster(nodeCount: 2, logByteCountMax: 600_000)
    func commitUntilRefused(_ prefix: String) -> (count: Int, reply: String) {
      var (count, reply) = (-1, "")
      while !reply.contains("error") {
        count += 1
        reply = cluster.ask(0, Turn.commit(#"{"\#(prefix) \#(count)":-1}"#).request)[0]
      }
      return (count, reply)
    }
    var (count, reply) = commitUntilRefused("0")
    #expect(count > 10 && reply.contains("has reached its share of --max-log-bytes"))
    cluster.expect(0, .commit(#"{"0 0":-1}"#))
    var round = 0
    while count > 0 {
      cluster.deliver()
      cluster.expect(1, .list(#"["\#(round) 0"]"#, gives: #"{"\#(round) 0":-1}"#))
      round += 1
      (count, reply) = commitUntilRefused("\(round)")
    }
    #expect(round > 5 && reply.contains("the logs have reached their memory limit"))
    #expect(cluster.states.flatMap(\.errors).isEmpty)
  }

  /// The logs fit into the lower limit, but their charge does not.
  @Test func aNodeWhoseJournalExceedsTheChargeNamesALimitThatSuffices() throws {
    let cluster = ManualCluster(nodeCount: 2)
    for key in 0..<100 { cluster.expect(0, .send("1", to: "\(key)", at: 0)) }
    cluster.deliver()
    cluster.restart(0, logByteCountMax: 500_000)
    let warning = try #require(cluster.states[0].errors.first)
    let limit = try #require(warning.firstMatch(of: /above (\d+)$/).flatMap { Int($0.1) })
    cluster.restart(0, logByteCountMax: limit)
    cluster.deliver()
    cluster.expect(0, .send("2", to: "0", at: 2))
    #expect(cluster.states[0].errors == [warning])
  }

  @Test func aPeerWithoutRoomReportsItAndGetsTheRecordsAfterARestart() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.restart(1, logByteCountMax: 600_000)
    cluster.expect(0, .send(letters(200_000), at: 0))
    cluster.deliver()
    cluster.expect(0, .poll(records: ""))
    #expect(cluster.states[1].errors.map { $0.hasSuffix("a higher --max-log-bytes") } == [true])
    cluster.restart(1)
    cluster.deliver()
    cluster.expect(0, .poll(records: "[0,\(letters(200_000))]"))
  }

  @Test func aFullPeerIsSentLittleAndCatchesUpWhenItHasRoom() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.restart(1, logByteCountMax: 600_000)
    cluster.deliver()
    cluster.expect(0, .send(letters(200_000), at: 0))
    cluster.deliver(milliseconds: 5_000)
    let byteCount = cluster.deliver(milliseconds: 10_000).reduce(0) { $0 + $1.utf8.count }
    #expect(byteCount <= 1_000_000)
    cluster.restart(1)
    cluster.deliver(milliseconds: 700)
    cluster.expect(0, .poll(records: "[0,\(letters(200_000))]"))
  }

  /// A slow link can deliver messages of a peer's earlier start for a long time.
  @Test func delayedMessagesOfAnEarlierStartDoNotResetTheReorderingWindow() throws {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(1, .commit(#"{"other":0}"#))
    let delayed = try #require(cluster.deliver().first { $0.contains(#""src":"n1""#) })
    cluster.restart(1)
    cluster.deliver()
    cluster.expect(0, .send(letters(200_000), at: 0))
    var copyCount = 0
    for index in 1...20 {
      _ = cluster.receive(delayed, to: 0)
      cluster.expect(1, .commit(#"{"other":\#(index)}"#))
      let sent = cluster.deliver(milliseconds: 500) { $0.utf8.count > 200_000 ? nil : $0 }
      copyCount += sent.count { $0.utf8.count > 200_000 }
    }
    // The window doubles from 10 ms, so the twelfth copy is due after more than ten seconds.
    #expect(copyCount <= 12)
  }

  @Test func theLossOfSmallMessagesDelaysNoRetransmission() {
    let cluster = ManualCluster(nodeCount: 2)
    cluster.deliver()
    cluster.expect(0, .send("7", at: 0))
    cluster.deliver(milliseconds: 10_000) { $0.contains("[0,7]") ? nil : $0 }
    cluster.deliver(milliseconds: 200)
    cluster.expect(1, .poll(records: "[0,7]"))
    cluster.expect(0, .send(letters(200_000), to: "large", at: 0))
    cluster.deliver(milliseconds: 50) { $0.utf8.count > 200_000 ? nil : $0 }
    cluster.deliver(milliseconds: 700)
    cluster.expect(1, .poll(key: "large", records: "[0,\(letters(200_000))]"))
  }
}
