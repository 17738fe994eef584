// All nodes append to each log without coordination, by three rules:
//
// 1. A node assigns every n-th offset, always above every offset of the log that it has assigned or
//    received. The lowest offset that it may still assign is its floor, which only rises.
// 2. A node that has all of a peer's records up to the peer's floor will never receive another
//    record of that peer below the floor.
// 3. The lowest of all floors that a node knows, including its own, is the high watermark. Below it
//    no node can add a record and all records have arrived. Records below the high watermark are in
//    the log; records at or above it wait.
//
// Every node's log is therefore always a prefix of one final order, and a poll needs no knowledge
// of replication. Each node's records wait in a separate queue, and the queues are merged into the
// log when the high watermark rises.

/// The replication state of a table: the floors of all nodes, and the waiting records.
///
/// It is used with one `LogTable`, to which nothing else may add records. Logs are identified by
/// their index in that table.
///
/// This type exists for `maelstrom-kafka` and is not part of the documented API.
public struct ReplicatedLogs: ~Copyable {
  /// The offsets that this node assigns.
  public let own: NodeShare
  /// The progress of node j in log i is at index i × n + j.
  var progress = Pages<NodeProgress>()
  /// The state of each log.
  var states = Pages<LogState>()
  var spares = SpareSegments()
  /// The size of the waiting records in wire form.
  public internal(set) var waitingByteCount = 0
  /// Bytes allocated for the waiting records.
  package private(set) var waitingFootprint: Int = 0
  /// How many queues, one for each log and node, have waiting records.
  package private(set) var waitingQueueCount: Int = 0

  struct NodeProgress: ~Copyable {
    /// The node will never again assign a lower offset, and all of its lower records have arrived.
    var floor: Offset
    var waiting = WaitingRecords()
  }

  struct LogState {
    var highWatermark = Offset.first
    /// The highest offset that a client has committed at this node and that was not already known.
    var ownCommit: Offset?
    /// The highest received commit that is not yet below the high watermark.
    var heldCommit: Offset?
  }

  /// Creates the initial replication state of the node that assigns the offsets in `own`.
  public init(own: NodeShare) {
    self.own = own
  }

  /// Creates the state of a log, unless it exists.
  mutating func prepare(_ log: LogIndex) {
    while states.count <= log.index {
      states.append(LogState())
      for node in 0..<own.nodeCount {
        progress.append(NodeProgress(floor: node == own.node ? own.first : .first))
      }
    }
  }

  func progressIndex(_ log: LogIndex, _ node: Int) -> Int {
    log.index * own.nodeCount + node
  }

  /// Changes a queue of waiting records and updates the totals.
  ///
  /// - Parameter change: returns by how many bytes the waiting records have grown.
  @inline(__always)
  mutating func changeQueue(
    at index: Int, _ change: (inout WaitingRecords, inout SpareSegments) -> Int
  ) {
    let before: Int = progress[index].waiting.footprint
    waitingByteCount += change(&progress[index].waiting, &spares)
    let after: Int = progress[index].waiting.footprint
    waitingFootprint += after - before
    waitingQueueCount += after.signum() - before.signum()
  }
}

// MARK: Queries

extension ReplicatedLogs {
  /// Returns the offset below which a node will never add another record and all of its records
  /// have arrived.
  ///
  /// - Complexity: O(1).
  public func floor(of node: Int, in log: LogIndex) -> Offset {
    guard log.index < states.count else { return node == own.node ? own.first : .first }
    return progress[progressIndex(log, node)].floor
  }

  /// Returns the lowest offset that this node may still assign in a log.
  public func ownFloor(in log: LogIndex) -> Offset { floor(of: own.node, in: log) }

  /// Returns the offset below which the log is complete, final and visible to polls.
  public func highWatermark(of log: LogIndex) -> Offset {
    log.index < states.count ? states[log.index].highWatermark : .first
  }

  /// Returns how far a node's floor lies below the end of the waiting records, or 0 if no record
  /// waits for it.
  ///
  /// - Complexity: O(nodes).
  public func lag(behind node: Int, in log: LogIndex) -> Int64 {
    guard log.index < states.count else { return 0 }
    var end = Offset.first.rawValue
    for author in 0..<own.nodeCount {
      guard let last = progress[progressIndex(log, author)].waiting.lastOffset else { continue }
      end = max(end, last.rawValue + 1)
    }
    return max(0, end - floor(of: node, in: log).rawValue)
  }

  /// Returns the highest offset that a client committed at this node and that was not already
  /// known.
  public func ownCommit(of log: LogIndex) -> Offset? {
    log.index < states.count ? states[log.index].ownCommit : nil
  }
}

extension ReplicatedLogs {
  /// The number of bytes allocated for the replication state, excluding the table.
  ///
  /// - Complexity: O(1).
  public var allocatedByteCount: Int { stateFootprint + spares.footprint + waitingFootprint }

