import Testing

@testable import Maelstrom

/// A handler for `init` runs once, and cannot change the node's one `init_ok`.
@Suite struct InitHandlerTests {
  private static let initOK = #"{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}"#

  @Test func theHandlerGetsTheMessageBeforeTheActionsOfOnInit() throws {
    let transcript = try Transcript(isInitialized: false) { node in
      node.onInit { node.writeLog("action") }
      node.on("init") { message in
        let (name, id): (String, Int) = try (message.value("node_id"), message.value("msg_id"))
        node.writeLog("\(message.source) \(name) \(id) \(node.name) \(node.peers)")
        return .nothing
      }
    }
    #expect(transcript.initialize() == [Self.initOK])
    #expect(transcript.logLines == [#"c0 n0 1 n0 ["n1", "n2"]"#, "action"])
  }

  enum Ending: CaseIterable {
    case returningAReply, sendingAReply, sendingAnError, replyingLater, throwingAnError
  }

  @Test(arguments: Ending.allCases, [false, true])
  func theNodeSendsExactlyOneReply(ending: Ending, isAsynchronous: Bool) throws {
    let transcript = try Transcript(isInitialized: false) { node in
      let end: (Message) throws -> Reply = { message in
        node.writeLog("called")
        switch ending {
        case .returningAReply: return .reply("init_ok")
        case .sendingAReply: node.reply("init_ok", to: message)
        case .sendingAnError: node.reply(RPCError(.abort, "no"), to: message)
        case .replyingLater: node.after(.seconds(1)) { node.reply("init_ok", to: message) }
        case .throwingAnError: throw RPCError(.abort, "no")
        }
        return .nothing
      }
      guard isAsynchronous else { return node.on("init", end) }
      node.on("init") { message in
        try await node.sleep(for: .milliseconds(10))
        return try end(message)
      }
    }
    #expect(transcript.initialize() + transcript.wait(.seconds(2)) == [Self.initOK])
    #expect(transcript.logLines.first == "called")
    let failures = transcript.logLines.filter { $0.hasPrefix(#"the handler of "init" failed"#) }
    #expect(failures.count == (ending == .throwingAnError ? 1 : 0))
  }

  @Test func theHandlerSeesNeitherAMalformedNorASecondInit() throws {
    let transcript = try Transcript(isInitialized: false) { node in
      node.on("init") { _ in
        node.writeLog("called")
        return .nothing
      }
    }
    #expect(transcript.send(#"{"type":"init","msg_id":1}"#)[0].contains(#""code":12"#))
    #expect(transcript.initialize() + transcript.initialize() == [Self.initOK])
    #expect(transcript.logLines.count { $0 == "called" } == 1)
  }
}
