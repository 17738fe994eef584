import MKPlatform

/// One direction of a link between two nodes, which carries one message at a time at a limited speed.
package struct LimitedLink {
  package let bytesPerSecond: Int
  /// A message is dropped if more than this many bytes wait before it.
  package let queueByteCountMax: Int
  /// The total size of the messages that the link has accepted.
  package private(set) var carriedByteCount: Int = 0
  /// When the link will have carried all of them.
  private(set) var idleTime: Instant = Instant(nanoseconds: 0)

  package init(bytesPerSecond: Int, queueByteCountMax: Int = .max) {
    self.bytesPerSecond = bytesPerSecond
    self.queueByteCountMax = queueByteCountMax
  }

  /// Adds a message to the queue.
  ///
  /// - Returns: when its last byte leaves the link; nil if the queue is full.
  mutating func enqueue(byteCount: Int, at now: Instant) -> Instant? {
    let start: Instant = max(now, idleTime)
    let queuedByteCount: Double = Double(start.since(now)) / 1e9 * Double(bytesPerSecond)
    guard queuedByteCount <= Double(queueByteCountMax) else { return nil }
    carriedByteCount += byteCount
    idleTime = start.advanced(bySeconds: Double(byteCount) / Double(bytesPerSecond))
    return idleTime
  }
}

extension Network {
  /// Gives each direction between two nodes its own copy of a link.
  package func limitLinks(to link: LimitedLink) {
    for sender in names {
      for receiver in names where receiver != sender { limitedLinks[[receiver, sender]] = link }
    }
  }
}
