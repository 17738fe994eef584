import Foundation

/// Parses with JSONDecoder and emits with JSONEncoder, by way of typed messages.
struct CodableCoder: BaselineCoder {
  private let decoder: JSONDecoder = JSONDecoder()
  private let encoder: JSONEncoder = JSONEncoder()

  static func value(_ integer: Int) -> JSONValue { .integer(integer) }

  @inline(never)
  func parse(_ line: Data) throws -> BaselineRequest<JSONValue> {
    let message: Message<RequestBody> = try decoder.decode(Message<RequestBody>.self, from: line)
    let body: RequestBody = message.body
    return BaselineRequest(
      source: message.src, destination: message.dest, type: body.type, messageID: body.msg_id,
      key: body.key ?? "", payload: body.msg ?? .null, offsets: body.offsets ?? [:],
      keys: body.keys ?? [])
  }

  @inline(never)
  func emit(
    _ reply: BaselineReply<JSONValue>, to request: BaselineRequest<JSONValue>
  ) throws -> Data {
    let body: ReplyBody = ReplyBody(
      type: request.type + "_ok", in_reply_to: request.messageID, offset: reply.offset,
      msgs: reply.records, offsets: reply.offsets)
    return try encoder.encode(Message(src: request.destination, dest: request.source, body: body))
  }

  private struct Message<Body: Codable>: Codable {
    let src: String
    let dest: String
    let body: Body
  }

  private struct RequestBody: Codable {
    let type: String
    let msg_id: Int
    let key: String?
    let msg: JSONValue?
    let offsets: [String: Int]?
    let keys: [String]?
  }

  private struct ReplyBody: Codable {
    let type: String
    let in_reply_to: Int
    let offset: Int?
    let msgs: [String: [[JSONValue]]]?
    let offsets: [String: Int]?
  }
}

/// Any JSON value, as Codable needs it.
enum JSONValue: Codable {
  case null
  case boolean(Bool)
  case integer(Int)
  case double(Double)
  case string(String)
  case array([JSONValue])
  case object([String: JSONValue])

  init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    if container.decodeNil() {
      self = .null
    } else if let value = try? container.decode(Int.self) {
      self = .integer(value)
    } else if let value = try? container.decode(String.self) {
      self = .string(value)
    } else if let value = try? container.decode(Bool.self) {
      self = .boolean(value)
    } else if let value = try? container.decode(Double.self) {
      self = .double(value)
    } else if let value = try? container.decode([JSONValue].self) {
      self = .array(value)
    } else {
      self = .object(try container.decode([String: JSONValue].self))
    }
  }

  func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    switch self {
    case .null: try container.encodeNil()
    case .boolean(let value): try container.encode(value)
    case .integer(let value): try container.encode(value)
    case .double(let value): try container.encode(value)
    case .string(let value): try container.encode(value)
    case .array(let value): try container.encode(value)
    case .object(let value): try container.encode(value)
    }
  }
}
