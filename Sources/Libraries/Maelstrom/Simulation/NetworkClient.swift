import FastJSON
import FastJSONCoding
import Platform

extension Network {
  /// A new client: c1, c2, and so on.
  public func client() -> NetworkClient {
    let client = NetworkClient("c\(clients.count + 1)", of: self)
    clients[client.name] = client
    return client
  }
}

/// A client in a simulated network.
public final class NetworkClient {
  /// Its name.
  public let name: String
  private unowned let network: Network
  private var lastNumber = 0
  private var answers: [Int: Message] = [:]
  /// The numbers of the questions that were not answered, and when they were asked.
  private var open: [Int: Instant] = [:]
  /// How many questions were not answered.
  package var openCount: Int { open.count }
  /// The longest time that an answer has taken.
  package private(set) var longestWait = Duration.zero
  /// Whether a reply to no open request came; Maelstrom would stop listening to its sender.
  package private(set) var hasHeardStray = false

  fileprivate init(_ name: String, of network: Network) {
    self.name = name
    self.network = network
  }

  /// Sends a request, and lets time pass until the node has answered.
  ///
  /// - Throws: the `RPCError` of the answer; one with code 0 if no answer came in time; `EncodingError`.
  @discardableResult
  public func call(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to node: String, timeout: Duration = .seconds(5)
  ) throws -> Message {
    let number = try send(type, members, to: node)
    network.run(atMost: timeout) { answers[number] != nil }
    guard let answer = try takeAnswer(to: number) else {
      throw RPCError(.timeout, "\(node) has not answered \"\(type)\"")
    }
    return answer
  }

  /// Sends a request and does not wait.
  ///
  /// - Returns: the number of the request, for `takeAnswer`.
  /// - Throws: `EncodingError`.
  @discardableResult
  public func send(
    _ type: String, _ members: KeyValuePairs<String, any Encodable & Sendable> = [:],
    to node: String
  ) throws -> Int {
    try send(Body(type, members), to: node)
  }

  /// Sends a request and does not wait.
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

  /// Takes the answer to a request; nil if there is none yet.
  ///
  /// - Throws: the `RPCError` of the answer.
  public func takeAnswer(to number: Int) throws -> Message? {
    guard let answer = answers.removeValue(forKey: number) else { return nil }
    if let error = RPCError(answer) { throw error }
    return answer
  }

  /// Takes a line that came for it.
  func hear(_ line: [UInt8]) {
    let envelope = Envelope(line)
    func message(type: String) -> Message {
      Message(
        source: envelope.source, type: type, body: envelope.body, members: nil, messageID: nil,
        time: network.clock.now)
    }
    let answer = message(type: (try? message(type: "").value("type", as: String.self)) ?? "")
    guard let number = try? answer.value("in_reply_to", as: Int.self),
      let start = open.removeValue(forKey: number)
    else {
      hasHeardStray = true
      return
    }
    longestWait = max(longestWait, .nanoseconds(network.clock.now.since(start)))
    answers[number] = answer
  }
}
