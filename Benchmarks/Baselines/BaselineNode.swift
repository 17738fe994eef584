import Foundation

/// A kafka node as one would first write it: Foundation handles the JSON, and the logs are a
/// dictionary of arrays.
///
/// It expects valid requests. ServeBenchmarks calls it directly, and scripts/baseline builds it as
/// a program. Its steps are never inlined, so that scripts/profile can tell them apart. A send
/// looks up its key twice.
struct BaselineNode<Coder: BaselineCoder> {
  private let coder: Coder = Coder()
  private var records: [String: [Coder.Value]] = [:]
  private var committed: [String: Int] = [:]
  /// The start of a line whose end has not arrived yet.
  private var pending: [UInt8] = []

  init() {}

  /// Serves the lines that a block of input completes, and returns their replies.
  mutating func replies(toBlock block: Data) throws -> Data {
    var output: Data = Data()
    for line in frame(block) {
      let request: BaselineRequest<Coder.Value> = try coder.parse(line)
      output.append(try coder.emit(execute(request), to: request))
      output.append(UInt8(ascii: "\n"))
    }
    return output
  }

  @inline(never)
  private mutating func frame(_ block: Data) -> [Data] {
    pending.append(contentsOf: block)
    guard let last = pending.lastIndex(of: UInt8(ascii: "\n")) else { return [] }
    defer { pending.removeSubrange(...last) }
    return pending[..<last].split(separator: UInt8(ascii: "\n")).map { Data($0) }
  }

  @inline(never)
  private mutating func execute(
    _ request: BaselineRequest<Coder.Value>
  ) -> BaselineReply<Coder.Value> {
    switch request.type {
    case "send":
      records[request.key, default: []].append(request.payload)
      return BaselineReply(offset: records[request.key, default: []].count - 1)
    case "poll":
      var found: [String: [[Coder.Value]]] = [:]
      for (key, offset) in request.offsets {
        guard let log = records[key], offset < log.count else { continue }
        found[key] = (max(0, offset)..<log.count).map { [Coder.value($0), log[$0]] }
      }
      return BaselineReply(records: found)
    case "commit_offsets":
      committed.merge(request.offsets, uniquingKeysWith: max)
      return BaselineReply()
    case "list_committed_offsets":
      var offsets: [String: Int] = [:]
      for key in request.keys { offsets[key] = committed[key] }
      return BaselineReply(offsets: offsets)
    default: return BaselineReply()
    }
  }
}

/// The JSON library of a baseline node.
protocol BaselineCoder {
  /// The library's representation of an arbitrary JSON value.
  associatedtype Value

  init()
  static func value(_ integer: Int) -> Value
  func parse(_ line: Data) throws -> BaselineRequest<Value>
  /// Returns the reply's line, without a line feed.
  func emit(_ reply: BaselineReply<Value>, to request: BaselineRequest<Value>) throws -> Data
}

/// A request of any type, in which the members of other types are empty.
struct BaselineRequest<Value> {
  let source: String
  let destination: String
  let type: String
  let messageID: Int
  let key: String
  let payload: Value
  let offsets: [String: Int]
  let keys: [String]
}

/// The members of a reply that depend on its type.
struct BaselineReply<Value> {
  var offset: Int?
  var records: [String: [[Value]]]?
  var offsets: [String: Int]?
}
