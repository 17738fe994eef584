import Maelstrom

extension Node {
  /// Sets the handler for a type of message that only nodes send, and that has no reply.
  ///
  /// Any other sender is answered error 10.
  func onNews<News: Decodable>(
    _ type: String, as _: News.Type = News.self,
    _ act: @escaping (_ news: News, _ sender: String) throws -> Void
  ) {
    on(type) { message in
      guard message.source != self.name, self.names.contains(message.source) else {
        throw RPCError(.notSupported, "only nodes say \"\(type)\"")
      }
      try act(try message.decode(News.self), message.source)
      return .nothing
    }
  }
}
