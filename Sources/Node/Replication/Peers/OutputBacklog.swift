import MKPlatform

/// Tracks whether the last message to a peer is still unread in the node's output.
///
/// Further messages would only queue up and delay the replies to clients. So the node checks again a moment
/// later, and then sends all pending updates together.
struct OutputBacklog {
  private static let checkInterval: UInt64 = 2_000_000

  /// Returns how many bytes of the output wait to be read.
  private let unreadByteCount: () -> Int
  /// The position in the output at which the last message to a peer ends; nil once it has been read.
  private var end: Int?
  /// When to check again; nil if no message waits.
  private(set) var nextCheck: Instant?

  init(unreadByteCount: @escaping () -> Int) { self.unreadByteCount = unreadByteCount }

  /// Records that a message to a peer ends at this position of the output.
  mutating func add(endingAt end: Int) { self.end = end }

  /// Returns whether the last message is still unread, given how many bytes have been written in all.
  mutating func isWaiting(at now: Instant, written byteCount: Int) -> Bool {
    nextCheck = nil
    guard let end else { return false }
    guard byteCount - unreadByteCount() < end else {
      self.end = nil
      return false
    }
    nextCheck = now + Self.checkInterval
    return true
  }
}
