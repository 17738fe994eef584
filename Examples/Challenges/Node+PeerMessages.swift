import Maelstrom

extension Node {
  /// Sets the handler for a type of message that only nodes send, and that has no reply.
  ///
  /// Any other sender receives error 10.
  func onPeerMessage<Payload: Decodable>(
    _ type: String, as _: Payload.Type = Payload.self,
    _ handler: @escaping (_ payload: Payload, _ sender: String) throws -> Void
  ) {
    on(type) { message in
      guard message.source != self.name, self.names.contains(message.source) else {
        throw RPCError(.notSupported, "only nodes may send \"\(type)\"")
      }
      try handler(try message.decode(Payload.self), message.source)
      return .nothing
    }
  }
}
