import MKPlatform
import Testing

@testable import MKChecking
@testable import MKCluster
@testable import MKDriving
@testable import MKExplaining
@testable import MKStress

/// Replays whose keys and values are not small integers.
@Suite struct AliasesTests {
  private struct NoLines: RecordedLines {
    func line(at position: Int64) -> [UInt8]? { nil }
    func time(at position: Int64) -> Int64? { nil }
  }

  /// Plays requests against scripted replies, checks what is sent, and returns the violations found.
  private func play(_ workload: String, _ script: [(type: String, request: String, reply: String)])
    throws -> [String]
  {
    let lines = script.map {
      #"{"src":"c1","dest":"n0","body":{"type":"\#($0.type)"\#($0.request.isEmpty ? "" : ",")\#($0.request)}}"#
    }
    let head = #"{"options":["-w","\#(workload)"]}"#
    let options = try Options().replaying(([head] + lines).joined(separator: "\n"))
    let workload = options.makeWorkload(seed: 0)
    for (index, (operation, step)) in zip(options.replay?.operations ?? [], script).enumerated() {
      let time = Int64(index + 1) * 1_000_000_000
      let moment = EndedOperation(client: 1, invoked: time, completed: time, lines: nil)
      #expect(workload.beginReplayed(0, at: moment, body: operation.body) != nil)
      var buffer = ByteBuffer()
      workload.write(0, to: &buffer)
      let sent = String(decoding: buffer.bytes.copy, as: UTF8.self)
      #expect(sent == step.request)
      let members = step.reply.isEmpty ? "" : "," + step.reply
      let line = Array(
        #"{"src":"n0","dest":"c1","body":{"type":"\#(step.type)_ok"\#(members)}}"#.utf8)
      var reply = ReadReply(workload.replyFormat)
      _ = ReplyReader.read(line.bytes, from: NodeNames(count: 1), into: &reply, workload.readMember)
      var violations: [ProtocolViolationKind] = []
      _ = workload.receive(
        0, line: InputBuffer.Line(bytes: line.bytes, position: 0), at: time, violations: &violations
      )
      workload.end(
        0,
        as: EndedOperation(
          client: 1, node: 0, outcome: .ok, invoked: time, completed: time + 1, lines: nil))
    }
    return workload.judge(requests: NoLines(), replies: NoLines(), isCutShort: false).anomalies
      .filter { $0.consequence != .none }
      .flatMap(\.explanations).map { $0.summary + $0.lines.map(\.note).joined() }
  }

  @Test func aValueIsRecognisedInAnySpelling() throws {
    #expect(try play("echo", [("echo", #""echo":"é""#, #""echo":"\u00e9""#)]) == [])
    let add = ("add", #""element":{"a":1,"b":2}"#, "")
    #expect(try play("g-set", [add, ("read", "", #""value":[{"b":2, "a":1}]"#)]) == [])
    let write = ("write", #""key":"k1","value":"hello""#, "")
    let cas = ("cas", #""key":"k1","from":"hello","to":-5"#, "")
    #expect(try play("lin-kv", [write, cas, ("read", #""key":"k1""#, #""value":-5"#)]) == [])
    let steps = #""txn":[["append","x",0],["append","y","b"],["append","x","b"]]"#
    let read = ("txn", #""txn":[["r","x",null]]"#, #""txn":[["r","x",[0,"b"]]]"#)
    #expect(try play("txn-list-append", [("txn", steps, steps), read]) == [])
  }

  @Test func anExplanationNamesTheLiterals() throws {
    let writes = ["old", "new"].map { ("write", #""key":"k1","value":"\#($0)""#, "") }
    let sends = ["a", "b"].map { ("send", #""key":"k1","msg":"\#($0)""#, #""offset":0"#) }
    for (found, literals) in [
      (try play("echo", [("echo", #""echo":"hello""#, #""echo":"bye""#)]), ["hello"]),
      (try play("lin-kv", writes + [("read", #""key":"k1""#, #""value":"old""#)]), ["k1", "old"]),
      (try play("kafka", sends), ["k1", "a", "b"]),
    ] {
      let text = found.joined()
      #expect(
        literals.allSatisfy { text.contains("\"\($0)\"") } && !text.contains("7000"), "\(text)")
    }
  }

  @Test func aNodeThatReturnsAnAliasIsNotCreditedWithTheLiteral() throws {
    let broadcast = ("broadcast", #""message":"hello""#, "")
    #expect(try play("broadcast", [broadcast, ("read", "", #""messages":["hello"]"#)]) == [])
    #expect(try play("broadcast", [broadcast, ("read", "", #""messages":[70001]"#)]) != [])
  }
}
