import FastJSON
import Platform

// Maelstrom accepts only lines with `src`, `dest` and `body`, and no other members.

extension Node {
  /// Writes a message to a node or a service; holds it back until `maySpeak`.
  ///
  /// - Throws: `EncodingError`; then nothing has been written.
  func write(_ body: Body, to destination: String, messageID: Int?) throws {
    if maySpeak {
      try output.lines.line(body, from: opening, to: destination, messageID: messageID)
    } else {
      try held.line(body, from: opening, to: destination, messageID: messageID)
    }
  }

  /// Releases the messages that were held back.
  func beginToSpeak() {
    guard !maySpeak else { return }
    maySpeak = true
    output.lines.literal(held.bytes)
    held.removeAll(keepingCapacity: 0)
  }

  /// Answers a message, unless no answer is expected.
  func answer(_ body: Body, to message: Message) {
    guard isAwaited(message) else { return }
    do {
      try output.lines.line(body, from: opening, to: message)
    } catch {
      answer(RPCError(.crash, "the reply cannot be encoded: \(error)"), to: message)
    }
  }

  /// Answers a message with an error, unless no answer is expected.
  func answer(_ error: RPCError, to message: Message) {
    let code = error.code.rawValue
    answer(
      Body("error", error.text.isEmpty ? ["code": code] : ["code": code, "text": error.text]),
      to: message)
  }

  /// Whether an answer to a message is still expected.
  private func isAwaited(_ message: Message) -> Bool {
    guard message.messageID != nil else { return false }
    // The clock is asked only if there was time to be late.
    guard now > message.time else { return true }
    let patience = options.replyPatience.nanoseconds
    guard clock().since(message.time) > patience, !names.contains(message.source) else {
      return true
    }
    note("dropped a reply to \(message.source), which has given up waiting")
    return false
  }
}

extension JSONEmitter {
  /// Emits a message with an optional `msg_id`; emits nothing if it throws.
  fileprivate mutating func line(
    _ body: Body, from opening: [UInt8], to destination: String, messageID: Int?
  ) throws {
    try line(body, from: opening, to: destination) { emitter in
      guard let messageID else { return }
      emitter.literal(",\"msg_id\":")
      emitter.digits(Int64(messageID))
    }
  }

  /// Emits a reply; emits nothing if it throws.
  fileprivate mutating func line(
    _ body: Body, from opening: [UInt8], to message: Message
  ) throws {
    try line(body, from: opening, to: message.source) { emitter in
      guard let messageID = message.messageID else { return }
      emitter.literal(",\"in_reply_to\":")
      emitter.literal(message.body.bytes.extracting(messageID))
    }
  }

  @inline(__always)
  private mutating func line(
    _ body: Body, from opening: [UInt8], to destination: String,
    _ addNumber: (inout JSONEmitter) -> Void
  ) throws {
    let start = count
    do {
      literal(opening.bytes)
      quoted(destination)
      literal(",\"body\":")
      try beginBody(body)
      addNumber(&self)
      literal("}}\n")
    } catch {
      truncate(to: start)
      throw error
    }
  }
}
