import FastJSONCoding
import TestSupport
import Testing

@testable import Maelstrom

/// Every message is one line of valid JSON, whatever whitespace its raw values contain.
@Suite struct RawWhitespaceTests {
  private struct Wrapper<Value: Encodable & Sendable>: Encodable {
    let value: Value
  }

  private static let indented = "{\r\n  \"a\\n b\": [\n\t1.0,\r1e400\n  ]\n}"
  private static let oneLine = "{  \"a\\n b\": [\t1.0,1e400  ]}"

  private static func raw(_ text: String) throws -> RawJSON { try RawJSON(Array(text.utf8)) }

  /// Returns a body for each way in which a raw value can get into a message.
  private static func bodies(with value: RawJSON) throws -> [Body] {
    var array = RawJSONArray()
    for element in [.null, value, .null] { array.append(element) }
    return [
      Body("t", ["value": value]), Body("t", ["value": array]), Body("t", ["value": [[value]]]),
      Body("t", ["before": value, "value": RawJSONArray(), "after": value]),
      Body("t", ["value": ["key": [JSONIdentity(value)]]]),
      Body("t", of: Wrapper(value: Wrapper(value: value))), Body("t", of: Wrapper(value: array)),
      Body("t", of: try raw("{\"value\":\(value)}")),
    ]
  }

  /// Returns the lines of a node that uses a body in a buffered message, a direct one and a reply.
  private func lines(with body: Body) throws -> [String] {
    let node = try Transcript(isInitialized: false) { node in
      node.send(body, to: "n1")
      node.on("ask") { _ in
        node.send(body, to: "n2")
        return Reply(body)
      }
    }
    node.initialize()
    return node.send(#"{"type":"ask","msg_id":2}"#)
  }

  @Test func onlyTheLineBreaksOfARawValueAreRemoved() throws {
    var random = SeededGenerator()
    let tokens = ["{", #""a\n b""#, ":", "[", "1.0", ",", #""\r é\\""#, ",", "{", "}", "]", "}"]
    for _ in 0..<Effort.rounds(40) {
      var (text, expected) = (tokens[0], tokens[0])
      for token in tokens.dropFirst() {
        let blanks = random.pick(["", "", " ", "\t", String(repeating: " ", count: 37)])
        text += (random.oneIn(6) ? random.pick(["\n", "\r", "\r\n"]) : "") + blanks + token
        expected += blanks + token
      }
      let bodies = try Self.bodies(with: Self.raw(text))
      for (body, plain) in zip(bodies, try Self.bodies(with: Self.raw(expected))) {
        let output = try lines(with: body)
        try #require(output.count == 3)
        #expect(try output == lines(with: plain))
        #expect(output.allSatisfy { $0.contains(expected) && (try? Self.raw($0)) != nil })
      }
    }
  }

  @Test(arguments: ["{}", "{ }", "{\n}", "{\t\r\n }"])
  func anEmptyObjectAddsNoMembers(_ text: String) throws {
    #expect(try lines(with: Body("t", of: Self.raw(text))) == lines(with: Body("t")))
  }

  @Test func aReceivedCarriageReturnIsNotSentBack() throws {
    let node = try Transcript { $0.on("echo") { .reply("ok", ["echo": $0["echo"]]) } }
    #expect(
      node.send("{\"type\":\"echo\",\"echo\":[1,\r2],\"msg_id\":[\r3]}")
        == [#"{"src":"n0","dest":"c1","body":{"type":"ok","echo":[1,2],"in_reply_to":[3]}}"#])
  }

  @Test func aCallToAServiceIsOneLine() throws {
    let value = try Self.raw(Self.indented)
    let node = try Transcript { node in
      node.on("store") { _ in
        _ = try await node.call("write", ["key": 1, "value": value], to: "lin-kv")
        return .nothing
      }
    }
    let output = node.send(#"{"type":"store"}"#)
    #expect(output.count == 1 && output[0].contains(Self.oneLine))
  }

  @Test func aRequestOfASimulatedClientIsOneLine() throws {
    let program: @Sendable (isolated Node) -> Void = { node in
      node.on("show") { .reply("show_ok", ["text": $0["value"].description]) }
    }
    try Network.simulate(seeds: 1, nodes: 1, program) { network in
      let reply = try network.client().call("show", ["value": Self.raw(Self.indented)], to: "n0")
      #expect(try reply.value("text", as: String.self) == Self.oneLine)
    }
  }
}
