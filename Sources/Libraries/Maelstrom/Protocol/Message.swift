import FastJSON
import FastJSONCoding
import Platform

/// A message that the node has received.
///
/// Its body is a copy of the bytes that came, checked and otherwise untouched: members are looked up in
/// it, decoded, or passed on as they are.
///
///     let delta = try message.value("delta", as: Int.self)   // error 12 if it is no integer
///     let add = try message.decode(Add.self)                 // a Codable type
///     return .reply("echo_ok", ["echo": message["echo"]])    // byte for byte
///
/// Of a name that occurs twice in the body the last counts.
public struct Message: Sendable {
  /// The name of the sender.
  public let source: String
  /// The `type` of its body; empty if there is none.
  public let type: String
  /// The body, an object, byte for byte as it came.
  public let body: [UInt8]
  /// The positions of the body's members, if the decoder has noted them.
  let members: BodyMembers?
  /// The position of `msg_id` in `body`; nil if no reply is expected.
  let messageID: JSONSlice?
  /// When it was read.
  let time: Instant

  /// The value of a member, byte for byte as it came; null if it is missing.
  ///
  /// - Complexity: O(n) in the bytes of the body.
  public subscript(name: String) -> RawJSON {
    slice(of: name).map { RawJSON(checked: body.bytes.extracting($0).copy) } ?? .null
  }

  /// The value of a member, decoded as a type.
  ///
  /// - Throws: `RPCError` with code 12 if it is missing or has another type.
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

  /// The value of a member, decoded as a type; nil if it is missing or null.
  ///
  /// - Throws: `RPCError` with code 12 if it has another type.
  /// - Complexity: O(n) in the bytes of the body.
  public func valueIfPresent<Value: Decodable>(
    _ name: String, as type: Value.Type = Value.self
  ) throws(RPCError) -> Value? {
    guard let slice = slice(of: name) else { return nil }
    return try Self.decoding("\"\(name)\"") {
      try FastJSONDecoder().decode(Value?.self, from: slice, of: body.bytes)
    }
  }

  /// The body, decoded as a type.
  ///
  /// - Throws: `RPCError` with code 12 if it has another form.
  /// - Complexity: O(n) in the bytes of the body.
  public func decode<Value: Decodable>(
    _ type: Value.Type = Value.self, by decoder: FastJSONDecoder = FastJSONDecoder()
  ) throws(RPCError) -> Value {
    try Self.decoding("the request") { try decoder.decode(type, from: body) }
  }

  /// Where the value of a member stands in the body; nil if there is none.
  private func slice(of name: String) -> JSONSlice? {
    if let members {
      // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
      let slice = unsafe members.slice(of: name.utf8Span.span.bytes, in: body.bytes)
      // Those that every message has are not noted.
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
      preconditionFailure("the body was checked when it was read: \(error)")
    }
    return found
  }

  /// Decodes, and says in words what is wrong.
  private static func decoding<Value>(
    _ what: @autoclosure () -> String, _ body: () throws -> Value
  ) throws(RPCError) -> Value {
    do {
      return try body()
    } catch let error as RPCError {
      throw error
    } catch {
      throw RPCError(.malformedRequest, "\(what()): \(Self.words(error))")
    }
  }

  private static func words(_ error: any Error) -> String {
    guard let error = error as? DecodingError else { return "\(error)" }
    let context =
      switch error {
      case .typeMismatch(_, let context), .valueNotFound(_, let context),
        .keyNotFound(_, let context), .dataCorrupted(let context):
        context
      @unknown default: DecodingError.Context(codingPath: [], debugDescription: "\(error)")
      }
    let path = context.codingPath.map(\.stringValue).joined(separator: ".")
    return path.isEmpty ? context.debugDescription : "\(path): \(context.debugDescription)"
  }
}

extension Message: CustomStringConvertible {
  /// Its sender and its body.
  public var description: String { "\(source): \(String(decoding: body, as: UTF8.self))" }
}

extension RawSpan {
  /// Whether a string of this text says `text`.
  fileprivate func `is`(_ string: JSONString, _ text: String) -> Bool {
    guard !string.hasEscapes else { return JSONScanner(self).text(of: string) == text }
    // SAFETY: `bytes` is unsafe for types with padding; UInt8 has none.
    return unsafe extracting(string.slice).isEqual(to: text.utf8Span.span.bytes)
  }
}
