/// The options of a node.
public struct NodeOptions: Sendable {
  /// The longest line in bytes; longer ones are dropped and reported on standard error.
  public var lineByteCountMax = 64 << 20

  /// How long clients wait for a reply; later replies are dropped.
  ///
  /// Maelstrom's clients give up after five seconds, and Maelstrom stops listening to a node that answers after
  /// that. Other nodes are answered however late.
  public var replyPatience = Duration.milliseconds(4_500)

  /// Whether the node sends messages before any message but `init` has come.
  ///
  /// Maelstrom stops listening to a node that writes to one that has not started yet. So early messages wait for
  /// the first message that is not `init`, or for a second.
  public var speaksAtOnce = false

  /// Whether the node writes nothing to standard error.
  public var isQuiet = false

  /// The name at the beginning of each line on standard error.
  public var programName = "node"

  /// The recommended options.
  public init() {}

  /// How long messages are held back after `init` if no other message comes.
  static let silence = Duration.seconds(1)
}
