import FastJSON
import LogStore
import MKLinePipeline
import TestSupport

@testable import MKNode

/// A node that runs in the test process and works on byte arrays.
///
/// It connects the parser, the node and the outbox as the pipeline does, without file descriptors.
struct NodeInProcess: ~Copyable {
  /// How lines are decoded.
  enum Reading {
    /// Lines are parsed by `RequestParser`, as in the server.
    case fast
    /// All lines are parsed by `GeneralRequestParser`.
    case general
  }

  /// The reason for each line that got no reply.
  private(set) var dropped: [LineProblem] = []

  private let reading: Reading
  private var node: KafkaNode
  private var parser = RequestParser(lineByteCountMax: .max)
  private var batch = RequestBatch()
  private var outbox = Outbox()

  /// Creates a node that has not received `init`.
  init(
    _ reading: Reading = .fast, logs: Logs = Logs(),
    pollByteCountMax: Int = Options().pollByteCountMax
  ) {
    self.reading = reading
    node = KafkaNode(logs: logs, pollByteCountMax: pollByteCountMax)
  }

  /// A node that is called n0 and has answered `init`.
  static func initialized(
    _ reading: Reading = .fast, pollByteCountMax: Int = Options().pollByteCountMax
  ) -> NodeInProcess {
    var node = NodeInProcess(reading, pollByteCountMax: pollByteCountMax)
    _ = node.replies(to: initLine())
    return node
  }

  /// How many requests were served, by kind.
  var counts: RequestCounts { node.counts }
  /// The size of the logs.
  var statistics: Statistics { node.logs.statistics }

  /// Serves lines; the last one needs no line feed.
  mutating func serve(_ text: [UInt8]) -> [UInt8] {
    var replies: [UInt8] = []
    serve(text) { replies += $0.array }
    return replies
  }

  /// Serves lines and passes the replies to `deliver` in pieces, without retaining them.
  mutating func serve(_ text: [UInt8], _ deliver: (RawSpan) -> Void) {
    guard text.last == LineFeed.byte else {
      return serve(text + [LineFeed.byte], deliver)
    }
    let padded = text + slack
    let bytes = padded.span.bytes
    var position = 0
    while position < text.count {
      batch.removeAll()
      while batch.requests.count < 256, position < text.count {
        position = decode(bytes, from: position, to: text.count)
      }
      var index = 0
      while index < batch.requests.count {
        index = node.execute(batch, from: index, of: bytes, into: &outbox)
        deliver(outbox.borrowed.joined(with: outbox.lines.bytes).span.bytes)
        outbox.removeLines()
      }
    }
  }

  /// Serves lines and returns the replies as strings, without their line feeds.
  mutating func replies(to text: String) -> [String] {
    serve(Array(text.utf8)).lines
  }

  private mutating func decode(_ text: RawSpan, from start: Int, to linesEnd: Int) -> Int {
    if reading == .fast {
      return parser.parse(text, from: start, to: linesEnd, atMost: 256, into: &batch) {
        problem, _ in dropped.append(problem)
      }
    }
    guard let end = LineFeed.firstPosition(in: text, from: start) else { return text.byteCount }
    do {
      try GeneralRequestParser.parse(text.extracting(0..<end), from: start, into: &batch)
    } catch {
      dropped.append(error)
    }
    return end + 1
  }
}

/// The padding that a pipeline guarantees after its lines.
///
/// It consists of digits, so a parser that reads too far gets a wrong number.
let slack = [UInt8](repeating: UInt8(ascii: "1"), count: LineFeed.slackByteCount)

/// A parsed request in a form that can be compared.
struct DecodedRequest: Equatable {
  var kind: String
  var source: [UInt8]
  var destination: [UInt8]
  /// Empty if the request has none.
  var messageID: [UInt8]
  var keys: [[UInt8]] = []
  /// The keys as they are written in the line.
  var names: [[UInt8]] = []
  var words: [UInt64] = []
  var offsets: [Int64] = []
  var payload: [UInt8] = []

  /// Parses a line without a line feed with the general parser, and returns nil if it is dropped.
  static func read(_ line: [UInt8]) -> DecodedRequest? {
    var batch = RequestBatch()
    let bytes = line.span.bytes
    try? GeneralRequestParser.parse(bytes, from: 0, into: &batch)
    return DecodedRequest(batch, bytes)
  }

  init?(_ batch: borrowing RequestBatch, _ text: RawSpan) {
    guard batch.requests.count == 1 else { return nil }
    self.init(at: 0, batch, text)
  }

  init(at index: Int, _ batch: borrowing RequestBatch, _ text: RawSpan) {
    let request = batch.requests[index]
    source = text.extracting(request.source).array
    destination = text.extracting(request.destination).array
    messageID = text.extracting(request.messageID).array
    switch request.operation {
    case .initialize(let nodeID, _):
      kind = "init"
      payload = text.extracting(nodeID.slice).array
    case .replicate(let body, _):
      kind = "replicate"
      payload = text.extracting(body.slice).array
    case .send(let key, let message):
      kind = "send"
      keys = [batch.bytes(of: key, in: text).array]
      words = [key.word]
      payload = text.extracting(message.slice).array
    case .poll(let range):
      kind = "poll"
      add(range, batch, text)
    case .commitOffsets(let range):
      kind = "commit_offsets"
      add(range, batch, text)
    case .listCommittedOffsets(let range):
      kind = "list_committed_offsets"
      add(range, batch, text)
    case .refuse(let refusal):
      kind = "error \(refusal.code.rawValue)"
      var emitter = JSONEmitter()
      refusal.emitText(into: &emitter, of: text)
      payload = emitter.bytes.array
    }
  }

  private mutating func add(
    _ range: EntryRange, _ batch: borrowing RequestBatch, _ text: RawSpan
  ) {
    for index in range.indices {
      let entry = batch.entries[index]
      names.append(text.extracting(entry.name).array)
      keys.append(batch.bytes(of: entry.key, in: text).array)
      words.append(entry.key.word)
      offsets.append(entry.offset)
    }
  }
}
