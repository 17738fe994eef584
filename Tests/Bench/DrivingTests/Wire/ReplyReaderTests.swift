import Testing

@testable import MKCluster
@testable import MKDriving

/// The lines that Maelstrom accepts and rejects.
@Suite struct ReplyReaderTests {
  private func read(_ line: String) -> WorkloadReply<KafkaReply> { WorkloadReply(line.utf8) }

  private func body(_ text: String) -> WorkloadReply<KafkaReply> {
    read(#"{"src":"n0","dest":"c1","body":\#(text)}"#)
  }

  // MARK: The envelope

  @Test(arguments: [
    #"{"src":"n0","dest":"c1","body":{}}"#,
    #"{"body":{},"dest":"c1","src":"n0","id":7}"#,
    #"{ "src" : "n0" , "dest" : "c1" , "body" : null }"#, #"{"src":"n0","dest":"c1"}"#,
  ])
  func aMessageMayBeWrittenInManyWays(line: String) {
    let result = read(line)
    #expect(result.defect == nil)
    #expect(result.reply.source == .node(0))
    #expect(result.reply.destination == .client(1))
  }

  @Test(
    arguments: [
      ("", ProtocolViolationKind.blankLine), ("  \t", .blankLine), ("got it", .notJSON),
      (#"{"src":"n0""#, .notJSON), (#"{"src":"n0","dest":"c1","body":{}"#, .notJSON),
      (#"{"src":"n0","dest":"c1","body":{,}}"#, .notJSON), ("[]", .notAMessage),
      ("17", .notAMessage), ("null", .notAMessage), ("{}", .notAMessage),
      (#"{"src":"n0","body":{}}"#, .notAMessage), (#"{"src":"n0"}"#, .notAMessage),
      (#"{"dest":"c1","body":{}}"#, .notAMessage),
      (#"{"src":1,"dest":"c1","body":{}}"#, .notAMessage),
      (#"{"src":"n0","dest":null,"body":{}}"#, .notAMessage),
      (#"{"src":"n0","dest":"c1","body":3}"#, .notAMessage),
      (#"{"src":"n0","dest":"c1","body":"x"}"#, .notAMessage),
      (#"{"src":"n0","dest":"c1","body":{},"id":"1"}"#, .notAMessage),
      (#"{"src":"n0","dest":"c1","body":{},"id":1.5}"#, .notAMessage),
      (#"{"src":"n0","dest":"c1","body":{},"time":1}"#, .notAMessage),
      (#"{"src":"n0","dest":"c1","body":{}} {}"#, .trailingBytes),
    ] as [(String, ProtocolViolationKind)])
  func aLineThatIsNotAMessageIsClassified(line: String, kind: ProtocolViolationKind) {
    #expect(read(line).defect?.kind == kind)
  }

  @Test(
    arguments: [
      ("n0", .node(0)), ("c0", .client(0)), ("c17", .client(17)), ("seq-kv", .service(.sequential)),
      ("lin-kv", .service(.linearizable)), ("lww-kv", .service(.lastWriteWins)),
      ("lin-tso", .service(.timestamps)), ("n1", .unknown),
      ("c", .unknown), ("c01", .unknown), ("c-1", .unknown), ("", .unknown), ("C1", .unknown),
    ] as [(String, Party)])
  func sourcesAndDestinationsAreParsed(name: String, party: Party) {
    let reply = read(#"{"src":"\#(name)","dest":"\#(name)","body":{}}"#)
    #expect(reply.source == party)
    #expect(reply.destination == party)
  }

  // MARK: The body

  @Test(
    arguments: [
      (#"{"type":"init_ok","in_reply_to":1,"extra":[]}"#, ReplyKind.initOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":5}"#, .sendOK),
      (#"{"offset":5,"msg_id":3,"in_reply_to":1,"type":"send_ok"}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":-5}"#, .sendOK),
      (#"{"type":"poll_ok","in_reply_to":1,"msgs":{}}"#, .pollOK),
      (
        #"{"type":"poll_ok","in_reply_to":1,"msgs":{"1":[],"2":null,"3":[[0,{"a":[1]}]]}}"#, .pollOK
      ),
      (#"{"type":"commit_offsets_ok","in_reply_to":1}"#, .commitOffsetsOK),
      (
        #"{"type":"list_committed_offsets_ok","in_reply_to":1,"offsets":{"1":4}}"#,
        .listCommittedOffsetsOK
      ),
    ] as [(String, ReplyKind)])
  func aWellFormedReplyIsAccepted(text: String, kind: ReplyKind) {
    let reply = body(text)
    #expect(reply.kind == kind)
    #expect(reply.inReplyTo == 1)
    #expect(reply.hasForm(of: kind))
  }

  @Test(
    arguments: [
      (#"{"type":"poll_ok","in_reply_to":1,"msgs":{}}"#, .sendOK),
      (#"{"type":7,"in_reply_to":1,"offset":5}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":1.0}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":1e2}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":"1"}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":1,"took":3}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":1,"text":"x"}"#, .sendOK),
      (#"{"type":"send_ok","in_reply_to":1,"offset":1,"msg_id":"2"}"#, .sendOK),
      (#"{"type":"commit_offsets_ok","in_reply_to":1,"offsets":{}}"#, .commitOffsetsOK),
      (#"{"type":"poll_ok","in_reply_to":1}"#, .pollOK),
      (
        #"{"type":"list_committed_offsets_ok","in_reply_to":1,"offsets":null}"#,
        .listCommittedOffsetsOK
      ),
      (
        #"{"type":"list_committed_offsets_ok","in_reply_to":1,"offsets":{"1":null}}"#,
        .listCommittedOffsetsOK
      ),
    ] as [(String, ReplyKind)])
  func aMalformedReplyIsRejected(text: String, kind: ReplyKind) {
    #expect(!body(text).hasForm(of: kind))
  }

  @Test(arguments: [
    "null", "[]", "3", #"{"1":3}"#, #"{"1":{}}"#, #"{"1":[3]}"#, #"{"1":[null]}"#, #"{"1":[[]]}"#,
    #"{"1":[[0]]}"#, #"{"1":[[0,1,2]]}"#, #"{"1":[[0.5,1]]}"#, #"{"1":[["0",1]]}"#,
  ])
  func malformedRecordsAreRejected(messages: String) {
    let reply = body(#"{"type":"poll_ok","in_reply_to":1,"msgs":\#(messages)}"#)
    #expect(!reply.hasForm(of: .pollOK))
  }

  @Test func recordsAreReadKeyByKey() {
    let line =
      #"{"src":"n0","dest":"c1","body":{"type":"poll_ok","in_reply_to":1,"msgs":"#
      + #"{"12":[[3,"a"],[5,[1,2]]],"k":[[0,7]],"7":[]}}}"#
    let reply = read(line)
    #expect(reply.body.polledKeys.map(\.key) == [12, nil, 7])
    #expect(reply.body.polledKeys.map(\.records.count) == [2, 1, 0])
    #expect(reply.body.records.map(\.offset) == [3, 5, 0])
    let bytes = Array(line.utf8)
    let payloads = reply.body.records.map {
      String(decoding: bytes[$0.payload.start..<$0.payload.end], as: UTF8.self)
    }
    #expect(payloads == [#""a""#, "[1,2]", "7"])
  }

  @Test func anErrorMayHaveAnyMembers() {
    let reply = body(#"{"type":"error","in_reply_to":4,"code":11,"text":"no","more":{}}"#)
    #expect(reply.kind == .error && reply.code == 11 && reply.inReplyTo == 4)
    #expect(body(#"{"type":"error","in_reply_to":4,"code":"11"}"#).code == nil)
  }

  @Test func theLastOfTwoEqualNamesCounts() {
    let reply = body(#"{"type":"send_ok","offset":"x","in_reply_to":1,"offset":2}"#)
    #expect(reply.body.offset == 2)
    #expect(reply.hasForm(of: .sendOK))
  }

  /// `\u0065` is an e in names and in values.
  @Test func namesAndStringsMayBeWrittenWithEscapes() throws {
    let reply = read(
      #"{"s\u0072c":"\u006e0","\u0064est":"c\u0031\u0037","bod\u0079":{"typ\u0065":"poll_o\u006B","#
        + #""in_reply\u005fto":3,"msg\u0073":{"\u0031\u0032":[[0,1]],"3\u0034":[],"\u0061":[]}}}"#)
    #expect(reply.defect == nil)
    #expect(reply.source == .node(0) && reply.destination == .client(17))
    #expect(reply.kind == .pollOK && reply.inReplyTo == 3)
    #expect(reply.body.polledKeys.map(\.key) == [12, 34, nil])
    #expect(reply.hasForm(of: .pollOK))
    #expect(read(#"{"src":"n0","dest":"c0\u0031","body":{}}"#).reply.destination == .unknown)
    #expect(
      read(#"{"src":"n0","dest":"c1","body":{},"i\u0064":"x"}"#).defect?.detail
        == "id is not an integer")
  }

  /// Jackson uses the last of repeated names, so the earlier ones must have no effect.
  @Test func theLastOfEqualNamesCountsInTheEnvelope() {
    let reply = read(
      #"{"src":7,"dest":null,"body":3,"id":"x","src":"n0","dest":"c9","dest":"c2","id":1,"#
        + #""body":{"type":"poll_ok","in_reply_to":1,"msgs":{"1":[[0,1]]}},"#
        + #""body":{"type":"send_ok","in_reply_to":5,"offset":4}}"#)
    #expect(reply.defect == nil)
    #expect(reply.source == .node(0) && reply.destination == .client(2))
    #expect(reply.present.isDisjoint(with: ReplyKind.pollOK.field))
    #expect(reply.inReplyTo == 5 && reply.hasForm(of: .sendOK))
    let wrong = read(#"{"src":"n0","dest":"c1","body":{},"dest":3}"#)
    #expect(wrong.defect?.detail == "dest is not a string")
    let empty = read(#"{"src":"n0","dest":"c1","body":{"type":"send_ok"},"body":null}"#)
    #expect(empty.defect == nil && empty.reply.present.isEmpty)
  }

  @Test(
    arguments: [
      (#"{"5":[[0,1]],"5":[[1,2],[2,3]]}"#, [5], [2], true),
      (#"{"5":[[0,1]],"6":[],"5":[]}"#, [6, 5], [0, 0], true),
      (#"{"5":[[0,1]],"\u0035":[[1,2]]}"#, [5], [1], true),
      (#"{"7":[],"5":[[0,1]],"7":[[3,4]],"5":null}"#, [7, 5], [1, 0], true),
      (#"{"5":"wrong","5":[[0,1]]}"#, [5], [1], true),
      (#"{"5":[[0,1]],"5":"wrong"}"#, [5], [0], false),
      (#"{"5":[[0,{"a":1}]],"5":[[9,"x"]]}"#, [5], [1], true),
    ] as [(String, [Int], [Int], Bool)])
  func aKeyOfMsgsThatIsNamedTwiceIsReadOnce(
    messages: String, keys: [Int], counts: [Int], isValid: Bool
  ) {
    let reply = body(#"{"type":"poll_ok","in_reply_to":1,"msgs":\#(messages)}"#)
    #expect(reply.body.polledKeys.map(\.key) == keys)
    #expect(reply.body.polledKeys.map(\.records.count) == counts)
    #expect(reply.hasForm(of: .pollOK) == isValid)
  }

  @Test func anOffsetOfAKeyThatIsNamedTwiceIsTheLast() {
    func areOffsets(_ text: String) -> Bool {
      body(#"{"type":"list_committed_offsets_ok","in_reply_to":1,"offsets":\#(text)}"#)
        .hasForm(of: .listCommittedOffsetsOK)
    }
    #expect(areOffsets(#"{"5":"x","\u0035":3}"#))
    #expect(!areOffsets(#"{"5":3,"6":1,"5":null}"#))
  }

  @Test(arguments: ["\"\u{FF}\"", "\"a\u{C3}(\"", "{\"\u{ED}\u{A0}\u{80}\":1}"])
  func invalidUTF8IsReported(text: String) {
    // Latin-1: each character is one byte.
    let line = #"{"src":"n0","dest":"c1","body":{"type":"error","text":\#(text)}}"#
    #expect(WorkloadReply(line.unicodeScalars.map { UInt8($0.value) }).defect?.kind == .notUTF8)
    #expect(ProtocolViolationKind.notUTF8.consequence == .isIgnored)
  }

  /// Maelstrom accepts a tab in a string; a carriage return ends its line.
  @Test func controlCharactersInStringsAreReportedAndRepaired() {
    let lines: [(String, ProtocolViolationKind?)] = [
      ("\t", .controlCharacter), ("\u{1F}\u{0}", .controlCharacter), ("\r", .notJSON),
      ("\\t", nil), ("\u{7F}", nil), ("\\\"\u{1}", .controlCharacter),
    ]
    for (text, kind) in lines {
      let line =
        "\t{\"src\":\"n0\",\"dest\":\"c1\",\"body\":{\"type\":\"error\",\"text\":\"\(text)\"}}"
      #expect(read(line).defect?.kind == kind)
      let repaired = String(decoding: RepairedLine.text(of: Array(line.utf8)), as: UTF8.self)
      #expect((read(repaired).defect == nil) == (kind != .notJSON))
      #expect((repaired == line) == (kind != .controlCharacter))
    }
    #expect(RepairedLine.text(of: [0x22, 0x01, 0x22, 0x09]) == Array("\"\\u0001\"\t".utf8))
  }

  @Test func valuesMayBeNestedAThousandLevelsDeep() {
    for (count, kind) in [(998, nil), (999, .notJSON)] as [(Int, ProtocolViolationKind?)] {
      let value = String(repeating: "[", count: count) + String(repeating: "]", count: count)
      #expect(read(#"{"src":"n0","dest":"c1","body":{"a":\#(value)}}"#).defect?.kind == kind)
    }
  }

  /// Returns whether a JSON value is accepted as a reply's `msg_id`, and as a message's `id`.
  private func accepts(messageNumber value: String) -> [Bool] {
    let reply = body(#"{"type":"send_ok","in_reply_to":1,"offset":1,"msg_id": \#(value) }"#)
    let message = read(#"{"id": \#(value) ,"src":"n0","dest":"c1","body":{}}"#)
    return [reply.defect == nil && reply.hasForm(of: .sendOK), message.defect == nil]
  }

  @Test(arguments: ["", "-"]) func aMessageNumberIsAnIntegerOfUpToAThousandDigits(sign: String) {
    let edges = ["0", "\(Int64.max)", "\(Int64.min.magnitude)", "\(UInt64.max)", "\(UInt128.max)"]
    for digits in edges + [String(repeating: "9", count: 1_000)] {
      #expect(accepts(messageNumber: sign + digits) == [true, true])
    }
    #expect(accepts(messageNumber: sign + String(repeating: "9", count: 1_001)) == [false, false])
  }

  @Test(arguments: [
    "1.0", "-1.5", "1e3", "1E+30", "18446744073709551615.0", "18446744073709551615e0", #""1""#,
    #""""#, "null", "true", "[1]", "{}", "-", "+1", "01",
  ])
  func noOtherValueIsAMessageNumber(value: String) {
    #expect(accepts(messageNumber: value) == [false, false])
  }

  @Test func numbersMayHaveAThousandDigits() {
    for padding in [
      "", "x", String(repeating: "x", count: 500), String(repeating: "x", count: 940),
    ] {
      for (count, isValid) in [(1000, true), (1001, false), (2500, false)] {
        let digits = String(repeating: "7", count: count)
        for number in [digits, "-\(digits.dropLast(2)).5e0", "[1,\(digits)]"] {
          let line = #"{"src":"n0","dest":"c1","body":{"\#(padding)":\#(number)}}"#
          #expect((read(line).defect == nil) == isValid, "\(count) \(padding.count)")
        }
        #expect(read(#"{"src":"n0","dest":"c1","body":{"a\"":"\#(digits)"}}"#).defect == nil)
      }
    }
  }

  @Test func aReusedReplyIsReset() {
    var reply = body(#"{"type":"poll_ok","in_reply_to":1,"msgs":{"1":[[0,1]]}}"#).reply
    let line = Array(#"{"src":"n0","dest":"c1","body":{}}"#.utf8)
    _ = ReplyReader.read(line.bytes, from: NodeNames(count: 1), into: &reply) { _, _, _ in true }
    #expect(reply.present.isEmpty && reply.kind == .other)
  }
}
