import MKPlatform

// The messages under way may share a link, as they do with one connection each. A probe then overtakes a long
// message, and a copy of that message would slow down the original. So an overtaken message gets a further time
// before it counts as lost, like the reordering window of RFC 8985 § 6.2.
//
// The time is in proportion to the message's size, so small messages are still repeated at once. It doubles
// with each loss, which also slows down the retransmissions to a peer that has no room. It falls when a message
// is acknowledged in time.
//
// A quick acknowledgement of a small message says little about large ones, so scattered losses raise the time
// only to a moderate level. A series of losses raises it further, until the copies fit into the link.

/// How long after it was sent an overtaken message may count as lost.
struct ReorderingWindow {
  /// The time for each kilobyte after the first loss: 50 ms for a megabyte.
  private static let nanosecondsPerKilobyteMin: Int64 = 50_000
  /// The level to which scattered losses raise it: 10 s for a megabyte.
  private static let scatteredNanosecondsPerKilobyteMax: Int64 = 10_000_000
  /// The longest window, which is the usual limit of TCP's timeout (RFC 6298 § 2.5).
  private static let nanosecondsMax: Int64 = 60_000_000_000
  /// A message that was acknowledged in time leaves room for one that is this many times as slow.
  private static let headroomFactor: Int64 = 2

  private var nanosecondsPerKilobyte: Int64 = 0
  /// The time that the losses since the last timely acknowledgement would give by themselves.
  private var seriesNanosecondsPerKilobyte: Int64 = 0

  /// Returns when the window of a message ends.
  func end(for message: SentMessage) -> Instant {
    let window: Int64 = nanosecondsPerKilobyte * Self.kilobyteCount(of: message)
    return message.time.advanced(byNanoseconds: min(window, Self.nanosecondsMax))
  }

  /// Doubles the window after a loss, unless the messages were too small to have one.
  mutating func widen(afterLosing messages: [SentMessage]) {
    guard messages.contains(where: { Self.kilobyteCount(of: $0) > 0 }) else { return }
    let doubled: Int64 = max(2 * seriesNanosecondsPerKilobyte, Self.nanosecondsPerKilobyteMin)
    // This bound keeps the product in `end` from overflowing, even for a line of a gigabyte.
    seriesNanosecondsPerKilobyte = min(doubled, Self.nanosecondsMax)
    let scattered: Int64 = min(2 * nanosecondsPerKilobyte, Self.scatteredNanosecondsPerKilobyteMax)
    nanosecondsPerKilobyte = max(nanosecondsPerKilobyte, scattered, seriesNanosecondsPerKilobyte)
  }

  /// Lowers the window to what a message has needed that was acknowledged in time.
  mutating func narrow(to message: SentMessage, acknowledgedAfter nanoseconds: Int64) {
    let needed: Int64 = nanoseconds / max(Self.kilobyteCount(of: message), 1)
    nanosecondsPerKilobyte = min(nanosecondsPerKilobyte, Self.headroomFactor * needed)
    seriesNanosecondsPerKilobyte = 0
  }

  private static func kilobyteCount(of message: SentMessage) -> Int64 {
    Int64(message.byteCount / 1_000)
  }
}
