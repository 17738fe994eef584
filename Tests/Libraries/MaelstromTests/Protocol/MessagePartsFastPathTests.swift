import FastJSON
import MKPlatform
import Testing

@testable import Maelstrom

/// The fast path finds the same parts as a scanner, and accepts only valid messages.
@Suite struct MessagePartsFastPathTests {
  private static let lines = [
    #"{"id":8,"src":"c3","dest":"n0","body":{"key":0,"type":"read","msg_id":3}}"#,
    #"{"id":8,"src":"c3","dest":"n0","body":{"echo":"Please echo 68","type":"echo","msg_id":4}}"#,
    #"{"id":0,"src":"","dest":"","body":{"type":""}}"#,
    #"{"id":1,"src":"seq-kv","dest":"n0","body":{"value":[{"a":[]}],"in_reply_to":4,"in_reply_to":5}}"#,
    #"{"id":1,"src":"n1","dest":"n0","body":{"a":1,"a":[2],"b":"ä","type":"t"}}"#,
    #"{"id":1,"src":"n1","dest":"n0","body":{"a":1,"b":-2,"a":"x","c":null,"d":1e5,"type":"many"}}"#,
  ]

  /// The parts as a scanner reads them; nil if the line is not a message.
  private func scanned(_ line: [UInt8]) -> MessageParts? {
    (try? MessageParser.parts(of: line.bytes, from: 0)) ?? nil
  }

  private func match(_ line: [UInt8]) -> MessageParts? {
    MessageParts(matching: line.bytes, from: 0)
  }

  private func text(_ parts: MessageParts?) -> String {
    parts.map {
      "\($0.source) \(String(describing: $0.destination)) \($0.body) \(String(describing: $0.type))"
        + "\(String(describing: $0.messageID)) \(String(describing: $0.inReplyTo))"
    } ?? "nothing"
  }

  @Test(arguments: lines)
  func changesOfOneByteAreReadAsByAScanner(_ line: String) {
    let bytes = Array(line.utf8)
    #expect(match(bytes) != nil)
    for position in bytes.indices {
      for byte in Array(#""\{}[]:, 019.-etx"#.utf8) + [0, 31, 127, 200] {
        var changed = bytes
        changed[position] = byte
        guard let matched = match(changed) else { continue }
        #expect(
          text(matched) == text(scanned(changed)),
          "\(String(decoding: changed, as: UTF8.self))")
      }
      #expect(match(Array(bytes[..<position])) == nil)
    }
  }

  @Test(arguments: lines)
  func membersAreFoundWhereASearchFindsThem(_ line: String) throws {
    let bytes = Array(line.utf8)
    let parts = try #require(match(bytes))
    let body = bytes.bytes.extracting(parts.body).copy
    func message(_ members: BodyMembers?) -> Message {
      Message(
        source: "", type: "", body: body, members: members, messageID: nil,
        time: Instant(nanoseconds: 0))
    }
    for name in [
      "type", "msg_id", "in_reply_to", "key", "echo", "value", "a", "b", "c", "d", "", "x",
    ] {
      #expect(message(parts.members)[name] == message(nil)[name], "\(name)")
    }
  }
}
