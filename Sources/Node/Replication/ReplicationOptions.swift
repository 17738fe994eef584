/// The sizes and intervals of the messages between nodes.
///
/// Times are in nanoseconds.
struct ReplicationOptions: Equatable, Sendable {
  /// The line limit that a message without the field `line_limit` implies.
  static let defaultLineByteCountMax: Int = 64 << 20

  /// The time between two messages to one peer while it has pending updates.
  var interval: Int64 = 45_000_000
  /// Sends are refused while this many bytes of records wait above the high watermark.
  var waitingByteCountMax: Int = 1 << 30

  /// The longest line that this node reads.
  ///
  /// `MessageLimits` derives the size of messages from it.
  var lineByteCountMax: Int = defaultLineByteCountMax
  /// The size up to which updates are combined into one message, if the line limits allow it.
  var messageByteCountMax: Int = 1_000_000
  /// How many bytes may be sent to a peer before it acknowledges any of them.
  var windowByteCountMax: Int = 4_000_000
  /// How many bytes of messages that cannot be applied yet are held for each peer.
  var heldByteCountMax: Int = 8_000_000
  /// This many received bytes are acknowledged at once, because the sender's window may be full.
  var promptByteCount: Int = 250_000

  /// The size up to which a stopping node combines updates.
  ///
  /// It is small, so that one peer's backlog does not use up the time of the others.
  static let lastMessageByteCountMax: Int = 100_000

  /// How many message numbers are reserved for each start.
  static let messageCountPerStart: Int64 = 1 << 32

  /// A shorter message is cheap to repeat if its acknowledgement is lost.
  static let largeMessageByteCountMin: Int = 4_000

  /// This many requests of clients justify one message to a peer.
  static let requestCountPerMessage: Int = 12
  /// After this many requests, the cost of one more message is negligible.
  static let requestCountPerQuickMessage: Int = 100
  /// Shortens the interval of a busy node, from the default of 45 ms to 1 ms.
  static let quickIntervalDivisor: Int64 = 45
  /// The longest time between two messages to one peer, unless `interval` is longer.
  static let longestInterval: Int64 = 2_000_000_000
  /// The first and the longest time between two probes of a peer that does not answer.
  static let shortestProbeInterval: Int64 = 250_000_000
  static let longestProbeInterval: Int64 = 500_000_000
  /// This many of the latest probes are measured if they are answered; they span the longest timeout.
  static let measuredProbeCountMax: Int = 16
  /// For how long after a loss messages ask for an immediate acknowledgement.
  static let lossRecoveryTime: Int64 = 2_000_000_000
  /// After this long without updates, a peer is probed for its outstanding acknowledgements.
  static let idleTime: Int64 = 200_000_000
  /// How long a message that counts as lost is remembered at least, in case it is acknowledged late.
  static let lostMessageLifetime: Int64 = 10_000_000_000

  /// Returns how long after `init` a node waits before its first message, unless it receives one.
  ///
  /// Maelstrom stops reading a node that writes to a peer that has not started yet. On an overloaded
  /// machine it takes about 25 ms to start each node. A longer delay would leave more time for conflicts.
  static func startupDelay(nodeCount: Int) -> Int64 { nodeCount <= 5 ? 400_000_000 : 1_000_000_000 }

  /// Returns the time between two messages to one peer, given the requests served since the last one.
  ///
  /// A busy node sends more often. Clients poll every key whose newest records they have not seen, so late
  /// records make polls long.
  func interval(afterRequests requestCount: Int, nodeCount: Int) -> Int64 {
    switch requestCount / (nodeCount - 1) {
    case ..<Self.requestCountPerMessage: longInterval(nodeCount: nodeCount)
    case ..<Self.requestCountPerQuickMessage: interval
    default: interval / Self.quickIntervalDivisor
    }
  }

  /// Returns the time between two messages to one peer for a node that serves few requests.
  ///
  /// A cluster sends n × (n − 1) messages in each interval, so the interval grows to keep the rate of two
  /// nodes. A record is visible everywhere after two intervals, so the growth stops at two seconds.
  func longInterval(nodeCount: Int) -> Int64 {
    // The cap keeps the product from overflowing.
    let pairCount: Int64 = min(
      Int64(nodeCount * (nodeCount - 1) / 2), Self.longestInterval / interval + 1)
    return max(interval, min(interval * pairCount, Self.longestInterval))
  }

  /// Returns how long an acknowledgement waits for a message that can carry it.
  func acknowledgementDelay(nodeCount: Int) -> Int64 {
    min(2 * longInterval(nodeCount: nodeCount), 500_000_000)
  }
}
