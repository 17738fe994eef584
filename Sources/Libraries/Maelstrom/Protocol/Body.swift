import FastJSON
import FastJSONCoding
import MKPlatform

/// The body of a message: its type and its other members.
///
///     Body("broadcast", ["message": 17, "seen": ["n0", "n2"]])
///     Body("read_ok", of: ReadResult(value: 3))
///
/// A member can be any encodable value: a number, string, array or dictionary, one of the program's `Codable`
/// types, or `RawJSON`, which is written verbatim except for its line breaks, because a message is one line. The
/// node adds `type`, `msg_id` and `in_reply_to` itself, so they must not be among the members.
public struct Body: Sendable {
  /// The members other than `type`.
  enum Members: Sendable {
    case pairs(KeyValuePairs<String, any Encodable & Sendable>)
    case value(any Encodable & Sendable)
  }

  /// The message type, which is written as the body's `type` member.
  public let type: String
  let members: Members

  /// Creates a body with a type and these members, in this order.
  public init(_ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:]) {
    self.type = type
    self.members = .pairs(members)
  }

  /// Creates a body with a type and the members of `value`, which must encode as a JSON object.
  public init(_ type: String, of value: some Encodable & Sendable) {
    self.type = type
    members = .value(value)
  }
}

/// The result of a message handler: a reply, or none.
public struct Reply: Sendable {
  /// The body to send; `nil` if there is no reply.
  let body: Body?

  /// Creates a reply with this body.
  public init(_ body: Body) { self.body = body }
  private init() { body = nil }

  /// Returns a reply with a type and these members.
  public static func reply(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:]
  ) -> Reply {
    Reply(Body(type, members))
  }

  /// Returns a reply with a type and the members of `value`, which must encode as a JSON object.
  public static func reply(_ type: String, of value: some Encodable & Sendable) -> Reply {
    Reply(Body(type, of: value))
  }

  /// The result of a handler that does not reply, or that replies later with `Node.reply`.
  public static let nothing = Reply()
}

extension JSONEmitter {
  /// Emits a body without its closing brace, so that more members may follow.
  ///
  /// - Throws: `EncodingError`, in which case part of the body has already been emitted.
  mutating func beginBody(_ body: Body) throws {
    literal("{\"type\":")
    quoted(body.type)
    switch body.members {
    case .pairs(let pairs):
      for (name, value) in pairs {
        literal(UInt8(ascii: ","))
        quoted(name)
        literal(UInt8(ascii: ":"))
        try member(value)
      }
    case .value(let value):
      let start = count
      literal(UInt8(ascii: ","))
      let object = try FastJSONEncoder().encode(value)
      guard object.first == UInt8(ascii: "{") else {
        throw EncodingError.invalidValue(
          value,
          EncodingError.Context(
            codingPath: [], debugDescription: "a message body must be an object"))
      }
      // An object without a name, such as `{ }`, has no members, so no comma belongs before them.
      guard object.contains(UInt8(ascii: "\"")) else { return truncate(to: start) }
      literal(object.bytes.extracting(1..<object.count - 1))
    }
  }

  /// Emits the value of a member.
  ///
  /// The common types take a fast path that compares metatypes, which is much cheaper than a dynamic cast.
  private mutating func member<Value: Encodable>(_ value: Value) throws {
    if let value = value.exactly(as: RawJSON.self) {
      literal(value.bytes.bytes)
    } else if let value = value.exactly(as: Int.self) {
      digits(Int64(value))
    } else if let value = value.exactly(as: String.self) {
      quoted(value)
    } else if let value = value.exactly(as: RawJSONArray.self) {
      literal(value.openText.bytes)
      literal(UInt8(ascii: "]"))
    } else if let rows = value.exactly(as: [[RawJSON]].self) {
      array(rows) { emitter, row in
        emitter.array(row) { $0.literal($1.bytes.bytes) }
      }
    } else {
      let text = try FastJSONEncoder().encode(value)
      literal(text.bytes)
    }
  }

  private mutating func array<Element>(
    _ elements: [Element], _ element: (inout JSONEmitter, Element) -> Void
  ) {
    literal(UInt8(ascii: "["))
    for index in elements.indices {
      if index > 0 { literal(UInt8(ascii: ",")) }
      element(&self, elements[index])
    }
    literal(UInt8(ascii: "]"))
  }
}

extension Encodable {
  /// Returns the value if it has exactly this type, and `nil` otherwise.
  fileprivate func exactly<Other>(as type: Other.Type) -> Other? {
    guard Self.self == Other.self else { return nil }
    // SAFETY: the guard has established that the two types are identical.
    return unsafe unsafeBitCast(self, to: Other.self)
  }
}
