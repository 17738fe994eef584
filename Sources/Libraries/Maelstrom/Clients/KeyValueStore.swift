import FastJSONCoding

/// A client of one of Maelstrom's key-value services.
///
///     let store = KeyValueStore(.linearizable, of: node)
///     let total = try await store.update("total", from: 0) { $0 + delta }
///
/// Keys and values are anything that can be encoded. `docs/services.md` has the messages and what each service
/// promises.
///
/// All methods throw the service's `RPCError`. If it does not answer in time, they throw one with code 0; the
/// operation may have happened all the same. They also throw `CancellationError`.
public struct KeyValueStore: Sendable {
  /// The services, by what they promise.
  public enum Kind: String, Sendable, CaseIterable {
    /// `lin-kv`: all nodes see a write as soon as it has been answered.
    case linearizable = "lin-kv"
    /// `seq-kv`: reads may be old, but never older than what the node has seen.
    case sequential = "seq-kv"
    /// `lww-kv`: the last writer wins, and reads may miss writes, even the node's own.
    case lastWriteWins = "lww-kv"
  }

  /// Which service it is.
  public let kind: Kind
  private let node: Node
  private let timeout: Duration

  /// A client of a service for a node.
  ///
  /// - Parameter timeout: how long to wait for an answer.
  public init(_ kind: Kind, of node: Node, timeout: Duration = .seconds(1)) {
    self.kind = kind
    self.node = node
    self.timeout = timeout
  }

  // MARK: Reading

  /// The value of a key.
  ///
  /// - Throws: code 20 if there is no such key; code 12 if its value has another type.
  nonisolated(nonsending) public func read<Value: Decodable>(
    _ key: some Encodable & Sendable, as type: Value.Type = Value.self, retry: Retry = .never
  ) async throws -> Value {
    try await ask("read", ["key": key], retry).value("value", as: type)
  }

  /// The value of a key; nil if there is no such key.
  nonisolated(nonsending) public func readIfPresent<Value: Decodable>(
    _ key: some Encodable & Sendable, as type: Value.Type = Value.self, retry: Retry = .never
  ) async throws -> Value? {
    do {
      return try await read(key, as: type, retry: retry)
    } catch let error as RPCError where error.code == .keyDoesNotExist {
      return nil
    }
  }

  /// The newest value of a key: no older than this call; nil if there is no such key.
  ///
  /// `lin-kv` always reads the newest value. On `seq-kv` the method first writes a new value to a key of the
  /// node's own, `sync-` and its name. That changes every state that the service may show, so it is done on the
  /// newest one, and the next read cannot be older.
  ///
  /// - Precondition: the service is not `lww-kv`, which cannot promise this.
  nonisolated(nonsending) public func readNewest<Value: Decodable>(
    _ key: some Encodable & Sendable, as type: Value.Type = Value.self, retry: Retry = .never
  ) async throws -> Value? {
    precondition(kind != .lastWriteWins, "lww-kv has no read that is sure to be new")
    if kind == .sequential {
      let (name, nonce) = await node.makeNonce()
      // Writing it twice does no harm, since it is never read.
      _ = try await ask("write", ["key": "sync-\(name)", "value": nonce], retry)
    }
    return try await readIfPresent(key, as: type, retry: retry)
  }

  // MARK: Writing

  /// Sets the value of a key.
  ///
  /// On `seq-kv` the write may do nothing if an old state had this value.
  ///
  /// - Parameter retry: each try that was not answered may still take effect later, so retry only if no other
  ///   client writes this key.
  nonisolated(nonsending) public func write(
    _ key: some Encodable & Sendable, _ value: some Encodable & Sendable, retry: Retry = .never
  ) async throws {
    _ = try await ask("write", ["key": key, "value": value], retry)
  }

  /// Sets the value of a key to `new` if it is `old`.
  ///
  /// - Parameter createsKey: whether to create a missing key, whatever `old` is. `lww-kv` ignores this.
  /// - Throws: code 22 if the value is not `old`; code 20 if there is no such key. On `seq-kv` the reason may be
  ///   an old state.
  nonisolated(nonsending) public func compareAndSwap(
    _ key: some Encodable & Sendable, from old: some Encodable & Sendable,
    to new: some Encodable & Sendable, createsKey: Bool = false
  ) async throws {
    let members: KeyValuePairs<String, any Encodable & Sendable> =
      createsKey
      ? ["key": key, "from": old, "to": new, "create_if_not_exists": true]
      : ["key": key, "from": old, "to": new]
    _ = try await ask("cas", members, .never)
  }

  /// Changes the value of a key by compare-and-swap, and tries again if another client was faster.
  ///
  /// - Parameters:
  ///   - initial: the old value for `change` if there is no such key.
  ///   - retry: for the reads; a compare-and-swap is never repeated without an answer.
  ///   - change: makes the new value from the old one; called once for each try.
  /// - Returns: the new value.
  /// - Throws: what `change` throws; code 0 if a compare-and-swap was not answered. The change may then have
  ///   happened, or happen later.
  @discardableResult
  nonisolated(nonsending) public func update<Value: Codable & Sendable>(
    _ key: some Encodable & Sendable, from initial: Value, retry: Retry = .never,
    _ change: (Value) throws -> Value
  ) async throws -> Value {
    var current: RawJSON? = try await readIfPresent(key, retry: retry)
    while true {
      let old = try current.map { try $0.decode(Value.self) } ?? initial
      let new = try change(old)
      do {
        if let current {
          try await compareAndSwap(key, from: current, to: new)
        } else if kind == .lastWriteWins {
          try await write(key, new)
        } else {
          try await compareAndSwap(key, from: initial, to: new, createsKey: true)
        }
        return new
      } catch let error as RPCError
        where error.code == .preconditionFailed || error.code == .keyDoesNotExist
      {
        current =
          kind == .lastWriteWins
          ? try await readIfPresent(key, retry: retry) : try await readNewest(key, retry: retry)
      }
    }
  }

  nonisolated(nonsending) private func ask(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable>, _ retry: Retry
  ) async throws -> Message {
    try await node.call(type, members, to: kind.rawValue, timeout: timeout, retry: retry)
  }
}

extension Node {
  /// Its name, and a number that was not drawn before, but for one chance in 2^53.
  fileprivate func makeNonce() -> (name: String, nonce: Int) {
    (name, Int.random(in: 0..<1 << 53, using: &random))
  }
}
