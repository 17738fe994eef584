import FastJSON
import MKLinePipeline
import TestSupport
import Testing

@testable import MKNode

/// A request beyond a limit gets error 12, and the requests around it are served.
@Suite struct RequestLimitsTests {
  // MARK: Long lines

  /// Each case has the start of a line, and the recipient and `msg_id` of its reply, or nil if
  /// there is none.
  @Test(
    arguments: [
      (#"{"id":1,"src":"c1","dest":"n0","body":{"key":"k","msg":"xx"#, "c1"),
      (#"{"src":"c1","body":{"msg_id":7,"msg":[1,"#, "c1 7"),
      (#" { "body" : { "msg_id" : -7 } , "\u0073rc" : "c1" , "x"#, "c1 -7"),
      (#"{"src":"c1","dest":"n0","body":{"msg_id":7}}   "#, "c1 7"),
      (#"{"src":"c9","src":"c1","body":{"msg_id":9,"msg_id":7,"#, "c1 7"),
      // `msg_id` is incomplete, overridden, part of another object, or follows an error.
      (#"{"src":"c1","body":{"msg_id":7"#, "c1"),
      (#"{"src":"c1","body":{"msg_id":7.5,"#, "c1"),
      (#"{"src":"c1","body":{"msg_id":7,"msg_id":"#, "c1"),
      (#"{"src":"c1","body":{"msg_id":7},"body":{"#, "c1"),
      (#"{"src":"c1","msg_id":7,"body":{"msg":{"msg_id":7,"#, "c1"),
      (#"{"src":"c1","body":{"msg":01,"msg_id":7,"#, "c1"),
      // `src` is unusable for one of those reasons.
      (#"{"src":"c1"#, nil), (#"{"src":"c1""#, nil), (#"{"src":"c1" "c9","#, nil),
      (#"{"src":"","#, nil), (#"{"src":5,"#, nil), (#"{"src":"c1","src":"c"#, nil),
      (#"{"body":{"src":"c1","#, nil), (#"{"id":01,"src":"c1","#, nil), (#"["src":"c1","#, nil),
    ] as [(String, String?)])
  func aLongLineIsAnsweredIfItsBeginningNamesTheSender(beginning: String, expected: String?) {
    let limit = beginning.utf8.count
    for rest in [",", #"","src":"c8","body":{"msg_id":8}}"#] {
      let outcome = parse(beginning + rest + "\n", lineByteCountMax: limit)
      #expect(outcome.dropped == (expected == nil ? [.tooLong(limit: limit)] : []))
      let senders = outcome.requests.map {
        $0.messageID.isEmpty ? $0.source.text : "\($0.source.text) \($0.messageID.text)"
      }
      #expect(senders == [expected].compactMap(\.self))
      #expect(outcome.requests.allSatisfy { $0.kind == "error 12" })
    }
  }

  // MARK: Many keys

  /// Each request has the same result as without a limit, or is refused if it alone exceeds it.
  @Test(arguments: [1, 5, 256, 300])
  func onlyARequestWithMoreKeysThanTheLimitIsRefused(limit: Int) {
    var random = SeededGenerator()
    var text = ""
    var counts: [Int] = []
    for _ in 0..<60 {
      let count = random.pick([0, 1, limit / 2, limit - 1, limit, limit + 1, 2 * limit])
      let prefix = random.pick(["", "k", #"\n"#])
      let keys = (0..<count).map { "\"\(prefix)\($0 % random.pick([3, 1_000]))\"" }
      let offsets = "{\(keys.map { $0 + ":1" }.joined(separator: ","))}"
      let turn: Turn = random.pick([
        .poll(offsets, gives: ""), .commit(offsets),
        .list("[\(keys.joined(separator: ","))]", gives: ""),
      ])
      // The suffixes reach all three parsers, and can make a fast path give up after it has read
      // the keys.
      let line = turn.requestLine().dropLast(2)
      text += random.pick(["", " "]) + line + random.pick(["}\n", " }\n", ",\"x\":1}\n"])
      counts.append(count)
    }
    let limited = parse(text, keyCountMax: limit).requests
    #expect(limited.count == counts.count)
    for (count, (request, unlimited)) in zip(counts, zip(limited, parse(text).requests)) {
      if count <= limit {
        #expect(request == unlimited)
      } else {
        #expect(request.payload.text.hasPrefix("\"the request has more than \(limit) keys"))
      }
    }
  }

  @Test func keysBeyondTheLimitAreStillValidatedAndMayBeIgnored() {
    let turns = [
      #""keys":["a","b","c",01],"type":"list_committed_offsets""#,
      #""offsets":{"a":1,"b":1,"c":01},"type":"poll""#,
      #""keys":["a","b"],"offsets":{"a":1},"type":"poll""#,
    ].map { Turn($0, "") }
    let requests = parse(turns.requests, keyCountMax: 1).requests
    #expect(requests.map { $0.payload.text.contains("not valid JSON") } == [true, true, false])
    #expect(requests.last?.keys == [[0x61]])
  }

  @Test func theKeysAreLimitedOnlyUnderACap() {
    #expect(MemoryBudget(byteCount: 128 << 20).keyCountMax == 81_920)
    #expect(MemoryBudget(byteCount: 128 << 20, isCapped: false).keyCountMax > 1 << 30)
  }

  @Test(.waiting, arguments: ["-v 131072", "-d 131072"])
  func aNodeUnderACapSurvivesALineOfShortKeys(limit: String) throws {
    let node = try NodeProcess(["--quiet"], limit: limit).initialized()
    let keys = "[\(String(repeating: "\"\",", count: 1_100_000))\"\"]"
    let reason = "the most that the memory limit of the process allows"
    let nodes = "[\(String(repeating: "\"n0\",", count: 2_555))\"n0\"]"
    try node.expect([
      .refused(
        Turn.list(keys, gives: "").request, "the request has more than 81920 keys, \(reason)"),
      .refused(
        #""type":"init","node_id":"n0","node_ids":\#(nodes)"#,
        #"\"node_ids\" has more than 2555 names, \#(reason)"#),
      .emptyPoll,
    ])
    try node.end()
  }

  /// Parses lines in batches, as the pipeline does.
  private func parse(
    _ lines: String, lineByteCountMax: Int = .max, keyCountMax: Int = 1 << 20
  ) -> (requests: [DecodedRequest], dropped: [LineProblem]) {
    let bytes = Array(lines.utf8) + slack
    let text = bytes.span.bytes
    var parser = RequestParser(lineByteCountMax: lineByteCountMax)
    var batch = RequestBatch(keyCountMax: keyCountMax)
    var (requests, dropped): ([DecodedRequest], [LineProblem]) = ([], [])
    var position = 0
    while position < lines.utf8.count {
      batch.removeAll()
      position = parser.parse(text, from: position, to: lines.utf8.count, atMost: 256, into: &batch)
      { problem, _ in dropped.append(problem) }
      #expect(batch.entries.count <= keyCountMax)
      for index in 0..<batch.count { requests.append(DecodedRequest(at: index, batch, text)) }
    }
    return (requests, dropped)
  }
}
