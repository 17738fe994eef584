import LogStore

/// What this node waits for from one peer.
struct PeerLag {
  /// The number of logs in which records wait for the peer's floor.
  var logCount: Int = 0
  /// The log in which that floor is furthest behind.
  var worst: (log: LogIndex, offsetCount: Int64)?
  /// The number of logs with records or a commit of this node that the peer has not acknowledged.
  ///
  /// Floors do not count, because they keep rising while other nodes accept sends.
  var unreplicatedLogCount: Int = 0
}

extension Replica {
  /// Measures the lag of a peer in one pass over the logs.
  ///
  /// - Complexity: O(logs × nodes), and O(n) in the visible records above the acknowledged floors.
  func lag(of peer: Peer, in table: borrowing LogTable) -> PeerLag {
    let hasWaitingRecords: Bool = state.waitingByteCount > 0
    let isReplicating: Bool = peer.mode == .replicating
    // Whatever the peer lacks is then dirty or in flight.
    let isEverythingQueued: Bool = isReplicating && peer.oversizedLogs.isEmpty
    var lag: PeerLag = PeerLag()
    for number in 0..<state.logCount {
      let log: LogIndex = LogIndex(number: number)
      let offsetCount: Int64 = hasWaitingRecords ? state.lag(behind: peer.node, in: log) : 0
      if offsetCount > 0 { lag.logCount += 1 }
      if offsetCount > lag.worst?.offsetCount ?? 0 { lag.worst = (log, offsetCount) }
      let known: LogProgress = isReplicating ? peer.progress[log] : LogProgress()
      if isEverythingQueued, known.isIdle { continue }
      if hasUnreplicatedData(in: log, beyond: known, of: table) { lag.unreplicatedLogCount += 1 }
    }
    return lag
  }

  private func hasUnreplicatedData(
    in log: LogIndex, beyond known: LogProgress, of table: borrowing LogTable
  ) -> Bool {
    if state.hasOwnRecords(in: log, from: known.acknowledgedFloor, of: table) { return true }
    let commit: SentMessage.Part = .init(log: log, floor: .first, commit: state.ownCommit(of: log))
    return !known.hasAcknowledged(commit)
  }
}
