import Foundation
import TestSupport
import Testing

/// The sender of a line that is not JSON gets an error reply, if the line still identifies it.
@Suite struct InvalidLineSenderTests {
  /// For each error message, members that cause it and the position of the error within them.
  private static let brokenRules: [String: [String: Int]] = [
    "no such escape": [#""msg":"\x""#: 8, #""key":"k\q""#: 9, #""ke\q":"k""#: 4],
    #"\\u needs four hexadecimal digits"#: [#""msg":"\u12""#: 11, #""msg":"\u12G4""#: 11],
    "control characters in strings must be escaped": [
      "\"msg\":\"a\tb\"": 8, "\"msg\":\"a\0b\"": 8,
    ],
    "a number must not begin with 0 and further digits": [#""msg":01"#: 7, #""extra":01"#: 9],
    "expected a digit": [#""msg":1."#: 8, #""msg":1e"#: 8, #""msg":-"#: 7],
    "expected a value": [
      #""msg":+1"#: 6, #""msg":.5"#: 6, #""msg":NaN"#: 6, #""msg":tru"#: 9, #""msg":'x'"#: 6,
      #""msg":[1,]"#: 9, #""msg":"#: 6,
    ],
    "expected ',' or ']'": [#""msg":[1 2]"#: 9],
    "expected ',' or '}'": [#""msg":1 "type":"send""#: 8],
    "expected ':' after the name": [#""msg":{"a"}"#: 10],
    "expected a name in quotes": [#""msg":{a:1}"#: 7, #""msg":{"a":1,}"#: 13],
  ]

  @Test func theSenderGetsTheErrorAndItsOffsetAndNothingIsStored() {
    let start = #"{"id":3,"src":"c1","dest":"n0","body":{"key":"k","#.utf8.count
    for (rule, members) in Self.brokenRules {
      for (member, position) in members {
        let text = "the line is not valid JSON: \(rule) at byte \(start + position)"
        // The invalid line is not the first one, because positions are relative to the start of a
        // line.
        let turns: [Turn] = [
          .emptyPoll, .refused(#""key":"k",\#(member),"type":"send""#, text), .emptyPoll,
        ]
        var node = NodeInProcess.initialized()
        expectSame(node.replies(to: turns.requests), turns.replies)
        #expect(node.statistics.logCount == 0)
        #expect(node.dropped.isEmpty)
      }
    }
  }

  /// Sequences of bytes that are not UTF-8, in a payload, a key, a name and an ignored value.
  @Test(
    arguments: [
      [0x80], [0xBF], [0xC0, 0x80], [0xC1, 0xBF], [0xC3], [0xE0, 0x80, 0x80], [0xE2, 0x82],
      [0xED, 0xA0, 0x80], [0xF0, 0x80, 0x80, 0x80], [0xF4, 0x90, 0x80, 0x80],
      [0xF5, 0x80, 0x80, 0x80],
      [0xFE], [0xFF],
    ] as [[UInt8]])
  func invalidUTF8IsRefusedInEveryField(_ bytes: [UInt8]) {
    for members in [#""key":"*","msg":1"#, #""key":"k","msg":"*""#, #""*":"y""#, #""x":"*""#] {
      let line = #"{"id":1,"src":"c1","dest":"n0","body":{\#(members),"type":"send","msg_id":2}}"#
      let text = line.utf8.flatMap { $0 == UInt8(ascii: "*") ? bytes : [$0] }
      var node = NodeInProcess.initialized()
      let reply = node.serve(text).text
      #expect(reply.hasPrefix(#"{"src":"n0","dest":"c1","body":{"type":"error","code":12,"#))
      #expect(reply.contains("the bytes are not UTF-8"))
      #expect(reply.hasSuffix("\"in_reply_to\":2}}\n"))
      #expect(node.statistics.logCount == 0)
    }
  }

  /// These lines are not JSON, and their sender cannot be identified reliably.
  @Test(arguments: [
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":2}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":"1,"type":"send","msg_id":2}}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":01,"type":"send"}}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":01,"type":"send","msg_id":"2"}}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":01,"type":"send","msg_id":2.0}}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":01,"type":"send","msg_id":02}}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":{"msg_id":2},"type":01}}"#,
    #"{"id":1,"src":"c1","dest":"n0","msg_id":2,"body":{"key":"k","msg":01,"type":"send"}}"#,
    #"{"id":1,"src":5,"dest":"n0","body":{"key":"k","msg":01,"type":"send","msg_id":2}}"#,
    #"{"id":1,"src":"","dest":"n0","body":{"key":"k","msg":01,"type":"send","msg_id":2}}"#,
    #"{"id":1,"src":"c\x1","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":2}}"#,
    #"{"id":1,"dest":"n0","body":{"src":"c1","key":"k","msg":01,"type":"send","msg_id":2}}"#,
    #"{"id":1,"src":"c1","body":{"key":"k","msg":01,"type":"send","msg_id":2}}"#,
    #"{"id":1,"src":"c1","dest":"\x","body":{"key":"k","msg":1,"type":"send","msg_id":2}}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":2}} x"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":2}}}"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":2"#,
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":1,"type":"send","msg_id":2\"#,
    #"{"id":1,"src":"c1"#, #"{""#, #"{"src":"\"#, "{{{{", "{]}", #"{:"src""#,
  ])
  func lineWithoutAnIdentifiableSenderIsDropped(_ line: String) {
    var node = NodeInProcess.initialized()
    #expect(node.replies(to: line) == [])
    #expect(node.dropped.count == 1)
  }

  @Test func senderIsFoundInAnyOrderAndAroundWhitespace() {
    expectReplies(
      to: #"{ "x" : {"src":"c9"} , "src" : "c1" , "body" : { "msg_id" : -7 ,"#
        + #" "msg" : ["]}",{"msg_id":9}] , "type" : nope } , "dest" : "n0" } "#,
      [
        #"{"src":"n0","dest":"c1","body":{"type":"error","code":12,"#
          + #""text":"the line is not valid JSON: expected a value at byte 105","in_reply_to":-7}}"#
      ])
  }

  /// Each case has an invalid line, and the recipient and `msg_id` of its reply, or nil if there is
  /// none.
  @Test(arguments: [
    // Only well-formed members are used.
    (#"{"src":"c1" "c9","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{"src":"c1","src":"c2" "c9","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{"src":"c1":"c9","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{"src" "c9","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{"src":"dest":"c9","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{:1,"src":"c9","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{:1,"msg_id":2}}"#, "c1 2"),
    (#"{"id":1 "src":"c9","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":2 3,"x":1}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":2,"msg_id":3 4}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id" 2,"x":1}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"x":1 "msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":2} 5}"#, nil),
    (#"{"src":"c1","dest":"n0" "body":{"msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":2,}}"#, "c1 2"),
    // The sender must precede the error.
    (#"{"body":{"msg":01,"msg_id":2},"src":"c1","dest":"n0"}"#, nil),
    (#"{"x":01,"src":"c1","dest":"n0","body":{"msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg":01,"msg_id":2},"src":"c9"}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg":01,"msg_id":2},"sr\u0063":"c9"}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg":01,"msg_id":2},"src":5}"#, nil),
    (#"{"src":"c1","src":5,"dest":"n0","body":{"msg":01,"msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","x":[{"src":"c9"},01],"body":{"msg_id":2}}"#, "c1 2"),
    // If a name occurs twice, the last value is used.
    (#"{"src":"c9","src":"c1","dest":"n0","body":{"msg":01,"msg_id":2}}"#, "c1 2"),
    (#"{"src":"c9","sr\u0063":"c1","dest":"n0","body":{"msg":01,"msg_id":2}}"#, "c1 2"),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":1,"msg":01,"msg_id":2}}"#, "c1 2"),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":1,"msg":01,"msg_id":"2"}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":1,"msg":01},"body":{}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":1,"msg":01},"body":5}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":1,"msg":01},"body":{"msg_id":2}}"#, "c1 2"),
    // `msg_id` may be any 64-bit integer, and -0 is 0.
    (#"{"src":"c1","dest":"n0","body":{"msg_id":0,x}}"#, "c1 0"),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":-0,x}}"#, "c1 0"),
    (#"{"src":"c1","dest":"n0","body":{"msg_id":-9223372036854775808,x}}"#, "c1 \(Int64.min)"),
    // Names may be written with escapes.
    (#"{"sr\u0063":"c1","d\u0065st":"n0","b\u006fdy":{"msg":01,"msg\u005fid":2}}"#, "c1 2"),
    // Malformed members are skipped, even if there are several.
    (
      #"{"src":"c1","dest":"n0","body":{"key":"\q","x":{"msg_id":9},"msg":[01],"msg_id":2}}"#,
      "c1 2"
    ),
    (#"{"src":"c1","dest":"n0","body":{"msg":"a"b"c","msg_id":2}}"#, "c1 2"),
    (#"{"src":"c1","dest":"n0","body":{"msg":{"a":1,}},"msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg":[1}],"msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg":a","msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"key":"a\","msg":"b\","msg_id":2}}"#, nil),
    (#"{"src":"c1","dest":"n0","body":{"msg":01,"msg_id":2}}{"src":"c9"}"#, nil),
  ])
  func onlyWellFormedMembersIdentifyTheSender(_ line: String, _ sender: String?) {
    var node = NodeInProcess.initialized()
    let replies = node.replies(to: line)
    if let sender {
      let words = sender.split(separator: " ")
      #expect(replies.count == 1, "\(line)")
      let reply = replies.first ?? ""
      #expect(
        reply.hasPrefix(#"{"src":"n0","dest":"\#(words[0])","body":{"type":"error","code":12,"#))
      #expect(reply.hasSuffix(#","in_reply_to":\#(words[1])}}"#))
    } else {
      #expect(replies == [], "\(line)")
      #expect(node.dropped.count == 1)
    }
  }

  /// Valid lines with decoys: names and IDs that must not be mistaken for those of the sender.
  private static let linesToCorrupt = [
    #"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":5,"type":"send","msg_id":7}}"#,
    #"{"src":"c1","dest":"n0","x":{"src":"c9"},"body":{"msg":{"src":"c9","msg_id":99},"msg_id":7}}"#,
    #"{"dest":"n0","src":"c1","body":{"msg_id":7,"msg":"\",\"src\":\"c9\",\"msg_id\":99,\"","key":"k"}}"#,
    #"{"sr\u0063":"c1","body":{"msg\u005fid":7,"type":"poll","offsets":{"src":1,"msg_id":2}},"dest":"n0"}"#,
    #"{ "src" : "c1" , "dest" : "n0" , "body" : { "msg_id" : 7 , "keys" : [ "src" , "c9" ] } }"#,
    #"{"src":"c9","src":"c1","dest":"n0","body":{"msg_id":99},"body":{"msg":[1,"c9"],"msg_id":7}}"#,
  ]

  /// After any corruption of one byte or token, the reply goes to a sender that a well-formed
  /// member names before the error, and its ID comes from a well-formed member.
  @Test(arguments: linesToCorrupt)
  func theReplyGoesToTheSenderNamedBeforeTheError(_ line: String) throws {
    var random = SeededGenerator()
    let line = Array(line.utf8)
    let corrupted = Corruption.inOneByte(line, sampling: 3, &random) + Corruption.inOneToken(line)
    let count = try corrupted.count(where: isAnsweredCorrectly)
    #expect(count > 100)
  }

  /// The rule also holds if a line is corrupted several times at random.
  @Test func theReplyGoesToTheSenderNamedBeforeTheFirstOfManyErrors() throws {
    var random = SeededGenerator()
    var count = 0
    for _ in 0..<Effort.fullRounds(1_500) {
      var line = Array(random.pick(Self.linesToCorrupt).utf8)
      for _ in 0..<Int.random(in: 2...4, using: &random) {
        guard random.oneIn(4) else {
          Corruption.atRandom(&line, &random)
          continue
        }
        // Copy a part of the line to another position.
        let index = Int.random(in: 0..<line.count, using: &random)
        let end = Int.random(in: index...min(index + 20, line.count), using: &random)
        line.insert(contentsOf: line[index..<end], at: .random(in: 0..<line.count, using: &random))
      }
      if try isAnsweredCorrectly(line) { count += 1 }
    }
    #expect(count > Effort.fullRounds(20))
  }

  /// Expects that the reply to a line that is not JSON has the correct recipient and ID.
  ///
  /// - Returns: whether there is such a reply.
  private func isAnsweredCorrectly(_ line: [UInt8]) throws -> Bool {
    guard let request = DecodedRequest.read(line) else { return false }
    let text = request.payload.text
    guard request.kind == "error 12", text.contains("the line is not valid JSON"),
      let errorPosition = text.firstMatch(of: /at byte (\d+)"$/).flatMap({ Int($0.1) })
    else { return false }
    let shown = Comment(rawValue: line.text)
    let naive = NaiveInvalidLine(line: line, errorPosition: errorPosition)
    let source = try #require(naive.source, shown)
    let sent = try JSONSerialization.jsonObject(
      with: Data([0x22] + request.source + [0x22]), options: .fragmentsAllowed)
    #expect(sent as? String == source, shown)
    let messageID = request.messageID.text
    #expect(naive.hasWellFormedMessageID(messageID), shown)
    return true
  }

  /// Half of the lines are corrupted, and every reply must still be well-formed.
  ///
  /// Payloads are not corrupted, because the result could be valid JSON that Foundation cannot
  /// parse.
  @Test func repliesToCorruptedLinesAreWellFormed() throws {
    var traffic = Traffic(SeededGenerator())
    var node = NodeInProcess.initialized()
    var count = 0
    for _ in 0..<Effort.fullRounds(1_000) {
      let line = traffic.next()
      var head = Array(line.head.utf8)
      if Bool.random(using: &traffic.random) {
        let index = Int.random(in: 0..<head.count, using: &traffic.random)
        head[index] = .random(in: 0...255, using: &traffic.random)
      }
      let replies = node.serve(head + Array(line.payload.utf8) + Array(line.tail.utf8))
      for reply in replies.lines {
        try expectAcceptable(reply)
        count += 1
      }
    }
    #expect(count > Effort.fullRounds(300))
  }
}
