import Maelstrom

/// What a cluster keeps together: all nodes execute the same requests in the same order, and so come to
/// the same state.
protocol StateMachine: Codable {
  associatedtype Request: Codable & Sendable

  /// The types of the messages that it serves.
  static var requestTypes: [String] { get }

  /// How long a request may wait for a leader: less than the client waits for its answer.
  static var patience: Duration { get }

  /// The state in which nothing has been executed.
  init()

  /// What a client's message asks for.
  ///
  /// - Throws: error 12 if it is malformed; then it is not executed at all.
  static func request(_ message: Message) throws(RPCError) -> Request

  /// Whether a request changes nothing.
  static func isRead(_ request: Request) -> Bool

  /// Executes a request. What comes of it may depend on the state and the request alone.
  ///
  /// - Throws: the error that the client is answered; then nothing has changed.
  mutating func execute(_ request: Request) throws(RPCError) -> Body
}
