/// A client of `lin-tso`, Maelstrom's timestamp oracle.
public struct TimestampOracle: Sendable {
  private let node: Node
  private let timeout: Duration

  /// Creates a client that calls the oracle from `node` and waits up to `timeout` for each reply.
  public init(of node: Node, timeout: Duration = .seconds(1)) {
    self.node = node
    self.timeout = timeout
  }

  /// Returns a timestamp that is greater than every timestamp issued before this call.
  ///
  /// Retries may skip timestamps, which is harmless.
  ///
  /// - Throws: `RPCError` with code 0 if no reply arrives in time; `CancellationError` if the task is
  ///   cancelled.
  nonisolated(nonsending) public func next(retry: Retry = .never) async throws -> Int {
    let reply = try await node.call("ts", to: "lin-tso", timeout: timeout, retry: retry)
    return try reply.value("ts")
  }
}
