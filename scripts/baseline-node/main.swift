import Foundation

// A kafka node on JSONSerialization, for `scripts/profile --baseline`. It reads and writes in blocks like the
// real node, and each step is a function of its own, so that a profile can tell the steps apart. It expects
// valid requests.

/// The logs: an array of records and a committed offset for each key.
struct Logs {
  private var records: [String: [Any]] = [:]
  private var committed: [String: Int] = [:]

  /// Executes a request and returns the members of its reply.
  @inline(never)
  mutating func execute(_ request: Request) -> [String: Any] {
    switch request.type {
    case "send":
      records[request.key, default: []].append(request.payload)
      return ["offset": records[request.key, default: []].count - 1]
    case "poll":
      var messages: [String: [[Any]]] = [:]
      for (key, offset) in request.offsets {
        guard let log = records[key], offset < log.count else { continue }
        messages[key] = (max(0, offset)..<log.count).map { [$0, log[$0]] }
      }
      return ["msgs": messages]
    case "commit_offsets":
      committed.merge(request.offsets, uniquingKeysWith: max)
      return [:]
    case "list_committed_offsets":
      var offsets: [String: Int] = [:]
      for key in request.keys { offsets[key] = committed[key] }
      return ["offsets": offsets]
    default: return [:]
    }
  }
}

struct Request {
  let source: String
  let destination: String
  let type: String
  let messageID: Int
  let key: String
  let payload: Any
  let offsets: [String: Int]
  let keys: [String]
}

@inline(never)
func parse(_ line: Data) throws -> Request {
  guard let message = try JSONSerialization.jsonObject(with: line) as? [String: Any],
    let body = message["body"] as? [String: Any], let source = message["src"] as? String,
    let destination = message["dest"] as? String, let type = body["type"] as? String,
    let messageID = body["msg_id"] as? Int
  else { throw CocoaError(.coderReadCorrupt) }
  return Request(
    source: source, destination: destination, type: type, messageID: messageID,
    key: body["key"] as? String ?? "", payload: body["msg"] ?? NSNull(),
    offsets: body["offsets"] as? [String: Int] ?? [:], keys: body["keys"] as? [String] ?? [])
}

@inline(never)
func emit(_ members: [String: Any], to request: Request, into output: inout Data) throws {
  var body: [String: Any] = members
  body["type"] = request.type + "_ok"
  body["in_reply_to"] = request.messageID
  let reply: [String: Any] = ["src": request.destination, "dest": request.source, "body": body]
  output.append(try JSONSerialization.data(withJSONObject: reply))
  output.append(UInt8(ascii: "\n"))
}

/// Removes the complete lines from the input and returns them.
@inline(never)
func frame(_ input: inout Data) -> [Data] {
  guard let last = input.lastIndex(of: UInt8(ascii: "\n")) else { return [] }
  defer { input = Data(input[(last + 1)...]) }
  return input[..<last].split(separator: UInt8(ascii: "\n"))
}

var logs: Logs = Logs()
var input: Data = Data()
while case let block = FileHandle.standardInput.availableData, !block.isEmpty {
  input.append(block)
  var output: Data = Data()
  for line in frame(&input) {
    let request: Request = try parse(line)
    try emit(logs.execute(request), to: request, into: &output)
  }
  try FileHandle.standardOutput.write(contentsOf: output)
}
