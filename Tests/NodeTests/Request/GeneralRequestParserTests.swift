import Testing

/// Covers the accepted syntax of requests, and the errors for invalid ones.
///
/// Method: the replies of an initialized node to tables of lines or bodies are compared byte for
/// byte. Each table runs with and without the fast paths.
@Suite struct GeneralRequestParserTests {
  // MARK: Form

  /// One request in many forms: each appends `[1]` to the log of `k1`.
  @Test(arguments: [
    #"{"id":5,"src":"c1","dest":"n0","body":{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    // The members of the message and of its body may be in any order.
    #"{"body":{"msg_id":7,"type":"send","msg":[1],"key":"k1"},"dest":"n0","src":"c1","id":5}"#,
    #"{"dest":"n0","body":{"type":"send","msg_id":7,"key":"k1","msg":[1]},"src":"c1","id":5}"#,
    // `id` may be missing or have any value.
    #"{"src":"c1","dest":"n0","body":{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    #"{"id":null,"src":"c1","dest":"n0","body":{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    #"{"id":"5","src":"c1","dest":"n0","body":{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    #"{"id":-5,"src":"c1","dest":"n0","body":{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    #"{"id":1e9,"src":"c1","dest":"n0","body":{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    // Whitespace wherever it is allowed; a line feed would end the line.
    "\t { \"id\" : 5 , \"src\" :\t\"c1\" ,\"dest\": \"n0\"  , \"body\" : {  \"key\" : \"k1\" , "
      + "\"msg\" :\r[1]\t, \"type\" : \"send\" , \"msg_id\" : 7 }\t}  ",
    // A carriage return at the end.
    #"{"id":5,"src":"c1","dest":"n0","body":{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#
      + "\r",
    // Unknown fields are ignored, even if they resemble known ones.
    #"{"id":5,"new":{"src":"c9","body":{"type":"poll"}},"src":"c1","dest":"n0","body":"#
      + #"{"key":"k1","x":[{"msg":2,"key":"k2"}],"msg":[1],"Type":"poll","type":"send","msg_id":7}}"#,
    #"{"id":5,"src":"c1","dest":"n0","type":"poll","msg_id":8,"body":"#
      + #"{"key":"k1","msg":[1],"type":"send","msg_id":7,"offsets":5,"keys":{},"node_id":1}}"#,
    // Escapes in names and values.
    #"{"\u0069d":5,"\u0073rc":"c1","d\u0065st":"n0","bod\u0079":{"\u006bey":"k1","\u006d\u0073g":"#
      + #"[1],"\u0074ype":"\u0073end","msg\u005fid":7}}"#,
    #"{"id":5,"src":"c1","dest":"n0","body":{"key":"\u006b1","msg":[1],"type":"send","msg_id":7}}"#,
    #"{"id":5,"src":"c1","dest":"n0","body":{"key":"k\u0031","msg":[1],"type":"s\u0065nd","msg_id":7}}"#,
    // If a name occurs twice, the last value is used.
    #"{"id":5,"src":"c9","src":"c1","dest":"n9","dest":"n0","body":{"key":"k9","msg":9,"#
      + #""type":"poll","msg_id":9,"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    #"{"id":5,"src":"c1","dest":"n0","body":{"key":"k9","msg":9,"type":"send","msg_id":9},"body":"#
      + #"{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
    #"{"id":5,"src":"c1","dest":"n0","body":{"type":"send","key":5,"msg":1,"msg_id":"x","#
      + #""msg_id":7,"key":"k1","\u006dsg":[1]}}"#,
    #"{"src":null,"body":5,"dest":[],"src":"c1","dest":"n0","body":"#
      + #"{"key":"k1","msg":[1],"type":"send","msg_id":7}}"#,
  ])
  func equivalentFormsOfARequestAreAccepted(_ line: String) {
    let poll = Turn.poll(key: "k1", records: "[0,[1]]")
    expectReplies(
      to: line + "\n" + poll.requestLine(),
      [Turn.send("[1]", at: 0).replyLine(7), poll.replyLine()])
  }

