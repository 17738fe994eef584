import Platform

/// Tracks whether the last message to peers is still unread in the node's output.
///
/// More news would only queue up and delay the replies to clients. So the node checks again a moment later,
/// and then sends all news together.
struct UnreadNews {
  private static let pause: UInt64 = 2_000_000

  /// How much of the output waits to be read, in bytes.
  private let unreadByteCount: () -> Int
  /// How many bytes had been written when other nodes were last told something; nil: that was read.
  private var end: Int?
  /// When to look again; nil: nothing waits.
  private(set) var nextLook: Instant?

  init(unreadByteCount: @escaping () -> Int) { self.unreadByteCount = unreadByteCount }

  /// Notes that other nodes have been told something.
  mutating func add(endingAt end: Int) { self.end = end }

  /// Whether the last news waits, if so many bytes have been written by now.
  mutating func isWaiting(at now: Instant, written byteCount: Int) -> Bool {
    nextLook = nil
    guard let end else { return false }
    guard byteCount - unreadByteCount() < end else {
      self.end = nil
      return false
    }
    nextLook = now + Self.pause
    return true
  }
}
