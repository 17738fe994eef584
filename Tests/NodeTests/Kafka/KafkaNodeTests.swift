import Testing

@testable import MKNode

/// Covers the semantics of sends, polls, commits, lists and `init`.
///
/// Method: each reply of a fresh node is compared byte for byte. `GeneralRequestParserTests` covers
/// the syntax of requests.
@Suite struct KafkaNodeTests {
  @Test(arguments: [
    (#"{"a":-9223372036854775808}"#, #"{"a":[[0,"x"],[1,"y"],[2,"z"]]}"#),
    (#"{"a":-1}"#, #"{"a":[[0,"x"],[1,"y"],[2,"z"]]}"#),
    (#"{"a":0}"#, #"{"a":[[0,"x"],[1,"y"],[2,"z"]]}"#),
    (#"{"a":1}"#, #"{"a":[[1,"y"],[2,"z"]]}"#),
    (#"{"a":2}"#, #"{"a":[[2,"z"]]}"#),
    (#"{"a":3}"#, "{}"),
    (#"{"a":4}"#, "{}"),
    (#"{"a":9223372036854775807}"#, "{}"),
    (#"{"unknown":0}"#, "{}"),
    ("{}", "{}"),
    (#"{"b":0,"unknown":0,"a":2}"#, #"{"b":[[0,true]],"a":[[2,"z"]]}"#),
    (#"{"unknown":0,"a":2,"b":1}"#, #"{"a":[[2,"z"]]}"#),
  ])
  func pollReturnsTheRecordsAtOrAfterTheOffset(_ offsets: String, _ messages: String) {
    expectConversation([
      .send(#""x""#, to: "a", at: 0),
      .send(#""y""#, to: "a", at: 1),
      .send(#""z""#, to: "a", at: 2),
      .send("true", to: "b", at: 0),
      .poll(offsets, gives: messages),
    ])
  }

  /// A key longer than 16 KiB is stored in its own chunk, which may be the first chunk of the
  /// arena.
  @Test(arguments: [
    (20_000, 9), (9, 20_000), (16_385, 9), (16_384, 9), (16_385, 16_384), (70_000, 20_000),
  ])
  func longKeysAreDistinguishedInAnyOrder(_ first: Int, _ second: Int) {
    let a = String(repeating: "a", count: first)
    let b = String(repeating: "b", count: second)
    func send(_ key: String, _ offset: Int) -> Turn { .send("\(offset)", to: key, at: offset) }
    expectConversation([
      send(a, 0), send(a, 1), send(b, 0), send(a, 2), send(b, 1),
      .poll(#"{"\#(a)":0,"\#(b)":1}"#, gives: #"{"\#(a)":[[0,0],[1,1],[2,2]],"\#(b)":[[1,1]]}"#),
    ])
  }

  @Test func pollCreatesNoLog() {
    var node = NodeInProcess.initialized()
    _ = node.replies(to: [Turn.poll(records: ""), .list(#"["a"]"#, gives: "{}")].requests)
    #expect(node.statistics.logCount == 0)
  }

  @Test func commitsOnlyMoveForward() {
    var turns: [Turn] = []
    var highest = Int64.min
    for offset: Int64 in [.min, -7, 3, 2, -1, 3, 4, .max, 0, .min] {
      highest = max(highest, offset)
      turns += [.commit(#"{"k":\#(offset)}"#), .list(#"["k"]"#, gives: #"{"k":\#(highest)}"#)]
    }
    expectConversation(turns)
  }

  @Test func commitForAKeyWithoutALogIsStoredAndItsOffsetsStillBeginAtZero() {
    expectConversation([
      .commit(#"{"k":41}"#),
      .list(#"["k"]"#, gives: #"{"k":41}"#),
      .poll(#"{"k":0}"#, gives: "{}"),
      .send("1", at: 0),
      .poll(#"{"k":0}"#, gives: #"{"k":[[0,1]]}"#),
    ])
  }

  @Test func listOmitsKeysWithoutACommit() {
    expectConversation([
      .send("1", to: "sent", at: 0),
      .commit(#"{"b":2,"a":1}"#),
      .list(#"["unknown","a","sent","b"]"#, gives: #"{"a":1,"b":2}"#),
      .list(#"["unknown"]"#, gives: "{}"),
      .list("[]", gives: "{}"),
      .list(#"["b","a","b"]"#, gives: #"{"a":1,"b":2}"#),
    ])
  }

  @Test func beforeInitOnlyInitIsServed() {
    var node = NodeInProcess()
    let body = #"{"type":"send","key":"k","msg":1,"msg_id":5}"#
    let refusal =
      #""type":"error","code":11,"text":"the node has not been initialized; send \"init\" first""#
    #expect(
      node.replies(to: #"{"src":"c1","dest":"n7","body":\#(body)}"#)
        == [#"{"src":"n7","dest":"c1","body":{\#(refusal),"in_reply_to":5}}"#])
    #expect(
      node.replies(to: #"{"src":"c1","dest":"n7","body":{"type":"poll","offsets":{}}}"#)
        == [#"{"src":"n7","dest":"c1","body":{\#(refusal)}}"#])
    // Without `dest`, the node has no name to use as the sender of a reply.
    #expect(node.replies(to: #"{"src":"c1","body":\#(body)}"#) == [])
    #expect(node.replies(to: #"{"src":"c1","dest":"","body":\#(body)}"#) == [])
    #expect(
      node.replies(to: #"{"src":"c1","dest":"n7","body":{"type":"echo","msg_id":6}}"#)
        == [
          #"{"src":"n7","dest":"c1","body":{"type":"error","code":10,"#
            + #""text":"unknown request type \"echo\"","in_reply_to":6}}"#
        ])
    #expect(node.statistics.logCount == 0)
    #expect(
      node.replies(
        to:
          #"{"src":"c1","dest":"n7","body":{"type":"init","node_id":"n0","node_ids":["n0"],"msg_id":1}}"#
      )
        == [#"{"src":"n0","dest":"c1","body":{"type":"init_ok","in_reply_to":1}}"#])
    #expect(
      node.replies(to: #"{"src":"c1","dest":"n7","body":\#(body)}"#)
        == [#"{"src":"n0","dest":"c1","body":{"type":"send_ok","offset":0,"in_reply_to":5}}"#])
  }

  @Test(arguments: ["[]", #"["n1"]"#, #"["n1","N0","n00"]"#])
  func anInitThatDoesNotListTheNodeIsRefused(names: String) {
    let refused = Turn.refused(
      #""type":"init","node_id":"n0","node_ids":\#(names)"#,
      #"\"node_id\" must be one of \"node_ids\""#)
    let turns = [
      refused, Turn(#""type":"init","node_id":"n0","node_ids":["n0"]"#, #""type":"init_ok""#),
      refused,
    ]
    var node = NodeInProcess()
    expectSame(node.replies(to: turns.requests), turns.replies)
  }

  @Test func secondInitIsAnsweredAndKeepsNameAndState() {
    expectConversation([
      .send("1", at: 0),
      .commit(#"{"k":0}"#),
      Turn(#""type":"init","node_id":"n9","node_ids":["n9","n0"]"#, #""type":"init_ok""#),
      .send("2", at: 1),
      .poll(#"{"k":0}"#, gives: #"{"k":[[0,1],[1,2]]}"#),
      .list(#"["k"]"#, gives: #"{"k":0}"#),
    ])
  }

  @Test func requestsAreCountedByKind() {
    var node = NodeInProcess.initialized()
    _ = node.replies(
      to: """
        {"src":"c1","dest":"n0","body":{"type":"send","key":"k","msg":1,"msg_id":2}}
        {"src":"c1","dest":"n0","body":{"type":"send","key":"k","msg":1,"msg_id":3}}
        {"src":"c1","dest":"n0","body":{"type":"poll","offsets":{},"msg_id":4}}
        {"src":"c1","dest":"n0","body":{"type":"commit_offsets","offsets":{},"msg_id":5}}
        {"src":"c1","dest":"n0","body":{"type":"list_committed_offsets","keys":[],"msg_id":6}}
        {"src":"c1","dest":"n0","body":{"type":"nonsense","msg_id":7}}
        {"src":"c1","dest":"n0","body":{"type":"send","msg_id":8}}
        not JSON at all
        """)
    let counts = RequestCounts(inits: 1, sends: 2, polls: 1, commits: 1, lists: 1, errors: 2)
    #expect(node.counts == counts)
    #expect(node.dropped.count == 1)
  }
}