  @Test func everyTypeMayBeWrittenWithEscapes() {
    expectConversation([
      Turn(#""node_ids":["\u0078"],"node_id":"x","type":"in\u0069t""#, #""type":"init_ok""#),
      Turn(#""type":"\u0070oll", "offsets" : { } "#, Turn.emptyPoll.reply),
      Turn(#""type":"commit_\u006fffsets","offsets":{ "k" : -1 }"#, #""type":"commit_offsets_ok""#),
      Turn(
        #""type":"\u006cist_committed_offsets","keys":[ "k" , "l" ]"#,
        #""type":"list_committed_offsets_ok","offsets":{"k":-1}"#),
    ])
  }

  @Test(arguments: [
    ("k", #"\u006b"#), ("\u{E9}", #"\u00e9"#), ("\u{E9}", #"\u00E9"#), ("/", #"\/"#),
    (#"\""#, #"\u0022"#), (#"\\"#, #"\u005c"#), (#"\n"#, #"\u000a"#),
    (#"\b\f\r\t"#, #"\u0008\u000C\u000D\u0009"#),
    ("\u{1F600}", #"\ud83d\ude00"#),
    ("a key of more than eight bytes", #"a key of more than eight b\u0079tes"#),
    (#"\u0000x"#, #"\u0000\u0078"#), ("", ""),
    ("eight by", #"eight b\u0079"#), ("nine byte", #"\u006eine byte"#),
  ])
  func keyWrittenWithEscapesIsTheSameKey(_ plain: String, _ escaped: String) {
    expectConversation([
      .send("1", to: plain, at: 0),
      .send("2", to: escaped, at: 1),
      // A reply spells each key as the request did.
      .poll(#"{"\#(plain)":0}"#, gives: #"{"\#(plain)":[[0,1],[1,2]]}"#),
      .poll(#"{"\#(escaped)":1}"#, gives: #"{"\#(escaped)":[[1,2]]}"#),
      .poll(#"{"\#(escaped)":3,"\#(plain)":1}"#, gives: #"{"\#(plain)":[[1,2]]}"#),
      .commit(#"{"\#(escaped)":1}"#),
      .list(#"["\#(plain)","\#(escaped)"]"#, gives: #"{"\#(escaped)":1}"#),
    ])
  }

  /// Keys are compared as bytes, without Unicode normalisation and without stopping at a NUL.
  @Test(arguments: [
    ("\u{E9}", "e\u{301}"), ("a", "A"), ("a", "a "), ("1", "01"), ("", #"\u0000"#),
    (#"a\u0000"#, "a"), (#"a\u0000b"#, #"a\u0000c"#), (#"\ud800"#, #"\ud801"#),
    (#"\ud800"#, #"\ufffd"#), ("12345678", "123456789"),
    ("a long key, number 1", "a long key, number 2"),
    (#"12345678\u0000"#, "12345678"),
  ])
  func keysThatDifferInAnyByteAreDifferent(_ first: String, _ second: String) {
    expectConversation([
      .send("1", to: first, at: 0),
      .send("2", to: second, at: 0),
      .poll(#"{"\#(second)":0}"#, gives: #"{"\#(second)":[[0,2]]}"#),
    ])
  }

  // MARK: Payloads

  @Test(arguments: [
    "0", "-0", "1.0", "1.50", "1e400", "-1E-400", "1E+2", "0.1e1",
    "1234567890123456789012345678901234567890", "-9223372036854775809", "999999999999999",
    "1234567890123456", "3.14159265358979323846264338327950288", "true", "false", "null", #""""#,
    #""A""#, #""\u0041""#, #""\u00e9\/\b\f\n\r\t\"\\""#, "\"\u{E9}\u{20AC}\u{1F600}\u{7F}\"",
    #""\ud83d\ude00""#, #""\ud800""#, "[]", "{}", "[ 1 ,\t2 ]", "{ \"a\" : 1 }", #"{"a":1,"a":2}"#,
    #"[[[[[[[[]]]]]]]]"#, #""{\"src\":\"c9\"}]}}[[""#, #""}}""#, #""\\""#, #""\\\"""#,
    #"{"type":"poll","msg_id":99,"key":"k9","src":"c9","offsets":{"k":0}}"#,
    #"{"body":{"type":"init"},"msg":{"msg":{"msg":[{"msg_id":3}]}}}"#,
    #"[1,"a",null,true,{"b":[-1.5e-5,"\u00e9"]},[]]"#,
  ])
  func payloadIsReturnedVerbatim(_ payload: String) {
    expectConversation([
      .send(payload, at: 0),
      Turn(#""type":"send","msg":\#(payload),"key":"k""#, #""type":"send_ok","offset":1"#),
      Turn(#""key":"k", "msg" : \#(payload) ,"type":"send""#, #""type":"send_ok","offset":2"#),
      .poll(#"{"k":0}"#, gives: #"{"k":[[0,\#(payload)],[1,\#(payload)],[2,\#(payload)]]}"#),
    ])
  }

  @Test func aLineFeedInAPayloadEndsTheLine() {
    for rest in ["1]", "", #""x"]"#] {
      var node = NodeInProcess.initialized()
      let turns: [Turn] = [.send("[\n" + rest, at: 0), .poll(records: "")]
      expectSame(node.replies(to: turns.requests), [turns.replies[1]])
      #expect(node.dropped.count == 2)
    }
  }

  // MARK: Numbers

  @Test(arguments: [
    "0", "1", "999999999999999", "1000000000000000", "9007199254740993", "9223372036854775807",
    "-1", "-9223372036854775808", "-0",
  ])
  func theMessageIDIsReturnedExactly(_ number: String) throws {
    expectReplies(
      to:
        #"{"id":1,"src":"c1","dest":"n0","body":{"offsets":{},"type":"poll","msg_id":\#(number)}}"#,
      [Turn.emptyPoll.replyLine(try #require(Int(number)))])
  }

  // MARK: Refusals

  @Test(arguments: [
    "echo", "", "sen", "sendx", "SEND", "send_ok", "fetch_committed_offsets", "topology",
  ])
  func unknownTypeIsRefusedAsNotSupported(_ type: String) {
    expectConversation([
      .refused(
        #""key":"k","msg":1,"offsets":{},"keys":[],"type":"\#(type)""#, code: 10,
        #"unknown request type \"\#(type)\""#)
    ])
  }

  @Test func unknownTypeIsQuotedVerbatimUnlessItIsLong() {
    expectConversation([
      .refused(#""type":"\u0041\n\"é""#, code: 10, #"unknown request type \"\u0041\n\"é\""#),
      .refused(
        #""type":"\#(String(repeating: "x", count: 65))""#, code: 10, "unknown request type"),
    ])
  }

  /// Each case has a request that lacks a field, the field's name, its expected type, and invalid
  /// values.
  private static let fields: [(String, String, String, [String])] = [
    (#""key":"k","msg":1"#, "type", "a string", ["5", "null", #"["send"]"#, #"{"type":"send"}"#]),
    (#""type":"send","msg":1"#, "key", "a string", ["1", "null", #"["k"]"#, #""k","key":5"#]),
    (#""type":"send","key":"k""#, "msg", "a value", []),
    (#""type":"poll""#, "offsets", "an object with integers of 64 bits", wrongOffsets),
    (#""type":"commit_offsets""#, "offsets", "an object with integers of 64 bits", wrongOffsets),
    (#""type":"list_committed_offsets""#, "keys", "an array of strings", wrongStrings),
    (#""type":"init","node_ids":[]"#, "node_id", "a string that is not empty", [#""""#, "0"]),
    (#""type":"init","node_id":"n0""#, "node_ids", "an array of strings", wrongStrings),
  ]
  private static let wrongIntegers = [
    #""0""#, "null", "[0]", "0.5", "1.0", "1e2", "9223372036854775808", "-9223372036854775809",
    "99999999999999999999999999",
  ]
  private static let wrongStrings = [#"{"k":0}"#, #""k""#, #"["k",1]"#, #"[["k"]]"#]
  private static let wrongOffsets: [String] =
    wrongIntegers.map { #"{"k":\#($0)}"# } + [
      "null", "[]", #"[["k",0]]"#, #""k""#, "0", #"{"k":0,"a":true,"l":0}"#, #"{"k":0,"k":"0"}"#,
      #"{"k":0},"offsets":[]"#,
    ]

  @Test func refusalNamesTheFieldAndWhatWasExpected() {
    for (rest, name, expectation, values) in Self.fields {
      let field = #"the field \"\#(name)\""#
      var turns = [Turn.refused(rest, "\(field) is missing; expected \(expectation)")]
      for value in values {
        turns.append(.refused(#"\#(rest),"\#(name)":\#(value)"#, "\(field) must be \(expectation)"))
      }
      // Nothing was stored.
      expectConversation(turns + [.poll(records: ""), .list(#"["k","l"]"#, gives: "{}")])
    }
  }

  @Test func refusalOmitsInReplyToWithoutAValidMessageID() {
    func expect(_ members: String, _ field: String, _ problem: String) {
      let reply = Turn.refused("", #"the field \"\#(field)\" \#(problem)"#).reply
      expectReplies(
        to: #"{"src":"c1",\#(members)}"#, [#"{"src":"n0","dest":"c1","body":{\#(reply)}}"#])
    }
    let poll = Turn.emptyPoll.request
    expect(#""dest":"n0""#, "body", "is missing; expected an object")
    expect(#""dest":"n0","body":{}"#, "type", "is missing; expected a string")
    expect(#""body":{\#(poll)}"#, "dest", "is missing; expected a string")
    expect(#""dest":5,"body":{\#(poll)}"#, "dest", "must be a string")
    for body in ["null", "[]", #""{}""#] {
      expect(#""dest":"n0","body":\#(body)"#, "body", "must be an object")
    }
    for number in Self.wrongIntegers {
      let members = #""dest":"n0","body":{\#(poll),"msg_id":\#(number)}"#
      expect(members, "msg_id", "must be an integer of 64 bits")
    }
  }

  @Test(arguments: [
    (
      "dropped a message without a sender",
      [
        #"{"dest":"n0","body":{"type":"poll","offsets":{},"msg_id":1}}"#,
        #"{"src":"","dest":"n0","body":{"type":"poll","offsets":{},"msg_id":1}}"#,
        #"{"src":5,"dest":"n0","body":{"type":"poll","offsets":{},"msg_id":1}}"#,
        #"{"src":null,"dest":"n0","body":{"type":"poll","offsets":{},"msg_id":1}}"#,
        #"{"src":"c1","src":["c1"],"dest":"n0","body":{}}"#, "{}",
      ]
    ),
    (
      "dropped a line that is not an object",
      [
        "[]", "5", "null", #""src""#,
        #"[{"src":"c1","dest":"n0","body":{"type":"poll","offsets":{},"msg_id":1}}]"#, "hello", "}",
        "\u{0}", "\u{FEFF}{}",
      ]
    ),
    ("dropped a line that is not JSON", ["", " ", "\r", "{", "{]"]),
  ])
  func lineWithoutAnIdentifiableSenderIsDropped(_ failure: String, _ lines: [String]) throws {
    let next = #"{"src":"c1","dest":"n0","body":{"type":"poll","offsets":{},"msg_id":9}}"#
    let reply = #"{"src":"n0","dest":"c1","body":{"type":"poll_ok","msgs":{},"in_reply_to":9}}"#
    for line in lines {
      var node = NodeInProcess.initialized()
      #expect(node.replies(to: line + "\n" + next) == [reply], "\(line)")
      #expect(node.dropped.count == 1, "\(line)")
      #expect(String(describing: try #require(node.dropped.first)).hasPrefix(failure), "\(line)")
    }
  }

  // MARK: Depth

  @Test func nestingIsAllowedUpTo1024IncludingMessageAndBody() {
    expectConversation(.sendAndPoll(nestedArrays(1_022)))
    let position = #"{"id":2,"src":"c1","dest":"n0","body":{"key":"k","msg":"#.utf8.count + 1_022
    let text = "the line is not valid JSON: nested too deeply at byte \(position)"
    for depth in [1_023, 1_024, 1_025, 100_000] {
      let send = Turn.send(nestedArrays(depth), at: 0)
      expectConversation([.refused(send.request, text), .poll(records: "")])
    }
  }
}
