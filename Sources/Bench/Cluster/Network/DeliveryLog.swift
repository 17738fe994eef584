import Platform

/// What became of messages between nodes, and between nodes and services: the first of a run, and the
/// latest.
///
/// Most faults show early and repeatedly, or at the end. So the log drops the middle of a long run, and
/// takes at most 13 MB.
package struct DeliveryLog: Sendable {
  /// How a message ended.
  package enum Fate: UInt8, Sendable {
    case arrived, lostToCut, lostByChance, lostToKill

    var event: MessageEvent {
      switch self {
      case .arrived: .delivered
      case .lostToCut: .lostToCut
      case .lostByChance: .lostByChance
      case .lostToKill: .lostToKill
      }
    }
  }

  /// A message that has arrived, or is lost.
  package struct Entry: Equatable, Sendable {
    package let sentAt: Instant
    package let endedAt: Instant
    /// The tag that was passed to `send`.
    package let tag: UInt64
    /// Sender's number times the number of endpoints, plus the receiver's.
    package let link: UInt32
    package let fate: Fate
  }

  private let headCountMax: Int
  private let tailCountMax: Int
  private var head: [Entry] = []
  /// The latest entries, in a ring.
  private var tail: [Entry] = []
  private var tailCount = 0

  /// An empty log that keeps so many of the first and of the latest.
  package init(headCountMax: Int = 1 << 17, tailCountMax: Int = 1 << 18) {
    self.headCountMax = headCountMax
    self.tailCountMax = tailCountMax
  }

  /// The kept entries, in the order in which they were appended.
  package var entries: [Entry] {
    let oldest = tailCount % tailCountMax
    return tailCount <= tailCountMax
      ? head + tail : head + tail[oldest...] + tail[..<oldest]
  }

  package mutating func append(
    _ fate: Fate, link: Int, tag: UInt64, sentAt: Instant, endedAt: Instant
  ) {
    let entry = Entry(
      sentAt: sentAt, endedAt: endedAt, tag: tag, link: UInt32(truncatingIfNeeded: link), fate: fate
    )
    if head.count < headCountMax {
      // At once, so that nothing is ever moved.
      if head.isEmpty { head.reserveCapacity(headCountMax) }
      return head.append(entry)
    }
    if tail.isEmpty { tail.reserveCapacity(tailCountMax) }
    if tail.count < tailCountMax {
      tail.append(entry)
    } else {
      tail[tailCount % tailCountMax] = entry
    }
    tailCount += 1
  }
}
