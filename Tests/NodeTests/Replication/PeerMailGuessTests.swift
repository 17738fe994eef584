import LogStore
import LinePipeline
import TestSupport
import Testing

@testable import Node

/// The guess at other nodes' messages is no looser than the general parser, and accepts whatever nodes
/// write.
@Suite struct PeerMailGuessTests {
  /// Lines as nodes write them, with payloads of every kind; together they touch all of the guess.
  private static let lines = [
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"batch":1,"#
      + #""logs":[{"key":"k1","from":0,"records":[[0,"hello"]],"floor":2}]}}"#,
    #"{"id":77,"src":"n0","dest":"n1","body":{"type":"replicate","session":9007199254740991,"#
      + #""to":1234567890123456,"acks":[4294967297,2,-3],"prompt":true,"batch":3,"logs":["#
      + #"{"key":"a long key","from":0,"records":[],"floor":4,"commit":2},"#
      + #"{"key":"","from":2,"records":[[2,17],[4,-1.5e3],[6,{"a":[1, null]}],[8,"é\n"],"#
      + #"[10,123456789012345678],[12,[]],[14,true]],"floor":16}]}}"#,
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"to":101,"acks":[1]}}"#,
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100,"prompt":true}}"#,
    #"{"src":"n0","dest":"n1","body":{"type":"replicate","session":100}}"#,
  ]

  @Test(arguments: lines)
  func whatNodesWriteIsGuessed(_ line: String) throws {
    let guessed = try #require(DecodedMail.guessed(Array("\(line)\n".utf8)))
    #expect(guessed == DecodedMail.read(Array(line.utf8)))
  }

  @Test func allThatNodesSayToEachOtherIsGuessed() {
    let cluster = ManualCluster(nodeCount: 3)
    var random = SeededGenerator()
    var lines: [String] = []
    for step in 0..<60 {
      let key = random.pick(["a", "b", "another key"])
      let node = Int.random(in: 0..<3, using: &random)
      let payload = random.pick(["7", "-1", #""\u00e9""#, #"[{"a": 1}]"#])
      _ = cluster.ask(node, #""type":"send","key":"\#(key)","msg":\#(payload)"#)
      _ = cluster.ask(node, #""type":"commit_offsets","offsets":{"\#(key)":\#(step)}"#)
      if random.oneIn(3) { cluster.mail.removeAll() }
      lines += cluster.passOn(milliseconds: 100)
    }
    #expect(lines.count > 30)
    for line in lines {
      #expect(DecodedMail.guessed(Array("\(line)\n".utf8)) != nil, "\(line)")
    }
  }

  @Test(arguments: lines)
  func aFaultAnywhereIsReadAlikeOrNotGuessed(_ line: String) {
    var random = SeededGenerator()
    var guessedCount = 0
    for line in Harm.inOneByte(Array(line.utf8), sampling: 2, &random) {
      guard let guessed = DecodedMail.guessed(line + [LineFeed.byte]) else { continue }
      guessedCount += 1
      #expect(guessed == .read(Array(line.prefix { $0 != LineFeed.byte })), "\(line.text)")
    }
    // Other digits and other names are no faults.
    #expect(guessedCount > 10)
  }

  @Test func lineIsGuessedUpToTheLimitOfItsLength() {
    let line = Array(Self.lines[0].utf8)
    for limit in line.count - 1...line.count + 1 {
      let mail = DecodedMail.guessed(line + [LineFeed.byte], lineByteCountMax: limit)
      #expect((mail != nil) == (limit >= line.count))
    }
  }
}

/// What a line of another node was decoded into, in a form that can be compared.
private struct DecodedMail: Equatable {
  /// Sender, receiver, body and type.
  var texts: [[UInt8]] = []
  var numbers: [Int64?]
  var isPrompt: Bool
  var acknowledgements: [Int64]
  var keys: [[UInt8]] = []
  var segments: [HeardSegment] = []
  var recordRanges: [Range<Int>] = []
  var records: [HeardRecord] = []

  /// What the guess makes of a text that ends with a line feed; nil if it accepts nothing.
  static func guessed(_ text: [UInt8], lineByteCountMax: Int = .max) -> DecodedMail? {
    var batch = RequestBatch()
    let end = PeerMailGuess.decode(
      text.span.bytes, from: 0, lineByteCountMax: lineByteCountMax, into: &batch)
    guard let end else {
      #expect(batch.requests.count == 0)
      #expect(batch.peerMail.isEmpty)
      return nil
    }
    #expect(text[..<end].firstIndex(of: LineFeed.byte) == end - 1)
    #expect(batch.peerMail.first?.request == 0)
    return batch.peerMail.first.flatMap { DecodedMail(batch.requests[0], $0.mail, text) }
  }

  /// What the general parser makes of a line; nil if it is no message of a node, or a wrong one.
  static func read(_ line: [UInt8]) -> DecodedMail? {
    var batch = RequestBatch()
    guard (try? GeneralRequestParser.parse(line.span.bytes, from: 0, into: &batch)) != nil,
      case .replicate(let body, _) = batch.requests[0].operation,
      let mail = try? PeerMail(body: line.span.bytes.extracting(body.slice))
    else { return nil }
    return DecodedMail(batch.requests[0], mail, line)
  }

  private init?(_ request: Request, _ mail: PeerMail, _ text: [UInt8]) {
    guard case .replicate(let body, let type) = request.operation else { return nil }
    let bytes = text.span.bytes
    numbers = [mail.session, mail.to, mail.number]
    isPrompt = mail.isPrompt
    acknowledgements = mail.acknowledgements
    texts = [request.source, request.destination, body.slice, type.slice].map {
      Array(text[$0.start..<$0.end])
    }
    for part in mail.parts {
      keys.append(mail.key(of: part, in: bytes.extracting(body.slice)).array)
      segments.append(part.segment)
      recordRanges.append(part.records)
    }
    records = mail.records
  }
}
