// All nodes append to each log without coordination, by three rules:
//
// 1. A node assigns every n-th offset. The lowest offset that it may still assign is its floor,
//    which only rises. A node raises it above each record that it receives, so that the record can
//    appear.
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
  /// For each node, the sum of its floors.
  private var floorSums: [Int64]
  /// The charge of all records, visible or waiting.
  private(set) var recordCharge: Int = 0
  /// The size of the waiting records in wire form.
  public internal(set) var waitingByteCount = 0
  /// Bytes allocated for the waiting records.
  private(set) var waitingFootprint: Int = 0

  struct NodeProgress: ~Copyable {
    /// The node will never again assign a lower offset, and all of its lower records have arrived.
    var floor: Offset
    var waiting = WaitingRecords()
  }

  struct LogState {
    var highWatermark = Offset.first
    /// The highest offset that a client has committed at this node and that was not already known.
    var ownCommit: Offset?
  }

  /// Creates the initial replication state of the node that assigns the offsets in `own`.
  public init(own: NodeShare) {
    self.own = own
    floorSums = Array(repeating: 0, count: own.nodeCount)
  }

  /// Creates the state of a log, unless it exists.
  package mutating func prepare(_ log: LogIndex) {
    while states.count <= log.index {
      states.append(LogState())
      for node in 0..<own.nodeCount {
        progress.append(NodeProgress(floor: node == own.node ? own.first : .first))
      }
      floorSums[own.node] += own.first.floorSumTerm
    }
  }

  func progressIndex(_ log: LogIndex, _ node: Int) -> Int {
    log.index * own.nodeCount + node
  }

  /// Raises a node's floor, unless it is higher already.
  mutating func raiseFloor(of node: Int, to floor: Offset, in log: LogIndex) {
    let index: Int = progressIndex(log, node)
    guard floor > progress[index].floor else { return }
    floorSums[node] += floor.floorSumTerm - progress[index].floor.floorSumTerm
    progress[index].floor = floor
  }

  /// Appends one record to a queue and updates the totals.
  ///
  /// - Parameter append: returns the size of the record.
  @inline(__always)
  mutating func enqueue(at index: Int, _ append: (inout WaitingRecords) -> Int) {
    let byteCount: Int = changeQueue(at: index, append)
    waitingByteCount += byteCount
    recordCharge += Self.charge(ofRecordBytes: byteCount)
  }

  /// Changes a queue of waiting records and updates `waitingFootprint`.
  @inline(__always)
  private mutating func changeQueue<Result>(
    at index: Int, _ change: (inout WaitingRecords) -> Result
  ) -> Result {
    waitingFootprint -= progress[index].waiting.footprint
    defer { waitingFootprint += progress[index].waiting.footprint }
    return change(&progress[index].waiting)
  }
}

extension Offset {
  /// What a floor adds to a sum of floors; it is capped, so that no sum can overflow.
  package var floorSumTerm: Int64 { min(rawValue, 1 << 32) }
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
  public var allocatedByteCount: Int { progress.footprint + states.footprint + waitingFootprint }

  /// Returns the sum of a node's floors over all logs, which falls only if data is lost.
  ///
  /// - Complexity: O(1).
  package func floorSum(of node: Int) -> Int64 { floorSums[node] }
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
    enqueue(at: index) { $0.append(payload, at: offset) }
    raiseFloor(of: own.node, to: Offset(offset.rawValue + Int64(own.nodeCount)), in: log)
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
    guard table.isRaised(byCommitting: offset, of: log) else { return false }
    table.commit(offset, of: log)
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
    guard segment.from <= floor(of: node, in: log) else { return false }
    apply(segment, with: records, in: text, by: node, raisingOwnFloor: true, of: log, of: &table)
    return true
  }

  /// Applies a segment before which no record is missing.
  ///
  /// - Parameter raisingOwnFloor: whether this node's floor rises above the records. It must not
  ///   while this node may lack records of its own, because the floor would deny that they exist.
  package mutating func apply(
    _ segment: ReceivedSegment, with records: ArraySlice<ReceivedRecord>, in text: RawSpan,
    by node: Int, raisingOwnFloor: Bool, of log: LogIndex, of table: inout LogTable
  ) {
    prepare(log)
    let index = progressIndex(log, node)
    let known = progress[index].floor
    for record in records where record.offset >= known {
      let form: RawSpan = text.extracting(record.start..<record.end)
      enqueue(at: index) { $0.append(form: form, at: record.offset) }
    }
    if raisingOwnFloor, let last = records.last { raiseOwnFloor(above: last.offset, in: log) }
    raise(floor: segment.floor, commit: segment.commit, of: node, in: log, of: &table)
  }

  /// Raises this node's floor in a log to the highest floor of any node, and returns whether it
  /// rose.
  package mutating func raiseOwnFloorToPeers(in log: LogIndex, of table: inout LogTable) -> Bool {
    let before: Offset = ownFloor(in: log)
    var highest: Offset = before
    for node in 0..<own.nodeCount { highest = max(highest, floor(of: node, in: log)) }
    guard highest > before else { return false }
    raise(floor: highest, commit: nil, of: own.node, in: log, of: &table)
    return ownFloor(in: log) > before
  }

  /// Raises a node's floor and commit to the given ones, and with them the high watermark.
  mutating func raise(
    floor: Offset, commit: Offset?, of node: Int, in log: LogIndex, of table: inout LogTable
  ) {
    if node != own.node {
      raiseFloor(of: node, to: floor, in: log)
    } else {
      raiseOwnFloor(above: min(Offset(floor.rawValue - 1), .last), in: log)
      // A returned commit may not have reached all other nodes, so this node passes it on.
      if let commit { states[log.index].ownCommit = max(commit, ownCommit(of: log) ?? commit) }
    }
    raiseHighWatermark(of: log, of: &table)
    // The commit may lie beyond the high watermark. A consumer that resumes there only waits.
    if let commit { table.commit(commit, of: log) }
  }

  /// Raises this node's floor, so that it never assigns an offset at or below `offset`.
  mutating func raiseOwnFloor(above offset: Offset, in log: LogIndex) {
    if ownFloor(in: log) <= offset {
      raiseFloor(of: own.node, to: own.next(above: offset), in: log)
    }
  }
}

// MARK: The high watermark

extension ReplicatedLogs {
  /// Raises the high watermark to the lowest floor, and makes the records below it visible.
  mutating func raiseHighWatermark(of log: LogIndex, of table: inout LogTable) {
    var end = progress[progressIndex(log, own.node)].floor
    for node in 0..<own.nodeCount { end = min(end, progress[progressIndex(log, node)].floor) }
    guard end > states[log.index].highWatermark else { return }
    states[log.index].highWatermark = end
    merge(log, below: end, into: &table)
    for node in 0..<own.nodeCount { changeQueue(at: progressIndex(log, node)) { $0.compact() } }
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
      waitingByteCount -= changeQueue(at: progressIndex(log, first.node)) {
        $0.move(below: end, to: log, of: &table)
      }
    }
  }
}
