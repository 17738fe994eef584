// A restart replays the journal in order, which rebuilds the state; there are no snapshots. The node's
// own floors are not stored: each lies just above all records that the node has given or heard of.

extension ReplicatedLogs {
  /// The number of known logs; they are numbered from 0.
  public var logCount: Int { states.count }

  /// Takes a record that was kept; its offset tells which node gave it.
  ///
  /// - Returns: whether it is consistent with the earlier entries.
  public mutating func restore(
    _ payload: RawSpan, at offset: Offset, of log: LogIndex, of table: inout LogTable
  ) -> Bool {
    guard offset >= .first, offset <= .last else { return false }
    prepare(log)
    let node = Int(offset.rawValue % Int64(own.nodeCount))
    let place = place(log, node)
    guard offset >= standings[place].floor else { return false }
    changeQueue(at: place) { $0.append(payload, at: offset, using: &$1) }
    if node == own.node {
      standings[place].floor = own.next(above: offset)
    } else {
      standings[place].floor = Offset(offset.rawValue + 1)
      raiseOwnFloor(above: offset, in: log)
    }
    raiseVisibleEnd(of: log, of: &table)
    return true
  }

  /// Takes how far another node's part of a log was known, and a commit that it had told of.
  ///
  /// - Returns: whether it is consistent with the earlier entries.
  public mutating func restore(
    floor: Offset, commit: Offset?, of node: Int, in log: LogIndex, of table: inout LogTable
  ) -> Bool {
    node != own.node && replay(floor: floor, commit: commit, of: node, in: log, of: &table)
  }

  /// Replays the floor and the commit of any node; this node's own are those that a peer has returned.
  ///
  /// - Returns: whether they are consistent with the earlier entries.
  package mutating func replay(
    floor: Offset, commit: Offset?, of node: Int, in log: LogIndex, of table: inout LogTable
  ) -> Bool {
    guard node >= 0, node < own.nodeCount,
      floor.rawValue <= Offset.last.rawValue + Int64(own.nodeCount)
    else { return false }
    prepare(log)
    guard floor >= standings[place(log, node)].floor else { return false }
    raise(floor: floor, commit: commit, of: node, in: log, of: &table)
    return true
  }
}
