import Testing

@testable import MKNodeServices

/// The exact bodies of requests and replies, with error codes and texts as Maelstrom
/// writes them (`doc/services.md`, `doc/protocol.md` § Errors).
@Suite struct ServicesTests {
  /// Starts the services, sends each request (→), and expects the reply (←) that follows it.
  private func converse(with service: Services.Name, _ conversation: String) {
    var services = Services(staleness: .fresh)
    let lines = conversation.split(separator: "\n").map { String($0.dropFirst(2)) }
    for index in stride(from: 0, to: lines.count, by: 2) {
      // Each request has another sender, since all nodes share the state.
      let answer = services.answer(Array(lines[index].utf8), to: service, from: "n\(index)")
      #expect(String(decoding: answer ?? [], as: UTF8.self) == lines[index + 1], "\(lines[index])")
    }
  }

  @Test(arguments: [Services.Name.linearizable, .sequential])
  func keysAndValuesOfAnyTypeAreStored(_ name: Services.Name) {
    converse(
      with: name,
      #"""
      → {"type":"read","key":"x","msg_id":1}
      ← {"type":"error","code":20,"text":"key does not exist","in_reply_to":1}
      → {"type":"cas","key":"x","from":1,"to":2,"msg_id":2}
      ← {"type":"error","code":20,"text":"key does not exist","in_reply_to":2}
      → {"type":"write","key":"x","value":[1, {"b":"é"}],"msg_id":3}
      ← {"type":"write_ok","in_reply_to":3}
      → {"type":"read","key":"x","msg_id":4}
      ← {"type":"read_ok","value":[1, {"b":"é"}],"in_reply_to":4}
      → {"type":"cas","key":"x","from":[1,{"b":"\u00e9"}],"to":null,"msg_id":5}
      ← {"type":"cas_ok","in_reply_to":5}
      → {"type":"cas","key":"x","from":"a","to":1,"msg_id":6}
      ← {"type":"error","code":22,"text":"current value nil is not \"a\"","in_reply_to":6}
      → {"type":"read","key":"x","msg_id":7}
      ← {"type":"read_ok","value":null,"in_reply_to":7}
      """#)
  }

  @Test(arguments: [Services.Name.linearizable, .sequential])
  func compareAndSetCreatesAKeyOnRequest(_ name: Services.Name) {
    // The read spells the same key differently.
    converse(
      with: name,
      #"""
      → {"type":"cas","key":{"a":[1],"b":2},"from":9,"to":2,"create_if_not_exists":true,"msg_id":1}
      ← {"type":"cas_ok","in_reply_to":1}
      → {"key":{"b":2,"a":[1]},"type":"read","msg_id":2}
      ← {"type":"read_ok","value":2,"in_reply_to":2}
      → {"type":"cas","key":{"a":[1],"b":2},"from":2.0,"to":3,"create_if_not_exists":true,"msg_id":3}
      ← {"type":"error","code":22,"text":"current value 2 is not 2.0","in_reply_to":3}
      """#)
  }

  @Test func lastWriteWinsDoesNotCreateByCompareAndSet() {
    converse(
      with: .lastWriteWins,
      #"""
      → {"type":"cas","key":1,"from":0,"to":2,"create_if_not_exists":true,"msg_id":1}
      ← {"type":"error","code":20,"text":"key does not exist","in_reply_to":1}
      """#)
  }

  @Test func timestampsCountFromZero() {
    converse(
      with: .timestamps,
      #"""
      → {"type":"ts","msg_id":7}
      ← {"type":"ts_ok","ts":0,"in_reply_to":7}
      → {"type":"ts","msg_id":8}
      ← {"type":"ts_ok","ts":1,"in_reply_to":8}
      → {"type":"ts","msg_id":9}
      ← {"type":"ts_ok","ts":2,"in_reply_to":9}
      """#)
  }

  /// Maelstrom logs an exception and does not reply, so the sender times out.
  @Test(arguments: Services.Name.allCases)
  func anInvalidRequestGetsNoReply(_ name: Services.Name) {
    var services = Services()
    for body in [#"{"type":"delete","key":1,"msg_id":1}"#, #"{"msg_id":1}"#, "[]", "{"] {
      #expect(services.answer(Array(body.utf8), to: name, from: "n1") == nil)
    }
  }

  /// JavaScript omits undefined members, so nodes send requests like these.
  @Test(arguments: [Services.Name.linearizable, .sequential])
  func aMissingMemberIsNull(_ name: Services.Name) {
    converse(
      with: name,
      #"""
      → {"type":"read","msg_id":1}
      ← {"type":"error","code":20,"text":"key does not exist","in_reply_to":1}
      → {"type":"write","key":1,"msg_id":2}
      ← {"type":"write_ok","in_reply_to":2}
      → {"type":"read","key":1}
      ← {"type":"read_ok","value":null,"in_reply_to":null}
      → {"type":"cas","key":1,"to":5,"msg_id":3}
      ← {"type":"cas_ok","in_reply_to":3}
      → {"type":"cas","key":1,"msg_id":4}
      ← {"type":"error","code":22,"text":"current value 5 is not nil","in_reply_to":4}
      → {"type":"write","value":7,"msg_id":5}
      ← {"type":"write_ok","in_reply_to":5}
      → {"type":"read","key":null,"msg_id":6}
      ← {"type":"read_ok","value":7,"in_reply_to":6}
      → {"type":"cas","key":2,"to":1,"create_if_not_exists":1,"msg_id":7}
      ← {"type":"cas_ok","in_reply_to":7}
      """#)
  }

  /// `lww-kv` formats one error differently.
  @Test func lastWriteWinsPrintsTheExpectedValueWithoutQuotes() {
    for (expected, told) in [(#""b""#, "b"), ("null", ""), (#"["b"]"#, #"["b"]"#), ("2.0", "2.0")] {
      var services = Services()
      let write = Array(#"{"type":"write","key":1,"value":"a","msg_id":1}"#.utf8)
      // Until both replicas have it.
      for _ in 0..<64 { _ = services.answer(write, to: .lastWriteWins, from: "n1") }
      let request = #"{"type":"cas","key":1,"from":\#(expected),"to":1,"msg_id":2}"#
      let answer = services.answer(Array(request.utf8), to: .lastWriteWins, from: "n1")
      let text = String(decoding: answer ?? [], as: UTF8.self)
      #expect(
        text.contains(#"current value \"a\" is not "# + told.replacing("\"", with: "\\\"") + "\","))
    }
  }
}
