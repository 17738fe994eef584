import MKCluster
import MKLibc
import MKNodeServices
import MKPlatform

// A bug may depend on which of two messages arrives first, or on a timeout that fires too early, so
// the router can hold messages back. A message with a delay arrives after that time. One without a
// delay is released only when the cluster is otherwise idle, so it arrives after all other
// activity, in every run.

/// The direction of a message between two nodes, or between a node and a service.
package struct MessageLink: Hashable, Sendable {
  package let source: Endpoint
  package let destination: Endpoint
}

extension MessageLink {
  /// Returns `nil` unless the names are those of two of these nodes, or of a node and a service.
  package init?(from source: String, to destination: String, between nodes: NodeNames) {
    func endpoint(_ name: String) -> Endpoint? {
      nodes.node(named: Array(name.utf8).bytes).map(Endpoint.node)
        ?? Services.Name(rawValue: name).map(Endpoint.service)
    }
    guard let source: Endpoint = endpoint(source), let destination: Endpoint = endpoint(destination)
    else { return nil }
    if case (.service, .service) = (source, destination) { return nil }
    self.init(source: source, destination: destination)
  }
}

/// A message to hold back, identified among those that one operation causes.
///
/// It keeps its identity if other operations are removed or take another time. `MessageCauses`
/// decides which operation has caused a message.
package struct HeldMessage: Hashable, Sendable {
  /// The longest delay that a replay file may specify.
  package static let delayMillisecondsMax: Int = 5000

  package let link: MessageLink
  /// The name of its `MessageKind`.
  package let type: String
  /// The zero-based index among the operation's messages with this link and type.
  package let index: Int
  /// How long it is held; `nil` until the cluster is idle.
  package var delayMilliseconds: Int?
  /// Whether the next operation waits until the message has been sent.
  package var blocks: Bool

  package init(
    link: MessageLink, type: String, index: Int, delayMilliseconds: Int? = nil, blocks: Bool = false
  ) {
    self.link = link
    self.type = type
    self.index = index
    self.delayMilliseconds = delayMilliseconds
    self.blocks = blocks
  }

  /// The message without the way in which it is held.
  package var identity: HeldMessage { HeldMessage(link: link, type: type, index: index) }
}

/// A message to hold back, identified by its index among all messages on its link.
///
/// The first line of a replay file may list such messages.
package struct NumberedMessage: Hashable, Sendable {
  package let link: MessageLink
  /// The zero-based index on the link.
  package let index: Int
  /// How long it is held; `nil` until the cluster is idle.
  package var delayMilliseconds: Int?

  /// The notation in a replay file.
  ///
  /// `n0 lin-kv 3` is the third message from n0 to lin-kv, and `lin-kv n0 3 130ms` delays the third
  /// reply.
  package var text: String {
    "\(link.source.name) \(link.destination.name) \(index + 1)"
      + (delayMilliseconds.map { " \($0)ms" } ?? "")
  }
}

extension NumberedMessage {
  /// Parses the notation of a replay file; `nil` if it names no message of these nodes.
  package init?(_ text: String, between nodes: NodeNames) {
    let words: [String] = text.split(separator: " ").map(String.init)
    guard (3...4).contains(words.count),
      let link: MessageLink = MessageLink(from: words[0], to: words[1], between: nodes),
      let number: Int = parsedInteger(Array(words[2].utf8)), number > 0
    else { return nil }
    self.init(link: link, index: number - 1)
    guard words.count == 4 else { return }
    guard words[3].hasSuffix("ms"),
      let delay: Int = parsedInteger(Array(words[3].utf8.dropLast(2))),
      (1...HeldMessage.delayMillisecondsMax).contains(delay)
    else { return nil }
    delayMilliseconds = delay
  }
}

/// Which messages are held back, besides those that the operations of a replay name.
package enum HeldMessages: Equatable, Sendable {
  /// A random fraction of the nodes' messages, each until the cluster is idle.
  case random(Chance, seed: UInt64)
  /// Random messages of nodes and services, each for a time, until the time limit of the load.
  case delayed(RandomDelays)
  case numbered([NumberedMessage])
}

/// The distribution of the delays of messages.
package struct RandomDelays: Equatable, Sendable {
  /// The shape of the Pareto distribution of latencies; below 2, its variance is infinite.
  private static let tailIndex: Double = 1.5
  /// The longest latency, as a multiple of the shortest.
  private static let latencyFactorMax: Double = 30
  private static let reorderMillisecondsMax: Int = 30

  package var seed: UInt64
  /// The minimum latency of every message, which has a heavy tail; 0 for none.
  package var latencyMilliseconds: Double = 0
  /// The fraction of messages that are delayed briefly, so that later ones overtake them.
  package var reorderShare: Double = 0
  /// The fraction of messages that are held for `holdMilliseconds`, up to `holdCountMax` of them.
  package var holdShare: Double = 0
  package var holdMilliseconds: Int = 0
  package var holdCountMax: Int = 0
  /// If set, only messages of one type are held, so that the others overtake them.
  ///
  /// The types are counted cyclically, from the one that occurred last: an operation usually reads
  /// before it writes, and most races need a late write.
  package var heldTypeIndex: Int?

  package init(seed: UInt64) { self.seed = seed }

  /// Draws the delay of the next message, in milliseconds; 0 for none.
  func draw(
    for kind: MessageKind, of kinds: MessageKinds, delayedCount: Int, _ random: inout SplitMix64
  ) -> Int {
    // The first kind is that of messages without a type.
    let heldNumber: Int? = heldTypeIndex.map { kinds.count - 1 - $0 % max(kinds.count - 1, 1) }
    if delayedCount < holdCountMax, kind.number == heldNumber ?? kind.number,
      random.chance(Chance(holdShare))
    {
      return holdMilliseconds
    }
    if random.chance(Chance(reorderShare)) {
      return .random(in: 1...Self.reorderMillisecondsMax, using: &random)
    }
    let factor: Double = pow(1 - random.unit(), -1 / Self.tailIndex)
    return Int(latencyMilliseconds * min(factor, Self.latencyFactorMax))
  }
}
