import FastJSON
import MKPlatform

/// Maelstrom's services, which nodes of any language may call: the key-value stores `lin-kv`, `seq-kv`
/// and `lww-kv`, and the timestamp oracle `lin-tso` (`doc/services.md`).
///
/// Each service handles requests one at a time, so `lin-kv` and `lin-tso` are linearizable. Requests and
/// replies are one line each, and a missing member is treated as null. As in Maelstrom, an unrecognized
/// request gets no reply, so its sender times out.
package struct Services: Sendable {
  /// The names of the services on the wire.
  package enum Name: String, CaseIterable, Sendable {
    case linearizable = "lin-kv"
    case sequential = "seq-kv"
    case lastWriteWins = "lww-kv"
    case timestamps = "lin-tso"

    package init?(_ name: RawSpan) {
      self.init(rawValue: String(decoding: name.copy, as: UTF8.self))
    }
  }

  private var linearizable: [ServiceValue: ServiceValue] = [:]
  private var sequential: SequentialStore
  private var lastWriteWins: LastWriteWinsStore
  private var nextTimestamp = 0

  /// Creates the services with empty stores.
  ///
  /// All random choices derive from `seed`, so a run is reproducible.
  package init(staleness: SequentialStore.Staleness = .maelstrom, seed: UInt64 = 0) {
    sequential = SequentialStore(staleness, seed: seed)
    lastWriteWins = LastWriteWinsStore(seed: ~seed)
  }

  /// Handles the body of a message to a service.
  ///
  /// `body` is the JSON object in the message's `body` member. `sender` identifies the client, whose last
  /// observed state `seq-kv` tracks.
  ///
  /// - Returns: the body of the reply, or `nil` if the request gets no reply.
  package mutating func answer(_ body: [UInt8], to service: Name, from sender: String) -> [UInt8]? {
    guard let request = ServiceMessage(body) else { return nil }
    var emitter = JSONEmitter()
    emitter.beginObject()
    if service == .timestamps {
      guard request.type == "ts" else { return nil }
      emitter.name("type")
      emitter.string("ts_ok")
      emitter.name("ts")
      emitter.integer(nextTimestamp)
      nextTimestamp += 1
    } else {
      guard let operation = request.operation else { return nil }
      let reply: KeyValueReply = answer(operation, by: service, from: sender)
      Self.emit(reply, by: service, into: &emitter)
    }
    emitter.name("in_reply_to")
    emitter.raw(request.messageID.bytes)
    emitter.endObject()
    return emitter.bytes.copy
  }

  private mutating func answer(
    _ request: KeyValueRequest, by service: Name, from sender: String
  ) -> KeyValueReply {
    switch service {
    case .linearizable: request.apply(to: &linearizable[request.key])
    case .sequential: sequential.answer(request, from: sender)
    case .lastWriteWins: lastWriteWins.answer(request)
    case .timestamps: preconditionFailure("the oracle has no keys")
    }
  }

  // Static, because an instance method would hold a copy of the stores while its argument is computed,
  // and the write in that argument would then copy every key.
  private static func emit(
    _ reply: KeyValueReply, by service: Name, into emitter: inout JSONEmitter
  ) {
    emitter.name("type")
    switch reply {
    case .readOK(let value):
      emitter.string("read_ok")
      emitter.name("value")
      emitter.raw(value.text.bytes)
    case .writeOK: emitter.string("write_ok")
    case .compareAndSetOK: emitter.string("cas_ok")
    case .keyDoesNotExist: emitError(.keyDoesNotExist, "key does not exist", into: &emitter)
    case .preconditionFailed(let current, let expected):
      // `lww-kv` formats the expected value with `str`; the other services use `pr-str`.
      let expected = service == .lastWriteWins ? expected.plainText : expected.clojureText
      emitError(
        .preconditionFailed, "current value \(current.clojureText) is not \(expected)",
        into: &emitter)
    }
  }

  private static func emitError(
    _ code: StandardErrorCode, _ text: String, into emitter: inout JSONEmitter
  ) {
    emitter.string("error")
    emitter.name("code")
    emitter.integer(code.rawValue)
    emitter.name("text")
    emitter.string(text)
  }
}

/// The parsed body of a message to a service.
private struct ServiceMessage {
  private static let null = Array("null".utf8)

  var type = ""
  var messageID = null
  private var key = ServiceValue.null
  private var value = ServiceValue.null
  private var from = ServiceValue.null
  private var to = ServiceValue.null
  private var create = false

  /// Returns `nil` if the body is not a valid JSON object.
  init?(_ body: [UInt8]) {
    var scanner = JSONScanner(body.bytes)
    do {
      try scanner.beginObject()
      while let name = try scanner.nextName() {
        let name = scanner.text(of: name)
        let slice = try scanner.value()
        let text = Array(body[slice.start..<slice.end])
        switch name {
        case "type": type = Self.string(text) ?? ""
        case "msg_id": messageID = text
        case "key": key = ServiceValue(text) ?? .null
        case "value": value = ServiceValue(text) ?? .null
        case "from": from = ServiceValue(text) ?? .null
        case "to": to = ServiceValue(text) ?? .null
        // Clojure treats everything except false and null as true.
        case "create_if_not_exists": create = text != Array("false".utf8) && text != Self.null
        default: break
        }
      }
      try scanner.end()
    } catch {
      return nil
    }
  }

  /// The key-value operation; `nil` if `type` does not name one.
  var operation: KeyValueRequest? {
    switch type {
    case "read": .read(key)
    case "write": .write(key, value)
    case "cas": .compareAndSet(key, from: from, to: to, create: create)
    default: nil
    }
  }

  private static func string(_ text: [UInt8]) -> String? {
    var scanner = JSONScanner(text.bytes)
    return (try? scanner.string()).map { scanner.text(of: $0) }
  }
}
