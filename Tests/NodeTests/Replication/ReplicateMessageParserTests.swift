import LogStore
import MKLinePipeline
import TestSupport
import Testing

@testable import MKNode

/// The fast path for other nodes' messages is no looser than the general parser, and accepts whatever nodes
/// write.
@Suite struct ReplicateMessageParserTests {
  /// Lines as nodes write them, with payloads of every kind; together they touch all of the fast path.
  private static let lines = [
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"batch":1,"#
      + #""logs":[{"key":"k1","from":0,"records":[[0,"hello"]],"floor":2}]}}"#,
    #"{"id":77,"src":"n0","dest":"n1","body":{"type":"replicate","session":9007199254740991,"#
      + #""to":1234567890123456,"line_limit":2000,"floors":12,"acks":[4294967297,2,-3],"prompt":true,"batch":3,"logs":["#
      + #"{"key":"a long key","from":0,"records":[],"floor":4,"commit":2},"#
      + #"{"key":"","from":2,"records":[[2,17],[4,-1.5e3],[6,{"a":[1, null]}],[8,"é\n"],"#
      + #"[10,123456789012345678],[12,[]],[14,true]],"floor":16,"acked":true}]}}"#,
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"to":101,"acks":[1]}}"#,
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"prompt":true,"batch":1,"logs":[]}}"#,
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"recovering":true,"complete":true}}"#,
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100}}"#,
  ]

  @Test(arguments: lines)
  func whatNodesWriteIsMatched(_ line: String) throws {
    let matched = try #require(ParsedMessage.matched(Array("\(line)\n".utf8)))
    #expect(matched == ParsedMessage.read(Array(line.utf8)))
  }

  @Test func allMessagesBetweenNodesAreMatched() {
    let cluster = ManualCluster(nodeCount: 3)
    var random = SeededGenerator()
    var lines: [String] = []
    for step in 0..<60 {
      let key = random.pick(["a", "b", "another key"])
      let node = Int.random(in: 0..<3, using: &random)
      let payload = random.pick(["7", "-1", #""\u00e9""#, #"[{"a": 1}]"#])
      _ = cluster.ask(node, #""type":"send","key":"\#(key)","msg":\#(payload)"#)
      _ = cluster.ask(node, #""type":"commit_offsets","offsets":{"\#(key)":\#(step)}"#)
      if random.oneIn(3) { cluster.inFlight.removeAll() }
      lines += cluster.deliver(milliseconds: 100)
    }
    #expect(lines.count > 30)
    for line in lines {
      #expect(ParsedMessage.matched(Array("\(line)\n".utf8)) != nil, "\(line)")
    }
  }

  @Test(arguments: lines)
  func aCorruptedLineIsParsedAlikeOrNotMatched(_ line: String) {
    var random = SeededGenerator()
    var matchCount = 0
    for line in Corruption.inOneByte(Array(line.utf8), sampling: 2, &random) {
      guard let matched = ParsedMessage.matched(line + [LineFeed.byte]) else { continue }
      matchCount += 1
      #expect(matched == .read(Array(line.prefix { $0 != LineFeed.byte })), "\(line.text)")
    }
    // Changed digits and names leave the line valid.
    #expect(matchCount > 10)
  }

  @Test func lineIsMatchedUpToTheLimitOfItsLength() {
    let line = Array(Self.lines[0].utf8)
    for limit in line.count - 1...line.count + 1 {
      let message = ParsedMessage.matched(line + [LineFeed.byte], lineByteCountMax: limit)
      #expect((message != nil) == (limit >= line.count))
    }
  }
}

/// What a line of another node was parsed into, in a form that can be compared.
private struct ParsedMessage: Equatable {
  /// Sender, receiver, body and type.
  var texts: [[UInt8]] = []
  var numbers: [Int64?]
  var flags: [Bool]
  var acknowledgements: [Int64]
  var keys: [[UInt8]] = []
  var segments: [ReceivedSegment] = []
  var acknowledgedStarts: [Bool] = []
  var recordRanges: [Range<Int>] = []
  var records: [ReceivedRecord] = []

  /// Returns the fast path's result for a text that ends with a line feed, or nil if it does not
  /// match.
  static func matched(_ text: [UInt8], lineByteCountMax: Int = .max) -> ParsedMessage? {
    var batch = RequestBatch()
    let end = ReplicateMessageParser.parse(
      text.span.bytes, from: 0, lineByteCountMax: lineByteCountMax, into: &batch)
    guard let end else {
      #expect(batch.requests.count == 0)
      #expect(batch.replicateMessages.isEmpty)
      return nil
    }
    #expect(text[..<end].firstIndex(of: LineFeed.byte) == end - 1)
    #expect(batch.replicateMessages.first?.request == 0)
    return batch.replicateMessages.first.flatMap {
      ParsedMessage(batch.requests[0], $0.message, text)
    }
  }

  /// Returns the general parser's result, or nil if the line is not a valid peer message.
  static func read(_ line: [UInt8]) -> ParsedMessage? {
    var batch = RequestBatch()
    guard (try? GeneralRequestParser.parse(line.span.bytes, from: 0, into: &batch)) != nil,
      case .replicate(let body, _) = batch.requests[0].operation,
      let message = try? ReplicateMessage(body: line.span.bytes.extracting(body.slice))
    else { return nil }
    return ParsedMessage(batch.requests[0], message, line)
  }

  private init?(_ request: Request, _ message: ReplicateMessage, _ text: [UInt8]) {
    guard case .replicate(let body, let type) = request.operation else { return nil }
    let bytes = text.span.bytes
    numbers = [
      message.incarnation, message.receiverIncarnation, message.lineByteCountMax, message.number,
      message.floorSum,
    ]
    flags = [message.isPrompt, message.isRecovering, message.isComplete]
    acknowledgements = message.acknowledgements
    texts = [request.source, request.destination, body.slice, type.slice].map {
      Array(text[$0.start..<$0.end])
    }
    for part in message.parts {
      keys.append(message.key(of: part, in: bytes.extracting(body.slice)).array)
      segments.append(part.segment)
      recordRanges.append(part.records)
      acknowledgedStarts.append(part.startsAtAcknowledgedFloor)
    }
    records = message.records
  }
}
