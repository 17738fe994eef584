// Several nodes share each log without asking each other. What makes that possible:
//
// 1. A node gives out every n-th offset, always above every offset of the key that it has given or
//    heard of. The lowest that it may still give is its floor, which only grows.
// 2. A node that has all of a peer's records up to the peer's floor will never get another one below
//    it.
// 3. Below the lowest of all floors that a node knows, its own included, no node can add anything, and
//    everything has arrived. That is the visible end: what lies below it is in the log,
//    what lies above it waits.
//
// So every node's log is always a prefix of one final order, and a poll needs no knowledge of
// replication. Each node's records wait in a queue of their own, and are merged when the visible end
// rises.

/// The replication state of a table: the floors of all nodes, and the waiting records.
///
/// Used together with one `LogTable`, to which nothing else adds records. Every method is given the
/// table; logs are known by their index there.
public struct ReplicatedLogs: ~Copyable {
  /// The offsets that are this node's to give.
  public let own: NodeShare
  /// What is known of node j about log i, at i × n + j.
  var standings = Pages<Standing>()
  /// What is known about each log.
  var states = Pages<LogState>()
  var spares = SpareSegments()
  /// Bytes of the records that wait, as they will be in the log.
  public internal(set) var waitingByteCount = 0
  /// Bytes allocated for the records that wait.
  package private(set) var waitingFootprint: Int = 0
  /// How many queues, one for each log and node, have waiting records.
  package private(set) var waitingQueueCount: Int = 0

  struct Standing: ~Copyable {
    /// The node will never again give an offset below, and its records below have arrived here.
    var floor: Offset
    var waiting = WaitingRecords()
  }

  struct LogState {
    var visibleEnd = Offset.first
    /// The highest offset that a client has committed here, if it was news.
    var ownCommit: Offset?
    /// The highest committed offset heard of that is not below the visible end.
    var heldCommit: Offset?
  }

  /// Makes the state of one node of several, before anything was sent or heard.
  public init(own: NodeShare) {
    self.own = own
  }

  /// Creates the state of a log, unless it exists.
  mutating func prepare(_ log: LogIndex) {
    while states.count <= log.index {
      states.append(LogState())
      for node in 0..<own.nodeCount {
        standings.append(Standing(floor: node == own.node ? own.first : .first))
      }
    }
  }

  func place(_ log: LogIndex, _ node: Int) -> Int {
    log.index * own.nodeCount + node
  }

  /// Changes a queue of waiting records and updates the totals.
  ///
  /// - Parameter change: returns by how many bytes the waiting records have grown.
  @inline(__always)
  mutating func changeQueue(
    at index: Int, _ change: (inout WaitingRecords, inout SpareSegments) -> Int
  ) {
    let before: Int = standings[index].waiting.footprint
    waitingByteCount += change(&standings[index].waiting, &spares)
    let after: Int = standings[index].waiting.footprint
    waitingFootprint += after - before
    waitingQueueCount += after.signum() - before.signum()
  }
}

// MARK: What is known

extension ReplicatedLogs {
  /// Below this offset a node will never again add a record, and all of its records are here.
  ///
  /// - Complexity: O(1).
  public func floor(of node: Int, in log: LogIndex) -> Offset {
    guard log.index < states.count else { return node == own.node ? own.first : .first }
    return standings[place(log, node)].floor
  }

  /// The lowest offset that this node may still give.
  public func ownFloor(in log: LogIndex) -> Offset { floor(of: own.node, in: log) }

  /// Below this offset the log is complete and final.
  public func visibleEnd(of log: LogIndex) -> Offset {
    log.index < states.count ? states[log.index].visibleEnd : .first
  }

  /// How far a node's floor lies below the end of the waiting records; 0 if no record waits for it.
  ///
  /// - Complexity: O(nodes).
  public func lag(behind node: Int, in log: LogIndex) -> Int64 {
    guard log.index < states.count else { return 0 }
    var end = Offset.first.rawValue
    for speaker in 0..<own.nodeCount {
      guard let last = standings[place(log, speaker)].waiting.lastOffset else { continue }
      end = max(end, last.rawValue + 1)
    }
    return max(0, end - floor(of: node, in: log).rawValue)
  }

