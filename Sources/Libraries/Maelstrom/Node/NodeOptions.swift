/// The options of a node.
public struct NodeOptions: Sendable {
  /// The maximum length of an input line in bytes; longer lines are dropped and reported on standard error.
  public var lineByteCountMax = 64 << 20

  /// How long clients wait for a reply; later replies are dropped.
  ///
  /// Maelstrom's clients time out after five seconds, and Maelstrom stops reading the output of a node that
  /// replies later. Replies to other nodes are always sent, however late.
  ///
  /// The time counts from the read of the request, so it does not cover requests that arrive during a pause.
  public var clientTimeout = Duration.milliseconds(4_500)

  /// Whether the node sends messages immediately after `init`, instead of buffering them.
  ///
  /// Maelstrom stops reading the output of a node that writes to a peer that has not started yet. By default,
  /// early messages are therefore buffered until a message other than `init` arrives, or for one second.
  public var sendsImmediately = false

  /// Whether the node writes nothing to standard error.
  public var isQuiet = false

  /// The name at the beginning of each line on standard error.
  public var programName = "node"

  /// Creates the default options.
  public init() {}

  /// How long messages are buffered after `init` if no other message arrives.
  static let startupDelay = Duration.seconds(1)
}
