import LogStore

extension Replica {
  /// Checks the state of the node and of each exchange; the simulation calls this after each step.
  ///
  /// - Complexity: O(logs × nodes + messages in flight).
  func checkInvariants(of table: borrowing LogTable) throws(BrokenInvariant) {
    try state.checkInvariants(of: table)
    try BrokenInvariant.require(
      byteCount(with: table) <= fixedByteCount + charge(with: table),
      "the charge bounds the memory")
    try BrokenInvariant.require(
      membership != .conflicted || peers.allSatisfy(\.isHalted),
      "a conflicted node exchanges no updates")
    for number in 0..<state.logCount where membership == .member {
      try BrokenInvariant.require(
        state.lag(behind: state.own.node, in: LogIndex(number: number)) == 0,
        "no record waits for the floor of the member that has it")
    }
    for index in peers.indices { try peers[index].checkInvariants(of: state) }
  }
}

extension Peer {
  fileprivate func checkInvariants(of logs: borrowing ReplicatedLogs) throws(BrokenInvariant) {
    try progress.checkInvariants(logCount: logs.logCount)
    try BrokenInvariant.require(
      byteCountInFlight == sent.reduce(0) { $0 + ($1.isLost ? 0 : $1.byteCount) },
      "the bytes in flight are those of the sent messages that are not lost")
    try BrokenInvariant.require(
      heldByteCount == held.reduce(0) { $0 + $1.body.count }
        && heldByteCount <= options.heldByteCountMax,
      "the held bytes are those of the held messages, and within their limit")
    try BrokenInvariant.require(
      (0...unreplicatedCharge).contains(barrier?.charge ?? 0),
      "a barrier releases no more than the unreplicated charge")
    try BrokenInvariant.require(
      confirmation != .pending || barrier != nil, "a pending confirmation has a barrier")
    for number in 0..<logs.logCount {
      let log: LogIndex = LogIndex(number: number)
      let known: LogProgress = progress[log]
      try BrokenInvariant.require(
        known.acknowledgedFloor <= known.sentFloor
          && known.sentFloor <= logs.floor(of: author(in: logs), in: log),
        "a floor is sent before it is acknowledged, and reached before it is sent")
      try BrokenInvariant.require(
        known.acknowledgedFloor == known.sentFloor
          || sent.contains { !$0.isLost && $0.parts.contains { $0.log == log } },
        "what is sent and not acknowledged is in flight")
    }
  }
}
