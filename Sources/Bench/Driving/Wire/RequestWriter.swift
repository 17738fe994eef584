import MKChecking
import MKPlatform

/// Appends request lines in the form in which Maelstrom sends them.
///
/// `{"id":5,"src":"c2","dest":"n0","body":{"key":"5","msg":1,"type":"send","msg_id":2}}`: the
/// request's own fields first, then `type`, then `msg_id` (what Maelstrom usually does; its
/// protocol promises no order).
struct RequestWriter: Sendable {
  /// For each node, the bytes of a request between the sender's name and the body's members.
  private let middles: [[UInt8]]
  /// The envelope's `id` of the next line: Maelstrom counts the messages of the whole test.
  private(set) var nextID = 0

  init(to nodes: NodeNames) {
    middles = nodes.all.map { Array("\",\"dest\":\"\($0)\",\"body\":{".utf8) }
  }

  /// Begins a line, up to where the body's own members go.
  mutating func beginLine(_ sender: RequestSender, to buffer: inout ByteBuffer) {
    appendID(to: &buffer)
    buffer.append("\"src\":\"c")
    buffer.append(decimal: sender.name)
    let middle = middles[sender.node]
    buffer.append(middle.bytes)
  }

  /// Gives the following lines at least this `id`.
  mutating func skipIDs(below id: Int) {
    nextID = max(nextID, id)
  }

  /// Begins a line with its `id`; the caller appends the other members.
  mutating func appendID(to buffer: inout ByteBuffer) {
    buffer.append("{\"id\":")
    buffer.append(decimal: nextID)
    nextID += 1
    buffer.append(",")
  }

  /// Appends a node's message as its receiver gets it, with the network's `id` first.
  ///
  /// - Parameter hasStandardEnvelope: whether it has a body and no `id` from its sender, which would be dropped.
  mutating func append(_ message: RawSpan, hasStandardEnvelope: Bool, to buffer: inout ByteBuffer) {
    appendID(to: &buffer)
    guard !hasStandardEnvelope else { return buffer.append(Self.members(of: message)) }
    for name in ["src", "dest", "body"] as [StaticString] {
      var value = ObjectMember.value(name, of: message) ?? []
      if value.isEmpty || value[0] != UInt8(ascii: "{"), "\(name)" == "body" {
        value = Array("{}".utf8)
      }
      buffer.append("\"")
      buffer.append(name)
      buffer.append("\":")
      buffer.append(value.bytes)
      buffer.append("\(name)" == "body" ? "}" : ",")
    }
  }

  /// The bytes after an object's opening brace.
  @_lifetime(copy message)
  private static func members(of message: RawSpan) -> RawSpan {
    var position = 0
    while message.byte(at: position) != UInt8(ascii: "{") { position += 1 }
    return message.extracting(droppingFirst: position + 1)
  }

  /// Ends a line with the body's `type` and `msg_id`.
  func endLine(type: StaticString, _ sender: RequestSender, to buffer: inout ByteBuffer) {
    let hasMembers = buffer.bytes.byte(at: buffer.count - 1) != UInt8(ascii: "{")
    buffer.append(hasMembers ? ",\"type\":\"" : "\"type\":\"")
    buffer.append(type)
    buffer.append("\",\"msg_id\":")
    buffer.append(decimal: sender.messageID)
    buffer.append("}}\n")
  }
}

/// The sender of a request, its node, and its `msg_id`.
struct RequestSender: Equatable, Sendable {
  /// The number in the client's name: 7 for `c7`.
  let name: Int
  /// The number of the node.
  var node = 0
  let messageID: Int
}
