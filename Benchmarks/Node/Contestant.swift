import FastJSON
import Foundation
import LogStore

@testable import MKLinePipeline
@testable import MKNode

/// A node in this process: lines in, replies out.
protocol Contestant: ~Copyable {
  /// A node that has seen nothing yet.
  init()

  /// Serves lines, each with its line feed, and hands out the replies piece by piece.
  mutating func serve(_ text: [UInt8], _ deliver: (RawSpan) throws -> Void) throws
}

extension Contestant where Self: ~Copyable {
  /// All replies to some lines.
  mutating func replies(to text: [UInt8]) throws -> [UInt8] {
    var replies: [UInt8] = []
    try serve(text) { span in span.withUnsafeBytes { replies.append(contentsOf: $0) } }
    return replies
  }

  /// Serves lines, discards the replies, and returns the number of their bytes.
  mutating func replyByteCount(for text: [UInt8]) throws -> Int {
    var byteCount: Int = 0
    try serve(text) { byteCount += $0.byteCount }
    return byteCount
  }
}

extension BaselineNode: Contestant {
  /// Copies the input and the output once more, because Foundation works on `Data`.
  mutating func serve(_ text: [UInt8], _ deliver: (RawSpan) throws -> Void) throws {
    let output: [UInt8] = Array(try replies(toBlock: Data(text)))
    try deliver(output.span.bytes)
  }
}

/// The node of this package: the parts that the pipeline puts together, without the descriptors.
///
/// Its replies can refer to records in the logs. It copies them into one array in place of the vectored write,
/// whereas the naive twin delivers its buffer as it is.
struct ServedNode: Contestant, ~Copyable {
  private var node: KafkaNode
  private var parser = RequestParser(lineByteCountMax: .max)
  private var batch = RequestBatch()
  private var outbox = Outbox()

  init() { self.init(logs: Logs()) }

  init(logs: Logs) {
    node = KafkaNode(logs: logs, pollByteCountMax: Options().pollByteCountMax)
  }

  mutating func serve(_ text: [UInt8], _ deliver: (RawSpan) throws -> Void) throws {
    let bytes = text.span.bytes
    var position = 0
    while position < bytes.byteCount {
      batch.removeAll()
      var dropped: LineProblem?
      position = parser.parse(
        bytes, from: position, to: bytes.byteCount, atMost: 256, into: &batch
      ) { problem, _ in dropped = problem }
      if let dropped { throw dropped }
      var index = 0
      while index < batch.count {
        index = node.execute(batch, from: index, of: bytes, into: &outbox)
        try deliver(outbox.borrowed.joined(with: outbox.lines.bytes).span.bytes)
        outbox.removeLines()
      }
    }
  }
}
