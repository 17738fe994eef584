import MKPlatform

/// The outcomes of the first and the latest messages between nodes, and between nodes and services.
///
/// Most violations appear early and repeatedly, or at the end. The log therefore drops the middle of a long
/// run, and uses at most 13 MB.
package struct DeliveryLog: Sendable {
  /// The outcome of a message.
  package enum Fate: UInt8, Sendable {
    case arrived, lostToPartition, lostByChance, lostToKill

    var event: MessageEvent {
      switch self {
      case .arrived: .delivered
      case .lostToPartition: .lostToPartition
      case .lostByChance: .lostByChance
      case .lostToKill: .lostToKill
      }
    }
  }

  /// A message that was delivered or lost.
  package struct Entry: Equatable, Sendable {
    package let sentAt: Instant
    package let endedAt: Instant
    /// The tag that was passed to `send`; the tags of one sender increase in the order of its output.
    package let tag: UInt64
    /// The sender's number times the number of endpoints, plus the receiver's number.
    package let link: UInt32
    package let fate: Fate
  }

  private let headCountMax: Int
  private let tailCountMax: Int
  private var head: [Entry] = []
  /// The latest entries, in a ring buffer.
  private var tail: [Entry] = []
  private var tailCount = 0
  /// The period in which the dropped messages were in flight; `nil` if none was dropped.
  package private(set) var gap: ClosedRange<Instant>?

  /// Creates an empty log that retains the first `headCountMax` and the latest `tailCountMax` entries.
  package init(headCountMax: Int = 1 << 17, tailCountMax: Int = 1 << 18) {
    self.headCountMax = headCountMax
    self.tailCountMax = tailCountMax
  }

  /// The retained entries, in the order in which they were appended.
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
      // Reserve the full capacity up front, so that the array is never reallocated.
      if head.isEmpty { head.reserveCapacity(headCountMax) }
      return head.append(entry)
    }
    if tail.isEmpty { tail.reserveCapacity(tailCountMax) }
    if tail.count < tailCountMax {
      tail.append(entry)
    } else {
      let oldest: Int = tailCount % tailCountMax
      widenGap(by: tail[oldest])
      tail[oldest] = entry
    }
    tailCount += 1
  }

  private mutating func widenGap(by dropped: Entry) {
    let known: ClosedRange<Instant> = gap ?? dropped.sentAt...dropped.sentAt
    gap = min(known.lowerBound, dropped.sentAt)...max(known.upperBound, dropped.endedAt)
  }
}
