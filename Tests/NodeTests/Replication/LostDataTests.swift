import Testing

@testable import Node

/// A node that restarts without its data gets its records back, or reports a conflict and stops serving.
@Suite struct LostDataTests {
  private static let oldRecords = #"[1,"old1"],[3,{"a":1,"b":"é"}]"#

  /// Returns a cluster in which n1 has acknowledged two records and a commit.
  private func cluster(nodeCount: Int = 2) -> ManualCluster {
    let cluster = ManualCluster(nodeCount: nodeCount)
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

  private func expectConflict(in cluster: ManualCluster) {
    let text = "the node has lost its data and assigned offsets twice, so it has stopped serving"
    for turn in [Turn.send("1", at: 0), .emptyPoll, .commit("{}")] {
      cluster.expect(1, .refused(turn.request, code: 11, text))
    }
    for state in cluster.states {
      #expect(state.errors.first?.hasPrefix("conflict with n") == true)
    }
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

  @Test func aFloorWithoutRecordsIsNotAssignedAgain() {
    let cluster = ManualCluster(nodeCount: 2)
    for value in 0..<3 { cluster.expect(0, .send("1", at: 2 * value)) }
    cluster.deliver()
    wipe(cluster)
    // n0's own records are lost on their way, so only the returned floor can raise that of n1.
    cluster.deliver { $0.contains("[0,1]") ? nil : $0 }
    cluster.restart(1)
    cluster.expect(1, .send("2", at: 5))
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
