import LogStore

// Every node stores every record, so a node may accept only what fits on all of them, without
// asking. The nodes count data by its charge, which is the same everywhere and bounds the memory in
// any layout (`ReplicatedLogs+Charge.swift`). With n nodes and equal limits:
//
// - Each node has an allowance of a 4n-th of the capacity. What it has accepted, and some peer may
//   not have, never exceeds that.
// - A node accepts data only if the allowances of all its peers still fit afterwards.
//
// The last node to accept anything has all data except what its peers' allowances cover, so the
// total fits. That does not hold for a node that has lost data, which is why a recovering node
// accepts nothing that needs memory.

extension Replica {
  /// Returns the memory that the table and the state of replication use.
  func byteCount(with table: borrowing LogTable) -> Int {
    peers.indices.reduce(table.chargedByteCount + state.allocatedByteCount) {
      $0 + peers[$1].allocatedByteCount
    }
  }

  /// Returns the charge of all keys and records that this node has.
  func charge(with table: borrowing LogTable) -> Int {
    state.charge(with: table) + table.logCount * peers.count * Peer.chargePerLog
  }

  /// Returns the charge of logs without records, given the total size of their keys over 8 bytes.
  func charge(ofLogCount count: Int, longKeyByteCount: Int) -> Int {
    state.charge(ofLogCount: count, longKeyByteCount: longKeyByteCount)
      + count * peers.count * Peer.chargePerLog
  }

  /// Returns the charge of a log without records.
  func charge(ofKeyBytes byteCount: Int) -> Int {
    charge(ofLogCount: 1, longKeyByteCount: byteCount > 8 ? byteCount : 0)
  }

  /// The memory that is not charged: the cache of keys, the last pages, and copies during a merge.
  var fixedByteCount: Int { (256 + 96 * state.own.nodeCount) << 10 }

  /// Returns the charge that a node may accept before its peers have acknowledged it.
  func allowance(in table: borrowing LogTable) -> Int {
    max(table.byteCountMax - fixedByteCount, 0) / (4 * state.own.nodeCount)
  }

  /// Returns why clients may not add data of this charge; nil if they may.
  func refusal(ofCharge added: Int, in table: borrowing LogTable) -> Refusal? {
    guard membership != .recovering else { return .recovering }
    let allowance: Int = allowance(in: table)
    guard added <= allowance, hasRoom(forCharge: added + peers.count * allowance, in: table) else {
      return .memoryLimit
    }
    let isUsedUp: Bool = peers.indices.contains { peers[$0].unreplicatedCharge + added > allowance }
    return isUsedUp ? .allowanceUsedUp : nil
  }

  /// Returns whether data of this charge fits on this node.
  ///
  /// It always does if it comes from a peer with the same limit.
  func hasRoom(forCharge added: Int, in table: borrowing LogTable) -> Bool {
    fixedByteCount + charge(with: table) + added <= table.byteCountMax
  }

  /// Warns if the replayed logs exceed the limit, as those of a release before 1.1.0 may.
  mutating func reportExcessCharge(in table: borrowing LogTable) {
    guard !hasRoom(forCharge: 0, in: table) else { return }
    // The allowances of the peers take less than a quarter of the rest.
    let required: Int = fixedByteCount + charge(with: table) / 3 * 4
    errors.append(
      "the logs are charged \(fixedByteCount + charge(with: table)) bytes, which exceeds the limit "
        + "of \(table.byteCountMax), so this node cannot store further records; give all nodes a "
        + "--max-log-bytes above \(required)")
  }

  /// Counts data that the peers may not have against the allowance.
  mutating func addUnreplicated(charge: Int) {
    for index in peers.indices { peers[index].unreplicatedCharge += charge }
  }

  /// Counts everything against the allowance that the journal does not record as acknowledged.
  ///
  /// - Complexity: O(n) in the logs and in the records that are not acknowledged, for each peer.
  mutating func measureUnreplicated(in table: borrowing LogTable) {
    var key: [UInt8] = []
    for index in peers.indices {
      for number in 0..<state.logCount {
        let log: LogIndex = LogIndex(number: number)
        let known: LogProgress = peers[index].progress[log]
        guard !known.hasAcknowledged(state.ownPart(of: log)) else { continue }
        let records: OwnRecords = state.forEachOwnRange(
          of: log, from: known.acknowledgedFloor, byteLimit: .max, of: table
        ) { _ in }
        peers[index].unreplicatedCharge += ReplicatedLogs.charge(
          ofRecordBytes: records.byteCount, recordCount: records.recordCount)
        guard known.acknowledgedFloor == .first, known.acknowledgedCommit == nil else { continue }
        key.removeAll(keepingCapacity: true)
        table.appendKey(of: log, to: &key)
        peers[index].unreplicatedCharge += charge(ofKeyBytes: key.count)
      }
    }
  }
}
