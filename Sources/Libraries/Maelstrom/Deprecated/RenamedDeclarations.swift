extension Node {
  /// Writes a line to standard error, which Maelstrom saves as the node's log.
  @available(*, deprecated, renamed: "writeLog(_:)")
  public func note(_ line: String) { writeLog(line) }
}

extension NodeOptions {
  /// How long clients wait for a reply; later replies are dropped.
  @available(*, deprecated, renamed: "clientTimeout")
  public var replyPatience: Duration {
    get { clientTimeout }
    set { clientTimeout = newValue }
  }

  /// Whether the node sends messages immediately after `init`, instead of buffering them.
  @available(*, deprecated, renamed: "sendsImmediately")
  public var speaksAtOnce: Bool {
    get { sendsImmediately }
    set { sendsImmediately = newValue }
  }
}

extension Network {
  /// The lines that nodes have written to standard error, oldest first, each prefixed with the node's name.
  @available(*, deprecated, renamed: "logLines")
  public var notes: [String] { logLines }

  /// Blocks the link between two nodes in both directions.
  @available(*, deprecated, renamed: "blockLink(between:and:)")
  public func cut(between left: String, and right: String) { blockLink(between: left, and: right) }

  /// Blocks the link from `sender` to `receiver`.
  @available(*, deprecated, renamed: "blockLink(from:to:)")
  public func cut(from sender: String, to receiver: String) {
    blockLink(from: sender, to: receiver)
  }
}

extension NetworkClient {
  /// Removes and returns the reply to a request, or returns `nil` if none has arrived.
  @available(*, deprecated, renamed: "takeReply(to:)")
  public func takeAnswer(to number: Int) throws -> Message? { try takeReply(to: number) }
}