  /// Bytes allocated for the floors and commits of all logs.
  package var stateFootprint: Int { progress.footprint + states.footprint }

  /// Returns the highest commit of a log that this node knows, whether or not it is listed yet.
  package func highestCommit(of log: LogIndex, of table: borrowing LogTable) -> Offset? {
    let listed: Offset? = table.committedOffset(of: log)
    guard log.index < states.count, let held: Offset = states[log.index].heldCommit else {
      return listed
    }
    return max(held, listed ?? held)
  }
}

// MARK: Client requests

extension ReplicatedLogs {
  /// Appends a client's record, which becomes visible to polls when the high watermark passes it.
  ///
  /// - Precondition: the payload is shorter than 4 GiB.
  /// - Returns: the assigned offset, or nil if the node has run out of offsets.
  /// - Complexity: O(n) in the bytes of the payload and of the records that become visible.
  public mutating func send(
    _ payload: RawSpan, to log: LogIndex, of table: inout LogTable
  ) -> Appended? {
    prepare(log)
    let index = progressIndex(log, own.node)
    let offset = progress[index].floor
    guard offset <= .last else { return nil }
    changeQueue(at: index) { $0.append(payload, at: offset, using: &$1) }
    progress[index].floor = Offset(offset.rawValue + Int64(own.nodeCount))
    raiseHighWatermark(of: log, of: &table)
    return Appended(offset: offset, digits: OffsetDigits(of: offset))
  }

  /// Commits an offset for a client; the commit is visible immediately.
  ///
  /// - Returns: whether the offset is higher than all commits that this node has made or received.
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

// MARK: Peer messages

extension ReplicatedLogs {
  /// Returns whether a segment is valid for `node`.
  ///
  /// The offsets must increase, belong to the node and lie in `from..<floor`, and the floor must be
  /// within the range of offsets.
  public func isValid(
    _ segment: ReceivedSegment, with records: ArraySlice<ReceivedRecord>, by node: Int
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

  /// Applies a segment of any node, including this one, and skips the records that are already
  /// known.
  ///
  /// - Precondition: `isValid(_:with:by:)` is true, and `records` refer to wire forms in `text`.
  /// - Returns: false, with nothing applied, if records before the segment are missing.
  public mutating func apply(
    _ segment: ReceivedSegment, with records: ArraySlice<ReceivedRecord>, in text: RawSpan,
    by node: Int,
    of log: LogIndex, of table: inout LogTable
  ) -> Bool {
    prepare(log)
    let index = progressIndex(log, node)
    let known = progress[index].floor
    guard segment.from <= known else { return false }
    changeQueue(at: index) { queue, spares in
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
      progress[progressIndex(log, node)].floor = max(
        progress[progressIndex(log, node)].floor, floor)
    } else {
      raiseOwnFloor(above: Offset(floor.rawValue - 1), in: log)
      // A returned commit may not have reached all other nodes, so this node passes it on.
      if let commit { states[log.index].ownCommit = max(commit, ownCommit(of: log) ?? commit) }
    }
    raiseHighWatermark(of: log, of: &table)
    if let commit { receive(commit: commit, of: log, of: &table) }
  }

  mutating func receive(commit: Offset, of log: LogIndex, of table: inout LogTable) {
    if commit < states[log.index].highWatermark {
      table.commit(commit, of: log)
    } else {
      states[log.index].heldCommit = max(commit, states[log.index].heldCommit ?? commit)
    }
  }

  /// Raises this node's floor, so that it never assigns an offset at or below `offset`.
  mutating func raiseOwnFloor(above offset: Offset, in log: LogIndex) {
    let index = progressIndex(log, own.node)
    if progress[index].floor <= offset { progress[index].floor = own.next(above: offset) }
  }
}

// MARK: The high watermark

extension ReplicatedLogs {
  /// Raises the high watermark to the lowest floor, and makes the records and commits below it
  /// visible.
  mutating func raiseHighWatermark(of log: LogIndex, of table: inout LogTable) {
    var end = progress[progressIndex(log, own.node)].floor
    for node in 0..<own.nodeCount { end = min(end, progress[progressIndex(log, node)].floor) }
    guard end > states[log.index].highWatermark else { return }
    states[log.index].highWatermark = end
    merge(log, below: end, into: &table)
    if let held = states[log.index].heldCommit, held < end {
      table.commit(held, of: log)
      states[log.index].heldCommit = nil
    }
  }

  /// Moves the waiting records below `limit` into the log, in offset order.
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
        guard let offset = progress[progressIndex(log, node)].waiting.firstOffset, offset < limit
        else {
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
      changeQueue(at: progressIndex(log, first.node)) {
        -$0.move(below: end, to: log, of: &table, using: &$1)
      }
    }
  }
}
