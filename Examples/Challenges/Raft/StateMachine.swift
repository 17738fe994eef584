import Maelstrom

/// A deterministic state machine: all nodes execute the same requests in the same order, and so
/// reach the same state.
protocol StateMachine: Codable {
  associatedtype Request: Codable & Sendable

  /// The types of the messages that it serves.
  static var requestTypes: [String] { get }

  /// How long a request may wait for a leader, which must be less than the client's timeout.
  static var leaderTimeout: Duration { get }

  /// Creates the initial state.
  init()

  /// Parses a client's message into a request.
  ///
  /// - Throws: error 12 if it is malformed; then it is not executed at all.
  static func request(_ message: Message) throws(RPCError) -> Request

  /// Whether a request changes nothing.
  static func isRead(_ request: Request) -> Bool

  /// Executes a request; the result must depend only on the state and the request.
  ///
  /// - Throws: the error for the client; the state is then unchanged.
  mutating func execute(_ request: Request) throws(RPCError) -> Body
}
