import Testing

/// What a client of several nodes may see and what not, sentence by sentence as docs/node.md
/// says it.
@Suite struct MovingClientTests {
  private let cluster = ManualCluster(nodeCount: 2)

  @Test func aSendIsSeenNowhereAtOnceAndEverywhereOnceTheNodesHaveTalked() {
    cluster.expect(0, .send("7", at: 0))
    cluster.expect(0, .poll(records: ""))
    cluster.expect(1, .poll(records: ""))
    cluster.passOn()
    cluster.expect(0, .poll(records: "[0,7]"))
    cluster.expect(1, .poll(records: "[0,7]"))
  }

  @Test func aClientThatReadsOnAtAnotherNodeMissesNothingAndSeesNothingTwice() {
    for value in 0..<4 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    cluster.passOn()
    cluster.expect(0, .poll(records: "[0,0],[2,1],[4,2],[6,3]"))
    // What the other node is given lies after all that was seen, also while it is cut off.
    cluster.expect(1, .send("8", at: 7))
    cluster.expect(1, .send("9", at: 9))
    cluster.expect(1, .poll(from: 3, records: "[4,2],[6,3],[7,8]"))
    cluster.expect(0, .poll(from: 7, records: ""))
    cluster.passOn()
    cluster.expect(1, .poll(from: 8, records: "[9,9]"))
    cluster.expect(0, .poll(from: 7, records: "[7,8],[9,9]"))
  }

  @Test func sendsToTwoNodesMayBeOrderedOtherwiseThanTheyWereMade() {
    for value in 0..<3 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    cluster.expect(0, .send("3", at: 6))
    cluster.expect(1, .send("4", at: 1))
    cluster.passOn()
    for node in 0...1 { cluster.expect(node, .poll(records: "[0,0],[1,4],[2,1],[4,2],[6,3]")) }
  }

  @Test func aCommitIsListedAtOnceWhereItWasMadeAndElsewhereWithItsRecords() {
    for value in 0..<3 { cluster.expect(0, .send("\(value)", at: 2 * value)) }
    let committed = Turn.list(#"["k"]"#, gives: #"{"k":4}"#)
    cluster.expect(1, .commit(#"{"k":4}"#))
    cluster.expect(1, committed)
    cluster.expect(0, .list(#"["k"]"#, gives: "{}"))
    cluster.passOn()
    cluster.expect(0, committed)
    cluster.expect(0, .poll(from: 4, records: "[4,2]"))
  }

  @Test func aNodeThatIsCutOffAnswersEverything() {
    for value in 0..<100 {
      cluster.expect(0, .send("\(value)", at: 2 * value))
      cluster.expect(0, .poll(records: ""))
      cluster.expect(0, .list(#"["k"]"#, gives: "{}"))
      // What it says to the other one is lost.
      cluster.mail.removeAll()
      cluster.wait(milliseconds: 100)
    }
    cluster.passOn(milliseconds: 5_000)
    cluster.expect(1, .poll(records: (0..<100).map { "[\(2 * $0),\($0)]" }.joined(separator: ",")))
  }
}
