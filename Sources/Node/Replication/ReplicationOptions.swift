/// How a node in a cluster spreads its news.
struct ReplicationOptions: Equatable, Sendable {
  /// Nanoseconds between two messages to one peer while there is news for it.
  var interval: Int64 = 45_000_000
  /// How many bytes of records may wait until no node can add one before them; then sends are refused.
  var waitingByteCountMax = 1 << 30

  /// A message may be this long.
  ///
  /// Only one record that does not fit makes it longer.
  var messageByteCountMax = 1_000_000
  /// How many bytes are sent to a peer before it has acknowledged any of them.
  var windowByteCountMax = 4_000_000
  /// How many bytes of messages that came too early are kept for each peer.
  var heldByteCountMax = 8_000_000
  /// The size of a message to a peer that does not answer.
  var probeByteCountMax = 4_000
  /// So many bytes are acknowledged at once, since the sender may be waiting for it.
  var promptByteCount = 250_000

  /// So many requests of clients are worth a message to a peer.
  static let requestCountPerMessage = 12
  /// After this many requests, one more message costs almost nothing.
  static let requestCountPerQuickMessage = 100
  /// Nanoseconds between two messages to one peer at most, unless a longer interval was asked for.
  static let longestInterval: Int64 = 2_000_000_000
  /// Nanoseconds after `init` before the node speaks first, if no other has spoken to it: other nodes
  /// may not have started yet.
  static let silence: Int64 = 1_000_000_000
  /// The longest pause between two messages to a peer that does not answer, in nanoseconds.
  static let longestPause: Int64 = 500_000_000
  static let shortestPause: Int64 = 250_000_000
  /// Nanoseconds for which messages to a peer are acknowledged at once after one was lost.
  static let recoveryTime: Int64 = 2_000_000_000
  /// Nanoseconds without anything to say after which a peer is asked for an acknowledgement.
  static let quietTime: Int64 = 200_000_000
  /// Nanoseconds that a message given up is remembered, in case that it is acknowledged late.
  static let memoryOfLost: Int64 = 10_000_000_000

  /// Nanoseconds between two messages to one peer, if the node has served so many requests since the
  /// last one.
  ///
  /// The sooner the better if that costs little: clients that poll ask for each key whose newest
  /// records they have not seen yet, so late records make long polls.
  func interval(afterRequests requestCount: Int, nodeCount: Int) -> Int64 {
    switch requestCount / (nodeCount - 1) {
    case ..<Self.requestCountPerMessage: longInterval(nodeCount: nodeCount)
    case ..<Self.requestCountPerQuickMessage: interval
    default: interval / 45
    }
  }

  /// Nanoseconds between two messages to one peer of a node that serves few requests.
  ///
  /// A cluster sends n × (n − 1) messages in each interval, so the interval grows to keep the rate of two
  /// nodes. A record is visible everywhere after two intervals, so the growth stops at two seconds.
  func longInterval(nodeCount: Int) -> Int64 {
    let pairCount = Int64(nodeCount * (nodeCount - 1) / 2)
    return max(interval, min(interval * pairCount, Self.longestInterval))
  }

  /// Nanoseconds that an acknowledgement waits for a message to travel with.
  func acknowledgementDelay(nodeCount: Int) -> Int64 {
    min(2 * longInterval(nodeCount: nodeCount), 500_000_000)
  }
}
