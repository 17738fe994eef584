import LogStore

/// How far a peer has each log, and which logs are dirty: they may have updates that it has not been sent.
///
/// The entries are stored in pages of 1,024 that are allocated on first use, so adding a log never copies the
/// entries of the others.
struct PeerProgress {
  private static let pageShift: Int = 10
  private static let elementsPerPage: Int = 1 << pageShift

  private var pages: [[LogProgress]] = []
  /// The dirty logs, the oldest first, from `dirtyStart` on.
  private var dirty: [LogIndex] = []
  private var dirtyStart: Int = 0
  /// The sum of the acknowledged floors of all logs.
  private(set) var acknowledgedFloorSum: Int64 = 0

  /// The progress of a log; initially the peer has nothing.
  subscript(log: LogIndex) -> LogProgress {
    get {
      let page: Int = log.number >> Self.pageShift
      guard page < pages.count, !pages[page].isEmpty else { return LogProgress() }
      return pages[page][log.number & (Self.elementsPerPage - 1)]
    }
    _modify {
      let page: Int = log.number >> Self.pageShift
      while pages.count <= page { pages.append([]) }
      if pages[page].isEmpty {
        pages[page] = Array(repeating: LogProgress(), count: Self.elementsPerPage)
      }
      yield &pages[page][log.number & (Self.elementsPerPage - 1)]
    }
  }

  /// Records that the peer has a part, and therefore everything before it.
  mutating func markAcknowledged(_ part: SentMessage.Part) {
    acknowledgedFloorSum -= self[part.log].acknowledgedFloor.floorSumTerm
    self[part.log].markAcknowledged(part)
    acknowledgedFloorSum += self[part.log].acknowledgedFloor.floorSumTerm
  }

  /// The memory of the entries and of the queue, at most.
  var allocatedByteCount: Int {
    pages.count * Self.elementsPerPage * MemoryLayout<LogProgress>.stride
      + dirty.capacity * MemoryLayout<LogIndex>.stride
  }

  /// An upper bound for the memory of each log: its entry, and its share of the queue of dirty logs.
  static var byteCountPerLog: Int {
    MemoryLayout<LogProgress>.stride + 4 * MemoryLayout<LogIndex>.stride
  }

  // MARK: Dirty logs

  var dirtyCount: Int { dirty.count - dirtyStart }

  /// The log that has been dirty for the longest time.
  var firstDirty: LogIndex? { dirtyCount > 0 ? dirty[dirtyStart] : nil }

  mutating func markDirty(_ log: LogIndex) {
    guard !self[log].isDirty else { return }
    self[log].isDirty = true
    dirty.append(log)
  }

  mutating func markAllDirty(logCount: Int) {
    for number in 0..<logCount { markDirty(LogIndex(number: number)) }
  }

  mutating func removeFirstDirty() {
    self[dirty[dirtyStart]].isDirty = false
    dirtyStart += 1
    if dirtyStart == dirty.count {
      dirty.removeAll(keepingCapacity: dirty.count <= 4_096)
      dirtyStart = 0
    } else if dirtyStart >= 1_024, dirtyStart * 2 >= dirty.count {
      dirty.removeFirst(dirtyStart)
      dirtyStart = 0
    }
  }

  /// Checks the queue of dirty logs and the sum of the floors.
  func checkInvariants(logCount: Int) throws(BrokenInvariant) {
    var (markedCount, sum): (Int, Int64) = (0, 0)
    for number in 0..<logCount {
      let known: LogProgress = self[LogIndex(number: number)]
      if known.isDirty { markedCount += 1 }
      sum += known.acknowledgedFloor.floorSumTerm
    }
    try BrokenInvariant.require(
      markedCount == dirtyCount && dirty[dirtyStart...].allSatisfy { self[$0].isDirty },
      "a log is marked dirty exactly if it is in the queue")
    try BrokenInvariant.require(
      sum == acknowledgedFloorSum, "the sum of the acknowledged floors is up to date")
  }
}

/// How much of one log a peer has been sent, and how much it has acknowledged.
struct LogProgress: Equatable {
  /// The end of the sent records; it moves back when a message is lost.
  var sentFloor: Offset = .first
  /// The end of the acknowledged records.
  private(set) var acknowledgedFloor: Offset = .first
  /// The last message that started at the acknowledged floor; later ones build on it.
  private var chainStart: Int64 = 0
  // Optional offsets would take 16 bytes each.
  private var lastSentCommit: Offset = .first
  private var lastAcknowledgedCommit: Offset = .first
  private var hasSentCommit: Bool = false
  private var hasAcknowledgedCommit: Bool = false
  /// Whether the log is in the queue of dirty logs.
  fileprivate var isDirty: Bool = false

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

  /// Whether the log is neither dirty nor in flight.
  var isIdle: Bool {
    !isDirty && sentFloor == acknowledgedFloor && sentCommit == acknowledgedCommit
  }

  /// Records that the message with this number carries the part.
  mutating func markSent(_ part: SentMessage.Part, in number: Int64) {
    if sentFloor == acknowledgedFloor { chainStart = number }
    sentFloor = max(sentFloor, part.floor)
    if let commit = part.commit { sentCommit = commit }
  }

  /// Returns whether the peer has acknowledged a part's floor and commit, or higher ones.
  func hasAcknowledged(_ part: SentMessage.Part) -> Bool {
    guard part.floor <= acknowledgedFloor else { return false }
    guard let commit: Offset = part.commit else { return true }
    return hasAcknowledgedCommit && commit <= lastAcknowledgedCommit
  }

  fileprivate mutating func markAcknowledged(_ part: SentMessage.Part) {
    acknowledgedFloor = max(acknowledgedFloor, part.floor)
    sentFloor = max(sentFloor, acknowledgedFloor)
    if let commit = part.commit {
      acknowledgedCommit = max(acknowledgedCommit ?? commit, commit)
    }
  }

  /// Goes back to what the peer has acknowledged, unless a later message has already started from there.
  ///
  /// - Returns: whether anything must be sent again.
  mutating func markLost(_ part: SentMessage.Part, in number: Int64) -> Bool {
    var isMissing: Bool = false
    if part.floor > acknowledgedFloor, number >= chainStart {
      sentFloor = acknowledgedFloor
      isMissing = true
    }
    if let commit = part.commit, acknowledgedCommit.map({ $0 < commit }) ?? true {
      sentCommit = acknowledgedCommit
      isMissing = true
    }
    return isMissing
  }
}
