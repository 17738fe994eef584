import FastJSONCoding

/// A client of one of Maelstrom's key-value services.
///
///     let store = KeyValueStore(.linearizable, of: node)
///     let total = try await store.update("total", from: 0) { $0 + delta }
///
/// Keys and values can be of any encodable type. `docs/services.md` describes the messages and the guarantees
/// of each service.
///
/// All methods throw the service's `RPCError`. If the service does not reply in time, they throw an
/// `RPCError` with code 0, and the operation may still have taken effect. They also throw
/// `CancellationError`.
public struct KeyValueStore: Sendable {
  /// The key-value services, by consistency model.
  public enum Kind: String, Sendable, CaseIterable {
    /// `lin-kv`: a write is visible to all nodes as soon as it is acknowledged.
    case linearizable = "lin-kv"
    /// `seq-kv`: reads may be stale, but never older than a state that the node has already observed.
    case sequential = "seq-kv"
    /// `lww-kv`: the last writer wins, and reads may miss writes, even the node's own.
    case lastWriteWins = "lww-kv"
  }

  /// The service that this client uses.
  public let kind: Kind
  private let node: Node
  private let timeout: Duration

  /// Creates a client that calls a service from `node` and waits up to `timeout` for each reply.
  public init(_ kind: Kind, of node: Node, timeout: Duration = .seconds(1)) {
    self.kind = kind
    self.node = node
    self.timeout = timeout
  }

  // MARK: Reading

  /// Returns the value of a key.
  ///
  /// - Throws: `RPCError` with code 20 if the key does not exist, or code 12 if its value has another type.
  nonisolated(nonsending) public func read<Value: Decodable>(
    _ key: some Encodable & Sendable, as type: Value.Type = Value.self, retry: Retry = .never
  ) async throws -> Value {
    try await call("read", ["key": key], retry).value("value", as: type)
  }

  /// Returns the value of a key, or `nil` if the key does not exist.
  ///
  /// - Throws: `RPCError` with code 12 if the value has another type.
  nonisolated(nonsending) public func readIfPresent<Value: Decodable>(
    _ key: some Encodable & Sendable, as type: Value.Type = Value.self, retry: Retry = .never
  ) async throws -> Value? {
    do {
      return try await read(key, as: type, retry: retry)
    } catch let error as RPCError where error.code == .keyDoesNotExist {
      return nil
    }
  }

  /// Returns a value of a key that is at least as recent as this call, or `nil` if the key does not exist.
  ///
  /// `lin-kv` always reads the newest value. On `seq-kv` the method first writes a fresh value to the key
  /// `sync-` followed by the node's name. That write would change any state, so the service applies it to the
  /// newest one, and the following read cannot be older.
  ///
  /// - Precondition: the service is not `lww-kv`, which cannot guarantee this.
  nonisolated(nonsending) public func readNewest<Value: Decodable>(
    _ key: some Encodable & Sendable, as type: Value.Type = Value.self, retry: Retry = .never
  ) async throws -> Value? {
    precondition(kind != .lastWriteWins, "lww-kv cannot guarantee a read of the newest value")
    if kind == .sequential {
      let (name, nonce) = await node.makeNonce()
      // Retrying this write is harmless, because the key is never read.
      _ = try await call("write", ["key": "sync-\(name)", "value": nonce], retry)
    }
    return try await readIfPresent(key, as: type, retry: retry)
  }

  // MARK: Writing

  /// Sets the value of a key.
  ///
  /// On `seq-kv` the write may have no effect if the key had this value in a stale state.
  ///
  /// An attempt without a reply may still take effect later, so use `retry` only if no other client writes
  /// this key.
  nonisolated(nonsending) public func write(
    _ key: some Encodable & Sendable, _ value: some Encodable & Sendable, retry: Retry = .never
  ) async throws {
    _ = try await call("write", ["key": key, "value": value], retry)
  }

  /// Sets the value of a key to `new` if its current value is `old`.
  ///
  /// If `createsKey` is true, a missing key is created regardless of `old`; `lww-kv` ignores this option.
  ///
  /// A `Set` is encoded in no fixed order, so the comparison can fail for an equal set; use `update` for it.
  ///
  /// - Throws: `RPCError` with code 22 if the value is not `old`, or code 20 if the key does not exist. On
  ///   `seq-kv` either may be caused by a stale state.
  nonisolated(nonsending) public func compareAndSwap(
    _ key: some Encodable & Sendable, from old: some Encodable & Sendable,
    to new: some Encodable & Sendable, createsKey: Bool = false
  ) async throws {
    let members: KeyValuePairs<String, any Encodable & Sendable> =
      createsKey
      ? ["key": key, "from": old, "to": new, "create_if_not_exists": true]
      : ["key": key, "from": old, "to": new]
    _ = try await call("cas", members, .never)
  }

  /// Updates the value of a key by compare-and-swap, starting over if another client has changed it first.
  ///
  /// - Parameters:
  ///   - key: the key to update.
  ///   - initial: the value passed to `change` if the key does not exist.
  ///   - retry: the policy for the reads; a compare-and-swap without a reply is never retried.
  ///   - change: computes the new value from the old one; called once for each attempt.
  /// - Returns: the new value.
  /// - Throws: any error that `change` throws; `RPCError` with code 0 if a compare-and-swap gets no reply, in
  ///   which case the update may have taken effect or may do so later.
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

  nonisolated(nonsending) private func call(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable>, _ retry: Retry
  ) async throws -> Message {
    try await node.call(type, members, to: kind.rawValue, timeout: timeout, retry: retry)
  }
}

extension Node {
  /// Returns the node's name and a random 53-bit nonce.
  fileprivate func makeNonce() -> (name: String, nonce: Int) {
    (name, Int.random(in: 0..<1 << 53, using: &random))
  }
}
