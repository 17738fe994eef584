import FastJSON
import MKPlatform

// Maelstrom accepts only lines with `src`, `dest` and `body`, and no other members.

extension Node {
  /// Writes a message to a node or a service, buffering it until `canSend` is set.
  ///
  /// - Throws: `EncodingError`, in which case nothing is written.
  func write(_ body: Body, to destination: String, messageID: Int?) throws {
    if canSend {
      try output.lines.line(body, from: linePrefix, to: destination, messageID: messageID)
    } else {
      var emitter: JSONEmitter = JSONEmitter(capacity: 64)
      try emitter.line(body, from: [], to: destination, messageID: messageID)
      bufferedLines.append(emitter.bytes.copy)
    }
  }

  /// Releases the buffered messages, and starts the timeouts of the calls among them.
  func releaseBufferedMessages() {
    guard !canSend else { return }
    canSend = true
    for line in bufferedLines {
      output.lines.literal(linePrefix.bytes)
      output.lines.literal(line.bytes)
    }
    bufferedLines = []
    for call in calls.attempts { startTimeout(of: call) }
  }

  /// Sends a reply with the given body to a message whose handler returned `.nothing`.
  ///
  /// Nothing is sent if the message has no `msg_id`, or if its client has timed out
  /// (`NodeOptions.clientTimeout`).
  public func reply(_ body: Body, to message: Message) {
    guard isAwaited(message) else { return }
    do {
      try output.addReply(body, from: linePrefix, to: message)
    } catch {
      reply(RPCError(.crash, "the reply cannot be encoded: \(error)"), to: message)
    }
  }

  /// Sends an error reply to a message whose handler returned `.nothing`.
  ///
  /// Nothing is sent if the message has no `msg_id`, or if its client has timed out
  /// (`NodeOptions.clientTimeout`).
  public func reply(_ error: RPCError, to message: Message) {
    let code = error.code.rawValue
    reply(
      Body("error", error.text.isEmpty ? ["code": code] : ["code": code, "text": error.text]),
      to: message)
  }

  /// Returns whether the sender of a message still expects a reply.
  private func isAwaited(_ message: Message) -> Bool {
    guard message.messageID != nil else { return false }
    // A reply within the same batch cannot be late, so skip reading the clock.
    guard now > message.time else { return true }
    let timeout = options.clientTimeout.nanoseconds
    guard clock().since(message.time) > timeout, !names.contains(message.source) else {
      return true
    }
    writeLog("dropped a reply to \(message.source), which has timed out")
    return false
  }
}

extension NodeOutput {
  /// Emits and counts a reply; does neither if it throws.
  fileprivate mutating func addReply(
    _ body: Body, from linePrefix: [UInt8], to message: Message
  ) throws {
    try lines.line(body, from: linePrefix, to: message)
    replyCount += 1
  }
}

extension JSONEmitter {
  /// Emits a message with an optional `msg_id`; emits nothing if it throws.
  fileprivate mutating func line(
    _ body: Body, from linePrefix: [UInt8], to destination: String, messageID: Int?
  ) throws {
    try line(body, from: linePrefix, to: destination) { emitter in
      guard let messageID else { return }
      emitter.literal(",\"msg_id\":")
      emitter.digits(Int64(messageID))
    }
  }

  /// Emits a reply; emits nothing if it throws.
  fileprivate mutating func line(
    _ body: Body, from linePrefix: [UInt8], to message: Message
  ) throws {
    try line(body, from: linePrefix, to: message.source) { emitter in
      guard let messageID = message.messageID else { return }
      emitter.literal(",\"in_reply_to\":")
      emitter.literal(message.body.bytes.extracting(messageID))
    }
  }

  @inline(__always)
  private mutating func line(
    _ body: Body, from linePrefix: [UInt8], to destination: String,
    _ addNumber: (inout JSONEmitter) -> Void
  ) throws {
    let start = count
    do {
      literal(linePrefix.bytes)
      quoted(destination)
      literal(",\"body\":")
      try beginBody(body)
      addNumber(&self)
      literal("}}")
      endLine(startedAt: start)
    } catch {
      truncate(to: start)
      throw error
    }
  }
}
