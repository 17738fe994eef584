import MKChecking
import MKExplaining
import Testing

@testable import MKCluster
@testable import MKDriving

/// The reason for a rejected reply names the actual and the expected value.
struct RefusedReplyTests {
  private func reason(_ body: String, expecting kind: ReplyKind) -> String? {
    let line = Array(#"{"src":"n0","dest":"c1","body":{\#(body)}}"#.utf8)
    let reply = WorkloadReply(line)
    #expect(reply.defect == nil)
    let refusal = RefusedReply(line.bytes)
    if let reason = refusal.reason(answering: 1) { return reason }
    return reply.hasForm(of: kind) ? nil : refusal.reason(reply.reply, expecting: kind)
  }

  @Test(
    arguments: [
      (#""type":"send_ok","in_reply_to":1,"offset":0"#, .sendOK, nil),
      (
        #""type":"send_ok","offset":0"#, .sendOK,
        "in_reply_to is missing; it must be 1, the msg_id of the request"
      ),
      (
        #""type":"send_ok","inReplyTo":1"#, .sendOK,
        "in_reply_to is missing (inReplyTo is a different name); it must be 1, the msg_id of the request"
      ),
      (#""type":"send_ok","in_reply_to":1.0"#, .sendOK, "in_reply_to is 1.0 and must be 1"),
      (#""type":"send_ok","in_reply_to":"1""#, .sendOK, #"in_reply_to is "1" and must be 1"#),
      (#""type":"send","in_reply_to":1"#, .sendOK, #"type is "send" and must be "send_ok""#),
      (#""in_reply_to":1"#, .sendOK, #"type is missing; it must be "send_ok""#),
      (
        #""type":"send_ok","in_reply_to":1,"offset":0,"key":"k""#, .sendOK,
        #"the key "key" is not allowed"#
      ),
      (
        #""type":"send_ok","in_reply_to":1,"offset":0,"key":"k","msg":1"#, .sendOK,
        #"the keys "key", "msg" are not allowed"#
      ),
      (#""type":"send_ok","in_reply_to":1"#, .sendOK, "offset is missing"),
      (
        #""type":"send_ok","in_reply_to":1,"offset":"5""#, .sendOK,
        #"offset is "5" and must be an integer"#
      ),
      (
        #""type":"poll_ok","in_reply_to":1,"msgs":{"k":[[0,1],5]}"#, .pollOK,
        #"msgs is {"k":[[0,1],5]} and must be an object with a list of pairs [offset, "#
          + #"message] for each key; key "k" has 5"#
      ),
    ] as [(String, ReplyKind, String?)])
  func aReplyIsRefusedWithAReason(body: String, kind: ReplyKind, reason: String?) {
    #expect(self.reason(body, expecting: kind) == reason)
  }

  @Test func aReplyToAnEarlierRequestIsIdentified() {
    let line = Array(#"{"src":"n0","dest":"c1","body":{"in_reply_to":2}}"#.utf8)
    #expect(
      RefusedReply(line.bytes).reason(answering: 3)?.contains("answered or has timed out") == true)
  }

  /// What programs in various languages print instead of JSON.
  @Test(
    arguments: [
      ("{'src': 'n0', 'dest': 'c1'}", "json.dumps"), (#"{"src"=>"n0", "dest"=>"c1"}"#, "to_json"),
      (#"{:src=>"n0"}"#, "to_json"), (#"%{"src" => "n0"}"#, "Elixir"),
      ("{Src:n0 Dest:c1 Body:{Type:echo_ok}}", "encoding/json"),
      ("#<Message:0x01>", "JSON library"),
      ("Message(src='n0', dest='c1')", "JSON library"),
      (#"{:src "n0", :dest "c1"}"#, "JSON library"),
      ("<__main__.Message object at 0x7f>", "JSON library"), ("Content-Length: 70", "header"),
      (#"{"src":"n0","body":{}}{"src":"n0","body":{}}"#, "two messages"),
      (#"{"src":"n0",{"src":"n0","body":{}}"#, "two messages"),
      ("[object Object]", "JSON.stringify"), ("{ src: 'n0', dest: 'c1' }", "JSON.stringify"),
      ("{n0 c1 {echo_ok 1}}", "encoding/json"), ("map[body:map[] dest:c1]", "encoding/json"),
      (#"Message { src: "n0", dest: "c1" }"#, "serde_json"), ("Message@1b2c3d", "JSON library"),
      ("{src=n0, dest=c1}", "JSON library"), ("{", "on one line"), ("[", "on one line"),
      (#""{\"src\":\"n0\"}""#, "encoded twice"), ("b'{\"src\": \"n0\"}'", "decode"),
      (#"{"src": "n0", "body": None}"#, "only null"), (#"{"a": NaN}"#, "no NaN"),
      (#"{"src":"n0",}"#, "a comma"), ("\u{FEFF}{}", "byte-order mark"), ("{\0", "UTF-16"),
      ("got a message", nil), ("Starting n0 (port: 1)", nil), ("n0: ready", nil),
      ("{\"src\" \"n0\"}", nil),
    ] as [(String, String?)])
  func aLineThatIsNotJSONGetsAHint(line: String, hint: String?) {
    let text = LineHint.text(for: Array(line.utf8).bytes)
    #expect(hint.map { text?.contains($0) == true } ?? (text == nil), "\(text ?? "nothing")")
  }
}
