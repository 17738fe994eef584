import LogStore

/// What a peer has of each log, by the number of the log.
///
/// The tails are stored in pages of 1,024, allocated on first use, so adding a log never copies a million
/// others. Each takes 48 bytes.
struct PeerTails {
  private var pages: [[PeerTail]] = []
  private static let pageShift = 10
  private static let pageCount = 1 << pageShift

  /// The tail of a log; at first the peer has nothing.
  subscript(log: LogIndex) -> PeerTail {
    get {
      let page = log.number >> Self.pageShift
      guard page < pages.count, !pages[page].isEmpty else { return PeerTail() }
      return pages[page][log.number & (Self.pageCount - 1)]
    }
    _modify {
      let page = log.number >> Self.pageShift
      while pages.count <= page { pages.append([]) }
      if pages[page].isEmpty {
        pages[page] = Array(repeating: PeerTail(), count: Self.pageCount)
      }
      yield &pages[page][log.number & (Self.pageCount - 1)]
    }
  }
}

/// What a peer has of this node's part of a log.
struct PeerTail: Equatable {
  /// The end of the sent records; it moves back when a message is given up.
  var sentFloor = Offset.first
  /// The end of the acknowledged records.
  var acknowledgedFloor = Offset.first
  /// The last message that started at the acknowledged floor; later ones build on it.
  var chainStart: Int64 = 0
  // Optional offsets would take 16 bytes each.
  private var lastSentCommit = Offset.first
  private var lastAcknowledgedCommit = Offset.first
  private var hasSentCommit = false
  private var hasAcknowledgedCommit = false
  /// Whether the log is among those with news.
  var isNoted = false

  init(isNoted: Bool = false) {
    self.isNoted = isNoted
  }

  var sentCommit: Offset? {
    get { hasSentCommit ? lastSentCommit : nil }
    set {
      hasSentCommit = newValue != nil
      lastSentCommit = newValue ?? .first
    }
  }

  var acknowledgedCommit: Offset? {
    get { hasAcknowledgedCommit ? lastAcknowledgedCommit : nil }
    set {
      hasAcknowledgedCommit = newValue != nil
      lastAcknowledgedCommit = newValue ?? .first
    }
  }
}
