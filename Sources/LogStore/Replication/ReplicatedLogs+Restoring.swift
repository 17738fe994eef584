// A restart rebuilds the state by replaying the journal in order; there are no snapshots. The
// node's own floors are not stored, because the replay raises them as the original changes did.

extension ReplicatedLogs {
  /// The number of known logs; they are numbered from 0.
  public var logCount: Int { states.count }

  /// Restores a persisted record; its offset identifies the node that wrote it.
  ///
  /// - Returns: whether it is consistent with the earlier entries.
  public mutating func restore(
    _ payload: RawSpan, at offset: Offset, of log: LogIndex, of table: inout LogTable
  ) -> Bool {
    replay(payload, at: offset, raisingOwnFloor: true, of: log, of: &table)
  }

  /// Replays a record of any node.
  ///
  /// - Parameter raisingOwnFloor: whether a record of another node raises this node's floor.
  /// - Returns: whether it is consistent with the earlier entries.
  package mutating func replay(
    _ payload: RawSpan, at offset: Offset, raisingOwnFloor: Bool, of log: LogIndex,
    of table: inout LogTable
  ) -> Bool {
    guard offset >= .first, offset <= .last else { return false }
    prepare(log)
    let node = Int(offset.rawValue % Int64(own.nodeCount))
    let index = progressIndex(log, node)
    guard offset >= progress[index].floor else { return false }
    enqueue(at: index) { $0.append(payload, at: offset) }
    if node != own.node { raiseFloor(of: node, to: Offset(offset.rawValue + 1), in: log) }
    if node == own.node || raisingOwnFloor { raiseOwnFloor(above: offset, in: log) }
    raiseHighWatermark(of: log, of: &table)
    return true
  }

  /// Restores the persisted floor and committed offset that a peer reported for a log.
  ///
  /// - Returns: whether they are consistent with the earlier entries.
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
    guard floor >= progress[progressIndex(log, node)].floor else { return false }
    raise(floor: floor, commit: commit, of: node, in: log, of: &table)
    return true
  }
}
