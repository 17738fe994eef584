import Foundation

/// Parses and emits with JSONSerialization, by way of untyped dictionaries.
struct SerializationCoder: BaselineCoder {
  static func value(_ integer: Int) -> Any { integer }

  @inline(never)
  func parse(_ line: Data) throws -> BaselineRequest<Any> {
    guard let message = try JSONSerialization.jsonObject(with: line) as? [String: Any],
      let body = message["body"] as? [String: Any], let source = message["src"] as? String,
      let destination = message["dest"] as? String, let type = body["type"] as? String,
      let messageID = body["msg_id"] as? Int
    else { throw CocoaError(.coderReadCorrupt) }
    return BaselineRequest(
      source: source, destination: destination, type: type, messageID: messageID,
      key: body["key"] as? String ?? "", payload: body["msg"] ?? NSNull(),
      offsets: body["offsets"] as? [String: Int] ?? [:], keys: body["keys"] as? [String] ?? [])
  }

  @inline(never)
  func emit(_ reply: BaselineReply<Any>, to request: BaselineRequest<Any>) throws -> Data {
    var body: [String: Any] = ["type": request.type + "_ok", "in_reply_to": request.messageID]
    if let offset = reply.offset { body["offset"] = offset }
    if let records = reply.records { body["msgs"] = records }
    if let offsets = reply.offsets { body["offsets"] = offsets }
    let message: [String: Any] = ["src": request.destination, "dest": request.source, "body": body]
    return try JSONSerialization.data(withJSONObject: message)
  }
}
