import Foundation
import Testing

/// Expects that a line is a reply that Maelstrom accepts: an object with only the known members
/// (Maelstrom's `doc/protocol.md`, § Messages).
func expectAcceptable(_ line: String) throws {
  let shown: Comment = "\(line.prefix(300))"
  // Foundation reads neither numbers beyond a double nor lone surrogates, though they are valid JSON.
  let data = Data(line.replacing("1e400", with: "1").replacing(#"\ud800"#, with: "?").utf8)
  let message = try #require(try? JSONSerialization.jsonObject(with: data) as? [String: Any], shown)
  #expect(message.count == 3 && message["src"] is String && message["dest"] is String, shown)
  let body = message["body"] as? [String: Any] ?? [:]
  let members = membersOfReplies[body["type"] as? String ?? ""]
  #expect(Set(body.keys).subtracting(["in_reply_to"]) == members, shown)
}

private let membersOfReplies: [String: Set<String>] = [
  "init_ok": ["type"], "send_ok": ["type", "offset"], "poll_ok": ["type", "msgs"],
  "commit_offsets_ok": ["type"], "list_committed_offsets_ok": ["type", "offsets"],
  "error": ["type", "code", "text"],
]
