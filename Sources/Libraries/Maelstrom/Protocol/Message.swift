import FastJSON
import FastJSONCoding
import MKPlatform

/// A message that the node has received.
///
/// Its body is a validated, unmodified copy of the received bytes. Members can be looked up, decoded, or
/// forwarded verbatim.
///
///     let delta = try message.value("delta", as: Int.self)   // error 12 unless an integer
///     let add = try message.decode(Add.self)                 // a Codable type
///     return .reply("echo_ok", ["echo": message["echo"]])    // byte for byte
///
/// If a name occurs more than once in the body, the last occurrence wins.
public struct Message: Sendable {
  /// The name of the sender.
  public let source: String
  /// The body's `type` member; empty if there is none.
  public let type: String
  /// The body, a JSON object, exactly as it was received.
  public let body: [UInt8]
  /// The positions of the body's members, if the parser recorded them.
  let members: BodyMembers?
  /// The position of `msg_id` in `body`; nil if no reply is expected.
  let messageID: JSONSlice?
  /// The time at which the message was read.
  let time: Instant

  /// The same message after the node has replied to it, so that further replies are not sent.
  var answered: Message {
    Message(source: source, type: type, body: body, members: members, messageID: nil, time: time)
  }

  /// The value of a member of the body, exactly as it was received, or JSON null if it is missing.
  ///
  /// - Complexity: O(n) in the bytes of the body.
  public subscript(name: String) -> RawJSON {
    slice(of: name).map { RawJSON(checked: body.bytes.extracting($0).copy) } ?? .null
  }

  /// Decodes the value of a member of the body.
  ///
  /// - Throws: `RPCError` with code 12 if the member is missing or has another type.
  /// - Complexity: O(n) in the bytes of the body.
  public func value<Value: Decodable>(
    _ name: String, as type: Value.Type = Value.self
  ) throws(RPCError) -> Value {
    guard let slice = slice(of: name) else {
      throw RPCError(.malformedRequest, "\"\(name)\" is missing")
    }
    return try Self.decoding("\"\(name)\"") {
      try FastJSONDecoder().decode(type, from: slice, of: body.bytes)
    }
  }

  /// Decodes the value of a member of the body, or returns `nil` if the member is missing or null.
  ///
  /// - Throws: `RPCError` with code 12 if the member has another type.
  /// - Complexity: O(n) in the bytes of the body.
  public func valueIfPresent<Value: Decodable>(
    _ name: String, as type: Value.Type = Value.self
  ) throws(RPCError) -> Value? {
    guard let slice = slice(of: name) else { return nil }
    return try Self.decoding("\"\(name)\"") {
      try FastJSONDecoder().decode(Value?.self, from: slice, of: body.bytes)
    }
  }

  /// Decodes the whole body as a value of the given type.
  ///
  /// - Throws: `RPCError` with code 12 if the body does not match the type.
  /// - Complexity: O(n) in the bytes of the body.
  public func decode<Value: Decodable>(
    _ type: Value.Type = Value.self, by decoder: FastJSONDecoder = FastJSONDecoder()
  ) throws(RPCError) -> Value {
    try Self.decoding("the request") { try decoder.decode(type, from: body) }
  }

  /// Returns the position of a member's value in the body, or `nil` if the member is missing.
  private func slice(of name: String) -> JSONSlice? {
    if let members {
      // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
      let slice = unsafe members.slice(of: name.utf8Span.span.bytes, in: body.bytes)
      // These three members are not recorded, so they need a scan.
      guard slice == nil, name == "type" || name == "msg_id" || name == "in_reply_to" else {
        return slice
      }
    }
    var found: JSONSlice?
    var scanner = JSONScanner(body.bytes)
    do {
      try scanner.beginObject()
      while let member = try scanner.nextName() {
        let slice = try scanner.value()
        if scanner.bytes.is(member, name) { found = slice }
      }
    } catch {
      preconditionFailure("a validated body is invalid: \(error)")
    }
    return found
  }

  /// Runs a decoding closure and converts its error to a descriptive `RPCError`.
  private static func decoding<Value>(
    _ what: @autoclosure () -> String, _ body: () throws -> Value
  ) throws(RPCError) -> Value {
    do {
      return try body()
    } catch let error as RPCError {
      throw error
    } catch {
      throw RPCError(.malformedRequest, "\(what()): \(Self.describe(error))")
    }
  }

  private static func describe(_ error: any Error) -> String {
    guard let context = (error as? DecodingError)?.context else { return "\(error)" }
    let path: String = context.codingPath.map(\.stringValue).joined(separator: ".")
    return path.isEmpty ? context.debugDescription : "\(path): \(context.debugDescription)"
  }
}

extension Message: CustomStringConvertible {
  /// The sender's name followed by the message's body.
  public var description: String { "\(source): \(String(decoding: body, as: UTF8.self))" }
}

extension RawSpan {
  /// Returns whether the JSON string located in these bytes equals `text`.
  fileprivate func `is`(_ string: JSONString, _ text: String) -> Bool {
    guard !string.hasEscapes else { return JSONScanner(self).text(of: string) == text }
    // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
    return unsafe extracting(string.slice).isEqual(to: text.utf8Span.span.bytes)
  }
}
