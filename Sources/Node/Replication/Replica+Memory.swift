import LogStore

// Every node stores every record, and needs room for the records that its peers have acknowledged. So the
// memory limit of the table is divided:
//
// - Clients may fill three quarters of it. Waiting records count once for each node, because during a
//   partition every node may accept as many.
// - Records of peers may fill seven eighths. Beyond that they are not acknowledged, and the peers keep them.
// - The rest is a reserve for replaying the journal, which may lay out the same records differently.

extension Replica {
  /// Returns the memory that the table and the state of replication use.
  func byteCount(with table: borrowing LogTable) -> Int {
    table.chargedByteCount + logs.allocatedByteCount + progressByteCount
  }

  /// Returns whether clients may add this many bytes of records and keys, and this many logs.
  func hasRoomForClients(_ byteCount: Int, newLogCount: Int, in table: borrowing LogTable) -> Bool {
    // The average for existing logs; the pages of the first few are not representative.
    let perLog: Int =
      (table.keyFootprint + logs.stateFootprint + progressByteCount) / max(logs.logCount, 1_024)
    let added: Int = byteCount + newLogCount * perLog
    // A log with waiting records may be new to the other nodes.
    let waiting: Int = logs.waitingFootprint + logs.waitingQueueCount * perLog + added
    return self.byteCount(with: table) + pageReserve + added + peers.count * waiting <= table
      .byteCountMax / 4 * 3
  }

  /// Returns whether peers may add this many bytes of records and keys.
  func hasRoomForPeers(_ byteCount: Int, in table: borrowing LogTable) -> Bool {
    self.byteCount(with: table) + pageReserve + byteCount <= table.byteCountMax / 8 * 7
  }

  /// An upper bound for the pages and segments that one more log or record can allocate.
  private var pageReserve: Int { 256 << 10 + logs.own.nodeCount * 96 << 10 }

  private var progressByteCount: Int { peers.count * logs.logCount * PeerProgress.byteCountPerLog }
}