  /// The highest offset that a client committed at this node, if it had not been committed before.
  public func ownCommit(of log: LogIndex) -> Offset? {
    log.index < states.count ? states[log.index].ownCommit : nil
  }
}

extension ReplicatedLogs {
  /// Bytes allocated for all of this, the table's own not counted.
  ///
  /// - Complexity: O(1).
  public var allocatedByteCount: Int { stateFootprint + spares.footprint + waitingFootprint }

  /// Bytes allocated for the floors and commits of all logs.
  package var stateFootprint: Int { standings.footprint + states.footprint }

  /// Returns the highest commit of a log that this node knows, whether or not it is listed yet.
  package func highestCommit(of log: LogIndex, of table: borrowing LogTable) -> Offset? {
    let listed: Offset? = table.committedOffset(of: log)
    guard log.index < states.count, let held: Offset = states[log.index].heldCommit else {
      return listed
    }
    return max(held, listed ?? held)
  }
}

// MARK: What clients do

extension ReplicatedLogs {
  /// Takes a record of a client, which can be polled when every node has promised not to add another
  /// before it.
  ///
  /// - Precondition: the payload is shorter than 4 GiB.
  /// - Returns: the offset that it was given; nil if the node has none left.
  /// - Complexity: as for `LogTable.append`.
  public mutating func send(
    _ payload: RawSpan, to log: LogIndex, of table: inout LogTable
  ) -> Appended? {
    prepare(log)
    let place = place(log, own.node)
    let offset = standings[place].floor
    guard offset <= .last else { return nil }
    changeQueue(at: place) { $0.append(payload, at: offset, using: &$1) }
    standings[place].floor = Offset(offset.rawValue + Int64(own.nodeCount))
    raiseVisibleEnd(of: log, of: &table)
    return Appended(offset: offset, digits: OffsetDigits(of: offset))
  }

  /// Commits an offset for a client; it is listed at once.
  ///
  /// - Returns: whether that is news: it is further than all commits made here or heard of.
  public mutating func commit(
    _ offset: Offset, of log: LogIndex, of table: inout LogTable
  ) -> Bool {
    prepare(log)
    let listed = table.committedOffset(of: log)
    table.commit(offset, of: log)
    if let listed, listed >= offset { return false }
    if let held = states[log.index].heldCommit, held >= offset { return false }
    states[log.index].ownCommit = offset
    return true
  }
}

// MARK: What other nodes say

extension ReplicatedLogs {
  /// Whether a node can have sent this segment: the offsets rise, belong to the node, and lie in
  /// `from..<floor`, and the floor is not too high.
  public func canBeSaid(
    _ segment: HeardSegment, with records: ArraySlice<HeardRecord>, by node: Int
  ) -> Bool {
    let share = NodeShare(of: node, among: own.nodeCount)
    guard segment.from >= .first, segment.from <= segment.floor,
      segment.floor.rawValue
        <= Offset.last.rawValue + Int64(own.nodeCount)
    else { return false }
    var end = segment.from
    for record in records {
      guard record.offset >= end, record.offset < segment.floor, record.offset <= .last,
        share.has(record.offset)
      else { return false }
      end = Offset(record.offset.rawValue + 1)
    }
    return true
  }

  /// Takes a segment of another node, unless there is a gap before it; skips known records.
  ///
  /// - Precondition: `canBeSaid(_:with:by:)`; records are parts of `text`, in the form in which they
  ///   are stored.
  public mutating func hear(
    _ segment: HeardSegment, with records: ArraySlice<HeardRecord>, in text: RawSpan, by node: Int,
    of log: LogIndex, of table: inout LogTable
  ) -> Hearing {
    precondition(node != own.node, "a node is not told its own records")
    return apply(segment, with: records, in: text, by: node, of: log, of: &table) ? .taken : .gap
  }

