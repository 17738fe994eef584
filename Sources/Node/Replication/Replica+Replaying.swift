import LogStore
import MKPlatform

extension Replica {
  /// The number of the first message of this start.
  ///
  /// A journal that is restored from a backup repeats a start, so the number has a random part.
  private var firstMessageNumber: Int64 {
    guard startCount > 0 else { return 1 }
    return Int64(startCount) * ReplicationOptions.messageCountPerStart + newIncarnation
      % (ReplicationOptions.messageCountPerStart / 2)
  }

  /// Replays a record of any node.
  ///
  /// - Returns: false if the record contradicts earlier entries.
  mutating func replay(
    _ payload: RawSpan, at offset: Offset, of key: RawSpan, of table: inout LogTable
  ) -> Bool {
    state.replay(
      payload, at: offset, raisingOwnFloor: membership == .member || !hasReplayedMembership,
      of: table.logIndex(creating: key), of: &table)
  }

  /// Replays a journal entry that is neither a record nor a commit.
  ///
  /// - Returns: false if the entry is unknown, or contradicts earlier ones.
  mutating func replay(_ kind: JournalEntryKind, _ bytes: RawSpan, of table: inout LogTable) -> Bool
  {
    if kind == .membership {
      guard bytes.byteCount == 1, let found: Membership = Membership(rawValue: bytes.byte(at: 0))
      else {
        return false
      }
      membership = found
      hasReplayedMembership = true
      return true
    }
    if kind == .raiseOfOwnFloors { return bytes.byteCount == 0 && raiseOwnFloors(of: &table) }
    guard let entry: ReplicationEntry = ReplicationEntry(kind, bytes) else { return false }
    let key: RawSpan = ReplicationEntry.key(in: bytes)
    if let index: Int = peers.firstIndex(where: { $0.node == entry.node }) {
      return replay(entry, of: key, aboutPeer: index, of: &table)
    }
    guard entry.node == state.own.node else { return false }
    switch entry.subject {
    case .ownIncarnation:
      guard startCount == 0 || local.incarnation == entry.value || membership == .recovering else {
        return false
      }
      local.incarnation = entry.value
      startCount += 1
      return true
    case .received: return replayFloor(entry, of: key, of: &table)
    default: return false
    }
  }

  private mutating func replay(
    _ entry: ReplicationEntry, of key: RawSpan, aboutPeer index: Int, of table: inout LogTable
  ) -> Bool {
    switch entry.subject {
    case .ownIncarnation: return false
    case .peerIncarnation:
      if peers[index].incarnation != entry.value { peers[index].adopt(entry.value, logCount: 0) }
      return true
    default:
      // Updates are exchanged only after the peer's records have been returned.
      if peers[index].mode == .returning { peers[index].begin(.replicating, logCount: 0) }
    }
    if entry.subject == .received {
      // Releases before 1.1.0 did not record the end of `joining`, before which they applied
      // nothing.
      if !hasReplayedMembership { membership = .member }
      return replayFloor(entry, of: key, of: &table)
    }
    let log: LogIndex = table.logIndex(creating: key)
    let floor: Offset = Offset(entry.value)
    guard floor <= state.ownFloor(in: log) else { return false }
    // In journals of releases before 1.1.0, this can be the first entry of a log.
    state.prepare(log)
    peers[index].progress.markAcknowledged(
      SentMessage.Part(log: log, floor: floor, commit: entry.commit))
    return true
  }

  private mutating func replayFloor(
    _ entry: ReplicationEntry, of key: RawSpan, of table: inout LogTable
  ) -> Bool {
    state.replay(
      floor: Offset(entry.value), commit: entry.commit, of: entry.node,
      in: table.logIndex(creating: key), of: &table)
  }

  /// Starts journaling after the replay, which may have been empty.
  ///
  /// - Parameters:
  ///   - isIntact: false if a power failure may have removed the last entries.
  ///   - batch: receives the entries that record this start.
  mutating func finishReplay(
    isIntact: Bool, of table: borrowing LogTable, addingTo batch: inout JournalBatch
  ) {
    precondition(startCount < 1 << 30, "the message numbers are exhausted")
    journal.isEnabled = true
    journal.exchangeEntries(with: &batch)
    defer { journal.exchangeEntries(with: &batch) }
    journal.add(ReplicationEntry(.ownIncarnation, node: state.own.node, value: local.incarnation))
    measureUnreplicated(in: table)
    reportExcessCharge(in: table)
    for index in peers.indices {
      // Logs without an update are skipped when the next message is built.
      peers[index].progress.markAllDirty(logCount: state.logCount)
      peers[index].firstNumber = firstMessageNumber
      peers[index].nextNumber = firstMessageNumber
      peers[index].floorSumAtStart =
        state.floorSum(of: state.own.node) + state.floorSum(of: peers[index].node)
    }
    switch membership {
    case .conflicted:
      haltAllPeers()
      errors.append(Self.conflictDescription)
    case _ where !isIntact:
      beginRecovery()
      logLines.append(
        "this node ended with unsynced entries, and the machine was restarted or its boot ID is "
          + "unknown, so the node may have lost data; " + Self.recoveryDescription)
    case .recovering:
      beginRecovery()
      logLines.append("this node has not finished its recovery; " + Self.recoveryDescription)
    case .joining where !hasReplayedMembership: setMembership(.joining)
    case .joining: break
    case .member: for index in peers.indices { peers[index].confirmation = .none }
    }
  }
}
