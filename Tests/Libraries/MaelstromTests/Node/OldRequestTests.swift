import Testing

@testable import Maelstrom

/// A restarted node drops the requests that clients have sent before its `init`.
@Suite struct OldRequestTests {
  private func line(id: Int?, from source: String, _ members: String = #""type":"add","msg_id":1"#)
    -> String
  {
    #"{\#(id.map { #""id":\#($0),"# } ?? "")"src":"\#(source)","dest":"n0","body":{\#(members)}}"#
  }

  private func reply(to source: String, count: Int) -> String {
    #"{"src":"n0","dest":"\#(source)","body":{"type":"add_ok","count":\#(count),"in_reply_to":1}}"#
  }

  /// A node, one of two, that counts its requests.
  private func counter(initID: Int?, greetsPeer: Bool = false) throws -> Transcript {
    let transcript = try Transcript(isInitialized: false) { node in
      var count = 0
      node.on("add") { _ in
        count += 1
        return .reply("add_ok", ["count": count])
      }
      if greetsPeer { node.send("hello", to: "n1") }
    }
    let members = #""type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]"#
    #expect(transcript.line(line(id: initID, from: "c9", members)).count == 1)
    return transcript
  }

  @Test func oldAndNewRequestsCanShareARead() throws {
    let node = try counter(initID: 44)
    let lines = [46, 40, 43, 47, 0].map { (id: Int) in line(id: id, from: "c\(id)") }
    #expect(
      node.line(lines.joined(separator: "\n"))
        == [reply(to: "c46", count: 1), reply(to: "c47", count: 2)])
    let reason = "dropped a client's request that was sent before this node's restart"
    #expect(node.logLines == [1, 2, 4].map { "\(reason): \(lines[$0])" })
  }

  @Test func anOldRequestGetsNoErrorAndReleasesNoMessage() throws {
    let node = try counter(initID: 44, greetsPeer: true)
    #expect(node.line(line(id: 40, from: "c1", #""type":"unknown","msg_id":1"#)).isEmpty)
    #expect(node.wait(.seconds(1)).count == 1)
  }

  @Test(
    arguments: [(44, 40, "n1"), (44, 40, "lin-kv"), (44, nil, "c1"), (3, 1, "c1"), (nil, 1, "c1")]
      as [(Int?, Int?, String)])
  func otherMessagesAreHandled(initID: Int?, id: Int?, source: String) throws {
    let node = try counter(initID: initID)
    #expect(node.line(line(id: id, from: source)) == [reply(to: source, count: 1)])
    #expect(node.logLines.isEmpty)
  }
}
