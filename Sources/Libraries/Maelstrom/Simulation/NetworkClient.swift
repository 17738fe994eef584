import FastJSON
import FastJSONCoding
import MKPlatform

extension Network {
  /// Creates a new client; clients are named c1, c2, and so on.
  public func client() -> NetworkClient {
    let client = NetworkClient("c\(clients.count + 1)", of: self)
    clients[client.name] = client
    return client
  }
}

/// A client in a simulated network.
public final class NetworkClient {
  /// The client's name, such as `c1`.
  public let name: String
  private unowned let network: Network
  private var lastNumber = 0
  private var replies: [Int: Message] = [:]
  /// The send time of each outstanding request, by `msg_id`.
  private var open: [Int: Instant] = [:]
  /// The number of outstanding requests.
  package var openCount: Int { open.count }
  /// The highest reply latency so far.
  package private(set) var longestWait = Duration.zero
  /// Whether a reply matched no outstanding request; Maelstrom would stop reading its sender's output.
  package private(set) var hasUnmatchedReply = false

  fileprivate init(_ name: String, of network: Network) {
    self.name = name
    self.network = network
  }

  /// Sends a request and advances virtual time until the node replies.
  ///
  /// - Throws: the `RPCError` of an error reply; an `RPCError` with code 0 if no reply arrives in time;
  ///   `EncodingError` if a member cannot be encoded.
  @discardableResult
  public func call(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to node: String, timeout: Duration = .seconds(5)
  ) throws -> Message {
    let number = try send(type, members, to: node)
    network.run(atMost: timeout) { replies[number] != nil }
    guard let reply = try takeReply(to: number) else {
      throw RPCError(.timeout, "\(node) has not answered \"\(type)\"")
    }
    return reply
  }

  /// Sends a request with the given type and members, without waiting for the reply.
  ///
  /// - Returns: the request's `msg_id`, to pass to `takeReply`.
  /// - Throws: `EncodingError` if a member cannot be encoded.
  @discardableResult
  public func send(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to node: String
  ) throws -> Int {
    try send(Body(type, members), to: node)
  }

  /// Sends a request with the given body, without waiting for the reply.
  ///
  /// - Returns: the request's `msg_id`, to pass to `takeReply`.
  /// - Throws: `EncodingError` if a member cannot be encoded.
  @discardableResult
  public func send(_ body: Body, to node: String) throws -> Int {
    lastNumber += 1
    open[lastNumber] = network.clock.now
    var text = JSONEmitter(capacity: 128)
    try text.beginBody(body)
    text.literal(",\"msg_id\":")
    text.digits(Int64(lastNumber))
    text.literal("}")
    var line = JSONEmitter(capacity: 128)
    line.message(from: name, to: node, body: text.bytes.copy)
    network.send(line.bytes.copy, from: name, to: node)
    return lastNumber
  }

  /// Removes and returns the reply to a request, or returns `nil` if none has arrived.
  ///
  /// - Throws: the `RPCError` of an error reply.
  public func takeReply(to number: Int) throws -> Message? {
    guard let reply = replies.removeValue(forKey: number) else { return nil }
    if let error = RPCError(reply) { throw error }
    return reply
  }

  /// Receives a line that is addressed to this client.
  func receive(_ line: [UInt8]) {
    let envelope = Envelope(line)
    func message(type: String) -> Message {
      Message(
        source: envelope.source, type: type, body: envelope.body, members: nil, messageID: nil,
        time: network.clock.now)
    }
    let reply = message(type: (try? message(type: "").value("type", as: String.self)) ?? "")
    guard let number = try? reply.value("in_reply_to", as: Int.self),
      let start = open.removeValue(forKey: number)
    else {
      hasUnmatchedReply = true
      return
    }
    longestWait = max(longestWait, .nanoseconds(network.clock.now.since(start)))
    replies[number] = reply
  }
}
