import Testing

/// Checks, sentence by sentence, what docs/node.md guarantees to a client that uses several nodes.
@Suite struct MovingClientTests {
  private let cluster = ManualCluster(nodeCount: 2)

  @Test func aSendIsInvisibleUntilTheNodesHaveExchangedMessages() {
    cluster.expect(0, .send("7", at: 0))
    cluster.expect(0, .poll(records: ""))
    cluster.expect(1, .poll(records: ""))
    cluster.deliver()
    cluster.expect(0, .poll(records: "[0,7]"))
    cluster.expect(1, .poll(records: "[0,7]"))
  }

  @Test func aClientThatContinuesAtAnotherNodeMissesNothingAndSeesNothingTwice() {
    cluster.deliver()
    for value in 0..<4 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    cluster.deliver()
    cluster.expect(0, .poll(records: "[0,0],[2,1],[4,2],[6,3]"))
    // The other node's new records lie after everything that was seen, even during a partition.
    cluster.expect(1, .send("8", at: 7))
    cluster.expect(1, .send("9", at: 9))
    cluster.expect(1, .poll(from: 3, records: "[4,2],[6,3],[7,8]"))
    cluster.expect(0, .poll(from: 7, records: ""))
    cluster.deliver()
    cluster.expect(1, .poll(from: 8, records: "[9,9]"))
    cluster.expect(0, .poll(from: 7, records: "[7,8],[9,9]"))
  }

  @Test func sendsToTwoNodesMayBeReordered() {
    for value in 0..<3 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    cluster.expect(0, .send("3", at: 6))
    cluster.expect(1, .send("4", at: 1))
    cluster.deliver()
    for node in 0...1 { cluster.expect(node, .poll(records: "[0,0],[1,4],[2,1],[4,2],[6,3]")) }
  }

  @Test(arguments: [4, 5, 1_000_000])
  func aCommitIsListedAtOnceWhereItWasMadeAndElsewhereWhenItArrives(offset: Int) {
    for value in 0..<3 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    let committed = Turn.list(#"["k"]"#, gives: #"{"k":\#(offset)}"#)
    cluster.expect(1, .commit(#"{"k":\#(offset)}"#))
    cluster.expect(1, committed)
    cluster.expect(0, .list(#"["k"]"#, gives: "{}"))
    cluster.deliver()
    cluster.expect(0, committed)
    cluster.states[1].wipe()
    cluster.restart(1)
    cluster.deliver(untilMember: 1)
    cluster.expect(1, committed)
  }

  @Test func aPartitionedNodeAnswersEveryRequest() {
    for value in 0..<100 {
      cluster.expect(0, .send("\(value)", at: 2 * value))
      cluster.expect(0, .poll(records: ""))
      cluster.expect(0, .list(#"["k"]"#, gives: "{}"))
      // Its messages to the other node are lost.
      cluster.inFlight.removeAll()
      cluster.wait(milliseconds: 100)
    }
    cluster.deliver(milliseconds: 5_000)
    cluster.expect(1, .poll(records: (0..<100).map { "[\(2 * $0),\($0)]" }.joined(separator: ",")))
  }
}
