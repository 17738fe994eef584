import MKPlatform

/// Counts a node's output, to detect a node that sends a flood of messages instead of answering.
struct NodeTraffic {
  /// A flood in progress.
  struct Flood: Equatable {
    var messageCount: Int = 0
    var replyCount: Int = 0
    var seconds: Double = 0
  }

  /// A node floods if it sends this many messages a second, and `messagesPerReplyMin` for each reply.
  private static let messageRateMin: Double = 200
  private static let messagesPerReplyMin: Int = 100
  /// A flood of this rate is also reported if it continues while no client is waiting.
  private static let severeMessageRate: Double = 10_000
  /// A shorter flood may be a node that catches up after a partition.
  private static let floodSecondsMin: Double = 3

  /// Replies that a client was waiting for, in the current interval.
  var replyCount: Int = 0
  /// All other messages in the current interval.
  private var messageCount: Int = 0
  /// The position of the latest of those in the spool.
  private(set) var latestPosition: Int64 = 0
  /// When the node last sent a message to a node or a service, in nanoseconds.
  private var sentToServerAt: Int64?
  /// The sums over the latest intervals, as long as the node has flooded in each.
  private var flood: Flood = Flood()
  var isFloodReported: Bool = false

  /// Counts a message that no client was waiting for.
  mutating func countMessage(at position: Int64) {
    messageCount += 1
    latestPosition = position
  }

  /// Counts a message to a node or a service.
  mutating func countMessageToServer(at position: Int64, time: Instant) {
    countMessage(at: position)
    sentToServerAt = Int64(clamping: time.nanoseconds)
  }

  /// Whether the node has sent a message to a node or a service since a time.
  ///
  /// The delivery log cannot show that: it lacks the middle of a long run, and the messages in flight.
  func hasSentToServers(since time: Int64) -> Bool { sentToServerAt.map { $0 >= time } ?? false }

  /// Whether the node has been flooding for a while.
  var isFlooding: Bool { flood.seconds >= Self.floodSecondsMin }

  /// Ends an interval of counting.
  ///
  /// - Parameter isBacklogged: whether the node wrote faster than the bench read, so that its rate is unknown.
  mutating func endInterval(seconds: Double, isBacklogged: Bool = false) {
    let isFast: Bool = isBacklogged || Double(messageCount) >= Self.messageRateMin * seconds
    if isFast, messageCount > 0, messageCount >= Self.messagesPerReplyMin * replyCount {
      flood.messageCount += messageCount
      flood.replyCount += replyCount
      flood.seconds += seconds
    } else {
      flood = Flood()
    }
    (messageCount, replyCount) = (0, 0)
  }

  /// The current flood, unless the messages may be useful work for clients that get their replies in time.
  func flood(hasClientTimedOut: Bool, isClientWaiting: Bool) -> Flood? {
    let isSevere: Bool = Double(flood.messageCount) >= Self.severeMessageRate * flood.seconds
    let isUseless: Bool = hasClientTimedOut || isSevere && !isClientWaiting
    return isFlooding && isUseless ? flood : nil
  }
}