  /// Applies a segment of any node, this one included, and skips the records that are known.
  ///
  /// - Precondition: as for `hear(_:with:in:by:of:of:)`.
  /// - Returns: false, with nothing applied, if records before the segment are missing.
  package mutating func apply(
    _ segment: HeardSegment, with records: ArraySlice<HeardRecord>, in text: RawSpan, by node: Int,
    of log: LogIndex, of table: inout LogTable
  ) -> Bool {
    prepare(log)
    let place = place(log, node)
    let known = standings[place].floor
    guard segment.from <= known else { return false }
    changeQueue(at: place) { queue, spares in
      var byteCount: Int = 0
      for record in records where record.offset >= known {
        let form: RawSpan = text.extracting(record.start..<record.end)
        byteCount += queue.append(form: form, at: record.offset, using: &spares)
      }
      return byteCount
    }
    if let last = records.last { raiseOwnFloor(above: last.offset, in: log) }
    raise(floor: segment.floor, commit: segment.commit, of: node, in: log, of: &table)
    return true
  }

  /// Raises a node's floor and commit to the given ones, and with them the high watermark.
  mutating func raise(
    floor: Offset, commit: Offset?, of node: Int, in log: LogIndex, of table: inout LogTable
  ) {
    if node != own.node {
      standings[place(log, node)].floor = max(standings[place(log, node)].floor, floor)
    } else {
      raiseOwnFloor(above: Offset(floor.rawValue - 1), in: log)
      // A returned commit may not have reached all other nodes, so this node passes it on.
      if let commit { states[log.index].ownCommit = max(commit, ownCommit(of: log) ?? commit) }
    }
    raiseVisibleEnd(of: log, of: &table)
    if let commit { hear(commit: commit, of: log, of: &table) }
  }

  mutating func hear(commit: Offset, of log: LogIndex, of table: inout LogTable) {
    if commit < states[log.index].visibleEnd {
      table.commit(commit, of: log)
    } else {
      states[log.index].heldCommit = max(commit, states[log.index].heldCommit ?? commit)
    }
  }

  /// Promises not to give an offset at or below one that another node has given.
  mutating func raiseOwnFloor(above offset: Offset, in log: LogIndex) {
    let place = place(log, own.node)
    if standings[place].floor <= offset { standings[place].floor = own.next(above: offset) }
  }
}

// MARK: The visible end

extension ReplicatedLogs {
  /// Makes everything visible that can be: what lies below the lowest floor.
  mutating func raiseVisibleEnd(of log: LogIndex, of table: inout LogTable) {
    var end = standings[place(log, own.node)].floor
    for node in 0..<own.nodeCount { end = min(end, standings[place(log, node)].floor) }
    guard end > states[log.index].visibleEnd else { return }
    states[log.index].visibleEnd = end
    merge(log, below: end, into: &table)
    if let held = states[log.index].heldCommit, held < end {
      table.commit(held, of: log)
      states[log.index].heldCommit = nil
    }
  }

  /// Moves the records below `limit` that wait into the log, in order.
  ///
  /// - Complexity: O(nodes) for each run of records of one node.
  private mutating func merge(
    _ log: LogIndex, below limit: Offset, into table: inout LogTable
  ) {
    while true {
      // The node with the next record, and the end of its run.
      var first: (node: Int, offset: Offset)?
      var end = limit
      for node in 0..<own.nodeCount {
        guard let offset = standings[place(log, node)].waiting.firstOffset, offset < limit else {
          continue
        }
        if let earlier = first, earlier.offset < offset {
          end = min(end, offset)
        } else {
          if let later = first { end = min(end, later.offset) }
          first = (node, offset)
        }
      }
      guard let first else { return }
      changeQueue(at: place(log, first.node)) {
        -$0.move(below: end, to: log, of: &table, using: &$1)
      }
    }
  }
}
