import FastJSON
import TestSupport
import Testing

@testable import MKNode

/// Peer messages match docs/formats.md, and invalid ones are reported and dropped.
@Suite struct PeerMessageTests {
  private let cluster = ManualCluster(nodeCount: 2)

  /// The expected lines are those of docs/formats.md.
  @Test func nodesExchangeTheDocumentedMessages() {
    cluster.deliver()
    _ = cluster.ask(0, #""type":"send","key":"k1","msg":"hello""#)
    #expect(
      cluster.deliver() == [
        #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"to":101,"floors":0,"batch":3,"logs":[{"key":"k1","from":0,"records":[[0,"hello"]],"floor":2}]}}"#,
        #"{"src":"n1","dest":"n0","body":{"type":"replicate","session":101,"to":100,"floors":2,"acks":[3],"batch":3,"logs":[{"key":"k1","from":0,"records":[],"floor":1}]}}"#,
        #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"to":101,"floors":3,"acks":[3]}}"#,
      ])
    #expect(cluster.deliver(milliseconds: 60_000).isEmpty)
  }

  private static func body(_ fields: String) -> String { #""type":"replicate",\#(fields)"# }

  private static func log(_ fields: String) -> String {
    body(#""session":9,"to":101,"floors":0,"batch":1,"logs":[{\#(fields)}]"#)
  }

  @Test(arguments: [
    (body(#""batch":1,"logs":[]"#), "the field \"session\" is missing"),
    (body(#""session":9,"logs":[{"key":"k","floor":1}]"#), "the field \"batch\" is missing"),
    (body(#""session":9,"returning":true"#), "the field \"to\" is missing"),
    (log(#""floor":1"#), "the field \"key\" is missing"),
    (log(#""key":"k""#), "the field \"floor\" is missing"),
    (log(#""key":7,"floor":1"#), "its body is malformed: expected a string"),
    (log(#""key":"k","floor":"1""#), "its body is malformed: expected a number"),
    (log(#""key":"k","floor":1.5"#), "its body is malformed: expected an integer"),
    (body(#""session":9,"acks":{}"#), "its body is malformed: expected an array"),
    // Offsets that are invalid for n0: another node's, decreasing ones, one beyond the floor, …
    (log(#""key":"k","floor":4,"records":[[1,5]]"#), "invalid offsets for this sender"),
    (log(#""key":"k","floor":4,"records":[[2,5],[0,5]]"#), "invalid offsets for this sender"),
    (log(#""key":"k","floor":4,"records":[[4,5]]"#), "invalid offsets for this sender"),
    (log(#""key":"k","from":2,"floor":4,"records":[[0,5]]"#), "invalid offsets for this sender"),
    (log(#""key":"k","from":5,"floor":4"#), "invalid offsets for this sender"),
    (log(#""key":"k","from":-2,"floor":4"#), "invalid offsets for this sender"),
    (log(#""key":"k","floor":9223372036854775807"#), "invalid offsets for this sender"),
    // Records must be in wire form.
    (log(#""key":"k","floor":4,"records":[[-0,5]]"#), "a record is not of the form"),
    (log(#""key":"k","floor":4,"records":[[0,5,6]]"#), "a record is not of the form"),
    (log(#""key":"k","floor":4,"records":[[0]]"#), "a record is not of the form"),
    (log(#""key":"k","floor":4,"records":[[]]"#), "a record is not of the form"),
    (log(#""key":"k","floor":4,"records":[5]"#), "its body is malformed"),
    // A peer gets no error reply, so the report names none.
    (#""type":"error","code":11,"text":"not yet""#, "it is an error reply"),
    (#""type":"error","code":12"#, "it is an error reply"),
    (#""type":"gossip","msg_id":1"#, "unknown request type"),
    (#""msg_id":1"#, "the field \"type\" is missing"),
  ])
  func anInvalidMessageIsReportedAndDroppedWithoutEffect(_ body: String, _ reason: String) {
    #expect(cluster.receive(#"{"src":"n0","dest":"n1","body":{\#(body)}}"#, to: 1).isEmpty)
    #expect(cluster.inFlight.isEmpty)
    let logLines = cluster.nodes[1].host.logLines
    #expect(logLines.count == 1)
    #expect(logLines[0].hasPrefix("dropped a message from another node: \(reason)"))
    // Valid messages of that node are still accepted.
    _ = cluster.ask(0, #""type":"send","key":"k","msg":1"#)
    cluster.deliver()
    cluster.expect(1, .poll(records: "[0,1]"))
  }

  @Test(arguments: ["n2", "n1", "c1", "n\\u0031"])
  func aMessageFromAnUnknownSenderIsReportedAndDropped(source: String) {
    let body = Self.log(#""key":"k","floor":4,"records":[[0,5]]"#)
    #expect(cluster.receive(#"{"src":"\#(source)","dest":"n1","body":{\#(body)}}"#, to: 1).isEmpty)
    #expect(
      cluster.nodes[1].host.logLines.first?.hasPrefix(
        "dropped a message from another node: its sender is not in \"node_ids\"") == true)
  }

  @Test func aDifferentOrderOfTheNodesIsNamedAsTheCause() {
    let body = Self.log(#""key":"k","floor":3,"records":[[1,5]]"#)
    _ = cluster.receive(#"{"src":"n0","dest":"n1","body":{\#(body)}}"#, to: 1)
    #expect(cluster.nodes[1].host.logLines.first?.contains("in the same order") == true)
  }

  /// Each update takes three bytes of the line, and many more once it is decoded.
  @Test(.waiting)
  func aNodeUnderACapDropsAMessageAtItsFirstInvalidUpdate() throws {
    let node = try NodeProcess(limit: "-v 131072")
    let updates = String(repeating: "{},", count: 1_700_000) + "{}"
    for (source, body) in [
      ("c1", #""type":"init","node_id":"n1","node_ids":["n0","n1"]"#),
      ("n0", Self.body(#""session":9,"batch":1,"logs":[\#(updates)]"#)),
    ] {
      try node.write(#"{"src":"\#(source)","dest":"n1","body":{\#(body)}}"# + "\n")
    }
    #expect(try node.end().contains("dropped a message from another node: the field"))
  }

  @Test func aSingleNodeRejectsReplicationMessages() {
    let request = Self.log(#""key":"k","floor":4"#)
    expectConversation([.refused(request, code: 10, #"unknown request type \"replicate\""#)])
  }

  @Test func fieldsMayComeInAnyOrderWithEscapesAndSpace() {
    let line = #"""
      {"body": { "logs" : [ {"floor":2 , "x":[{}], "records":[ [0,"a ]" ] ], "k\u0065y":"k" , "from":0}],
      "batch":1,"floors":0,"to":101,"session":9,"type":"replic\u0061te"},"dest":"n1","src":"n\u0030"}
      """#.split(separator: "\n").joined().replacing(#""a ]" ]"#, with: #""a ]"]"#)
    _ = cluster.receive(line, to: 1)
    #expect(cluster.nodes[1].host.logLines.isEmpty)
    cluster.expect(1, .poll(records: #"[0,"a ]"]"#))
  }

  /// A network may re-encode messages with spaces, as Python's json.dumps does.
  @Test(arguments: [
    #"[0, "a \\\" b"]"#, #"[0,"a \\\" b" ]"#, #"[ 0,"a \\\" b"]"#, #"[0 ,"a \\\" b"]"#,
  ])
  func recordsMayComeWithSpace(record: String) {
    let body = Self.log(#""key":"k","floor":4,"records":[\#(record)]"#)
    _ = cluster.receive(#"{"src":"n0","dest":"n1","body":{\#(body)}}"#, to: 1)
    #expect(cluster.nodes[1].host.logLines.isEmpty)
    cluster.expect(1, .poll(records: #"[0,"a \\\" b"]"#))
  }

  /// One byte of a message is replaced.
  ///
  /// The node accepts or reports it, continues, and writes valid lines.
  @Test func aNodeSurvivesCorruptionOfAnyByteOfAMessage() throws {
    var random = SeededGenerator()
    let line = Array(
      #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":9,"to":101,"floors":0,"recovering":true,"acks":[1,2],"batch":3,"logs":[{"key":"k","from":0,"records":[[0,{"a":[1,2]}],[2,"é"]],"floor":4,"commit":2}]}}"#
        .utf8)
    for index in line.indices {
      let cluster = ManualCluster(nodeCount: 2)
      var corrupted = line
      corrupted[index] = random.pick(Array("0123456789-,:[]{}\"\\ xnk".utf8) + [0, 0x80, 0xFF])
      _ = cluster.receive(corrupted.text, to: 1)
      let reply = cluster.nodes[1].serve(Array(Turn.send("1", at: 1).requestLine().utf8))
      for line in reply.split(separator: 0x0A).map(Array.init) {
        var scanner = JSONScanner(line.span.bytes)
        try scanner.skipValue()
        try scanner.end()
      }
      #expect(!reply.isEmpty)
    }
  }

  // MARK: Records that cannot be replicated

  @Test func aRecordThatOtherNodesCouldNotReadIsRefused() {
    let cluster = ManualCluster(nodeCount: 2) { $0.replication.lineByteCountMax = 4_000 }
    let text = #"\"msg\" is too long or too deep to be passed on to other nodes"#
    for payload in [letters(3_600), nestedArrays(1_019)] {
      cluster.expect(0, .refused(Turn.send(payload, at: 0).request, text))
    }
    let long = letters(3_400)
    cluster.expect(0, .send(long, at: 0))
    cluster.expect(0, .send(nestedArrays(1_018), at: 2))
    cluster.deliver()
    cluster.expect(1, .poll(records: "[0,\(long)],[2,\(nestedArrays(1_018))]"))
  }

  @Test func sendsAreRefusedWhileTooMuchWaitsAndOnlyThen() {
    let cluster = ManualCluster(nodeCount: 2) { $0.replication.waitingByteCountMax = 20 }
    // Each record takes six bytes.
    for offset in [0, 2, 4, 6] { cluster.expect(0, .send("1", at: offset)) }
    let send = Turn.send("1", at: 8)
    let text = "too many records wait for other nodes, which do not answer"
    cluster.expect(0, .refused(send.request, code: 11, text))
    cluster.expect(0, .poll(records: ""))
    cluster.deliver()
    cluster.expect(0, send)
  }
}
