import FastJSONCoding
import Testing

@testable import Maelstrom

/// What a node answers, line by line.
@Suite struct NodeTests {
  private struct Unforeseen: Error {}

  /// The line in which the node sends this to c1.
  private func reply(_ members: String) -> [String] {
    [#"{"src":"n0","dest":"c1","body":{\#(members)}}"#]
  }

  private func echo() throws -> Transcript {
    try Transcript { node in
      node.on("echo") { .reply("echo_ok", ["echo": $0["echo"]]) }
    }
  }

  @Test(arguments: [
    "1.0", "-0", "1e400", "123456789012345678901234567890", #""\u00e9\ud800\/""#, "null", "true",
    #"{"b":[ 1 , {"a":"x"}],"b":2}"#, "[]", #""""#,
  ])
  func aValueIsEchoedByteForByte(_ value: String) throws {
    let output = try echo().send(#"{"echo":\#(value),"type":"echo","msg_id":7}"#)
    #expect(output == reply(#""type":"echo_ok","echo":\#(value),"in_reply_to":7"#))
  }

  @Test func namesAreFoundWhateverTheirSpelling() throws {
    let output = try echo().line(
      #"{"body":{"\u0074ype":"\u0065cho","msg\u005fid":1 ,"ech\u006f":[1]},"s\u0072c":"c\"1","x":{}}"#
    )
    #expect(
      output == [
        #"{"src":"n0","dest":"c\"1","body":{"type":"echo_ok","echo":[1],"in_reply_to":1}}"#
      ]
    )
  }

  @Test func theLastOfEqualNamesCounts() throws {
    let output = try echo().send(#"{"echo":1,"type":"no","echo":2,"type":"echo","msg_id":1}"#)
    #expect(output.count == 1 && output[0].contains(#""echo":2"#))
  }

  @Test(arguments: ["123456789012345678901234567890", "-5", "1.5", #""a""#, "[1]"])
  func theNumberOfAMessageIsSentBackAsItCame(_ number: String) throws {
    let output = try echo().send(#"{"type":"echo","msg_id":\#(number)}"#)
    #expect(output.count == 1 && output[0].hasSuffix("\"in_reply_to\":\(number)}}"))
  }

  @Test func lineOfMegabytesIsAnswered() throws {
    let text = String(repeating: "x", count: 3 << 20)
    let output = try echo().send(#"{"type":"echo","msg_id":1,"echo":"\#(text)"}"#)
    #expect(output.count == 1 && output[0].utf8.count > 3 << 20)
  }

  @Test func aMessageSentBeforeInitLeavesWithTheNameOfTheNode() throws {
    let node = try Transcript(isInitialized: false) { $0.send(Body("hello", ["n": 1]), to: "n1") }
    #expect(node.initialize().count == 1)
    #expect(node.wait(.seconds(2)) == [#"{"src":"n0","dest":"n1","body":{"type":"hello","n":1}}"#])
  }

  @Test func aMessageWithoutAnIDGetsNoReply() throws {
    #expect(try echo().send(#"{"type":"echo","echo":1}"#).isEmpty)
  }

  // MARK: Errors

  @Test func unknownTypesAreError10() throws {
    let transcript = try echo()
    #expect(
      transcript.send(#"{"type":"poll","msg_id":1}"#)
        == reply(#""type":"error","code":10,"text":"nothing handles \"poll\"","in_reply_to":1"#))
    // Errors and messages that ask nothing are never answered with errors.
    #expect(transcript.send(#"{"type":"error","code":13,"msg_id":1}"#).isEmpty)
    #expect(transcript.send(#"{"type":"poll"}"#).isEmpty)
    #expect(
      transcript.logLines.contains { $0.contains("there is no handler for its type \"poll\"") })
  }

  @Test func whatAHandlerThrowsIsTheAnswer() throws {
    let transcript = try Transcript { node in
      node.on("refuse") { _ in throw RPCError(.abort, "no") }
      node.on("own") { _ in throw RPCError(ErrorCode(custom: 1_000)) }
      node.on("break") { _ in throw Unforeseen() }
      node.on("later") { _ in
        try await node.sleep(for: .milliseconds(2))
        throw RPCError(.transactionConflict)
      }
      node.on("number") { .reply("number_ok", ["n": try $0.value("n", as: Int.self)]) }
    }
    for (request, answer) in [
      (#""type":"refuse""#, #"14,"text":"no","in_reply_to":1}"#),
      (#""type":"own""#, #"1000,"in_reply_to":1}"#), (#""type":"break""#, "13,"),
      (#""type":"later""#, #"30,"in_reply_to":1}"#),
      (#""type":"number""#, #"12,"text":"\"n\" is missing","in_reply_to":1}"#),
      (#""type":"number","n":"x""#, #"12,"text":"\"n\": "#),
      (#""n":1"#, #"12,"text":"\"type\" is missing""#),
    ] {
      let output = transcript.send(#"{\#(request),"msg_id":1}"#) + transcript.wait(.milliseconds(3))
      #expect(output.count == 1 && output[0].contains(#"{"type":"error","code":\#(answer)"#))
    }
  }

  @Test func aReplyThatCannotBeEncodedIsError13() throws {
    let transcript = try Transcript { node in
      node.on("bad") { _ in .reply("bad_ok", ["a": 1, "x": Double.nan]) }
      node.on("list") { _ in .reply("list_ok", of: [1]) }
      node.on("empty") { _ in .reply("empty_ok", of: [String: Int]()) }
    }
    let output = transcript.send(#"{"type":"bad","msg_id":1}"#)
    #expect(output.count == 1 && output[0].contains(#""body":{"type":"error","code":13,"#))
    #expect(transcript.send(#"{"type":"list","msg_id":1}"#)[0].contains(#""code":13,"#))
    #expect(
      transcript.send(#"{"type":"empty","msg_id":1}"#)[0].contains(
        #"{"type":"empty_ok","in_reply_to":1}"#))
  }

  @Test func invalidLinesAreReportedAndDropped() throws {
    let transcript = try echo()
    let lines = [
      "nonsense", "[1]", "{}", #"{"src":"c1"}"#, #"{"src":1,"body":{}}"#, #"{"src":"c1","body":1}"#,
    ]
    for line in lines { #expect(transcript.line(line).isEmpty, "\(line)") }
    #expect(transcript.logLines.count == lines.count, "\(transcript.logLines)")
    #expect(transcript.send(#"{"type":"echo","msg_id":1}"#).count == 1)
  }

  @Test func oneTypeHasOneHandler() async {
    await #expect(processExitsWith: .failure) {
      _ = try Transcript { node in
        node.on("a") { _ in .nothing }
        node.on("a") { _ in .nothing }
      }
    }
  }

  // MARK: Init

  @Test func theNodeKnowsItsNameOnceInitIsAnswered() throws {
    let transcript = try Transcript(isInitialized: false) { node in
      node.onInit { node.writeLog("\(node.name) \(node.peers)") }
    }
    #expect(
      transcript.initialize() == [
        #"{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}"#
      ])
    #expect(transcript.logLines == [#"n0 ["n1", "n2"]"#])
    #expect(transcript.initialize().isEmpty, "init is answered once")
  }

  @Test func beforeInitNothingIsServed() throws {
    let transcript = try Transcript(isInitialized: false) { node in
      node.on("echo") { _ in .reply("echo_ok") }
    }
    let output = transcript.send(#"{"type":"echo","msg_id":1}"#)
    #expect(
      output.count == 1
        && output[0].contains(#"{"src":"n0","dest":"c1","body":{"type":"error","code":11"#))
    #expect(transcript.line(#"{"src":"c1","body":{"type":"echo","msg_id":1}}"#).isEmpty)
    #expect(
      transcript.send(#"{"type":"init","msg_id":1,"node_id":3}"#)[0].contains(#""code":12"#))
    for names in [#"[]"#, #"["n1"]"#, #"["n0","n0"]"#, #"["n0","n1","n1"]"#] {
      let output = transcript.send(
        #"{"type":"init","msg_id":1,"node_id":"n0","node_ids":\#(names)}"#)
      #expect(output.count == 1 && output[0].contains(#""code":12"#), "\(names)")
    }
    #expect(transcript.initialize().count == 1)
  }

  @Test(
    arguments: [#""node_id":3"#, #""node_id":"n0","node_ids":[]"#],
    [(#""dest":"n7","#, "n7"), (#""dest":"n\"7","#, #"n\"7"#), ("", "")])
  func aBadInitIsRefusedWithItsDestinationAsTheSource(
    members: String, destination: (member: String, name: String)
  ) throws {
    let transcript = try Transcript(isInitialized: false) { _ in }
    let output = transcript.line(
      #"{"src":"c0",\#(destination.member)"body":{"type":"init","msg_id":1,\#(members)}}"#)
    let start = #"{"src":"\#(destination.name)","dest":"c0","body":{"type":"error","code":12"#
    #expect(output.map { $0.hasPrefix(start) } == [true], "\(output)")
    #expect(transcript.initialize().map { $0.hasPrefix(#"{"src":"n0""#) } == [true])
  }

  /// The node reuses the memory of a body, unless a handler has retained the message.
  @Test func aRetainedMessageIsNotOverwrittenByLaterOnes() throws {
    let transcript = try Transcript { node in
      var kept: [Message] = []
      node.on("keep") { message in
        kept.append(message)
        return .nothing
      }
      node.on("read") { _ in .reply("read_ok", ["values": kept.map { $0["value"] }]) }
    }
    for value in ["1", "22", "3"] { _ = transcript.send(#"{"type":"keep","value":\#(value)}"#) }
    let output = transcript.send(#"{"type":"read","value":0,"msg_id":1}"#)
    #expect(output == reply(#""type":"read_ok","values":[1,22,3],"in_reply_to":1"#))
  }

  @Test func messagesAreBufferedUntilTheFirstOneArrives() throws {
    func transcript(_ options: NodeOptions = NodeOptions()) throws -> Transcript {
      try Transcript(options, isInitialized: false) { node in
        node.onInit { node.send("hello", to: "n1") }
        node.on("read") { _ in .reply("read_ok") }
      }
    }
    let hello = #"{"src":"n0","dest":"n1","body":{"type":"hello"}}"#
    let hasReceivedMessage = try transcript()
    #expect(hasReceivedMessage.initialize().count == 1)
    #expect(hasReceivedMessage.send(#"{"type":"read","msg_id":1}"#).first == hello)

    let alone = try transcript()
    alone.initialize()
    #expect(alone.wait(.milliseconds(999)).isEmpty)
    #expect(alone.wait(.milliseconds(1)) == [hello])

    var options = NodeOptions()
    options.sendsImmediately = true
    #expect(try transcript(options).initialize().count == 2)
  }

  // MARK: Later

  @Test func repliesMayComeLaterButNotTooLate() throws {
    let transcript = try Transcript { node in
      var waiting: [Message] = []
      node.on("wait") { message in
        waiting.append(message)
        return .nothing
      }
      node.on("go") { _ in
        for message in waiting { node.reply("wait_ok", to: message) }
        waiting = []
        return .nothing
      }
    }
    #expect(transcript.send(#"{"type":"wait","msg_id":1}"#).isEmpty)
    transcript.wait(.milliseconds(4_500))
    #expect(transcript.send(#"{"type":"go"}"#).count == 1)
    transcript.send(#"{"type":"wait","msg_id":2}"#)
    transcript.send(#"{"type":"wait","msg_id":3}"#, from: "n1")
    transcript.wait(.milliseconds(4_501))
    let output = transcript.send(#"{"type":"go"}"#)
    #expect(output == [#"{"src":"n0","dest":"n1","body":{"type":"wait_ok","in_reply_to":3}}"#])
    #expect(transcript.logLines.contains { $0.contains("which has timed out") })
  }

  @Test func typedMessagesAreDecodedAndEncoded() throws {
    struct Add: Codable { var delta: Int; var by: [String]? }
    let transcript = try Transcript { node in
      node.on("add") { message in
        let add = try message.decode(Add.self)
        return .reply("add_ok", of: Add(delta: add.delta + 1, by: ["n0"]))
      }
    }
    #expect(
      transcript.send(#"{"type":"add","msg_id":1,"delta":41}"#)[0].contains(
        #"{"type":"add_ok","delta":42,"by":["n0"],"in_reply_to":1}"#))
    #expect(transcript.send(#"{"type":"add","msg_id":1}"#)[0].contains(#""code":12"#))
  }

  @Test func handlersThatWaitLetOthersRun() throws {
    let transcript = try Transcript { node in
      var order: [Int] = []
      node.on("slow") { message in
        order.append(1)
        try await node.sleep(for: .milliseconds(5))
        order.append(3)
        return .reply("slow_ok", ["order": order])
      }
      node.on("fast") { _ in
        order.append(2)
        return .reply("fast_ok")
      }
    }
    #expect(transcript.send(#"{"type":"slow","msg_id":1}"#).isEmpty)
    #expect(transcript.send(#"{"type":"fast","msg_id":2}"#).count == 1)
    #expect(transcript.wait(.milliseconds(6))[0].contains(#""order":[1,2,3]"#))
  }
}
