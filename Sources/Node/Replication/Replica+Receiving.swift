import FastJSON
import LogStore
import MKPlatform

extension Replica {
  /// Processes a message of the peer at `index`.
  ///
  /// - Parameter body: the bytes that the message was parsed from.
  /// - Throws: `invalidOffsets`; the message has had no effect then.
  mutating func receive(
    _ message: ReplicateMessage, in body: RawSpan, from index: Int, of table: inout LogTable
  ) throws(ReplicateError) {
    let author: Int = author(of: message, from: index)
    for part in message.parts
    where !state.isValid(part.segment, with: message.records[part.records], by: author) {
      throw .invalidOffsets
    }
    isStarted = true
    needsTick = true
    adoptIncarnation(of: message, from: index)
    peers[index].receiveHeader(of: message, byteCount: body.byteCount)
    receiveConflict(of: message, from: index)
    detectLoss(from: message, of: index)
    if message.receiverIncarnation == local.incarnation {
      receiveAcknowledgements(message.acknowledgements, from: index, of: table)
      trackRecovery(in: message, byteCount: body.byteCount, from: index)
      // A joining node can become a member before it applies the updates.
      finishJoiningOrRecovery(of: &table)
      receiveUpdates(of: message, in: body, from: index, of: &table)
    } else if message.receiverIncarnation == nil, message.parts.isEmpty,
      let number: Int64 = message.number
    {
      // A greeting of a peer that has not received anything from this node yet.
      peers[index].acknowledge(number, with: .probe, byteCount: body.byteCount)
    } else {
      // The message may be older than this incarnation, and its sender may have lost its updates
      // since. If the sender is current, it learns the incarnation from the answer and sends them
      // again.
      peers[index].needsResponse = true
    }
    if peers[index].isHalted, message.conflict == nil { peers[index].needsResponse = true }
    let (hasOwnRecords, chargeMax): (Bool, Int) = (hasOwnRecords, allowance(in: table) / 16)
    for other in peers.indices {
      peers[other].advanceBarrier(of: state, hasOwnRecords: hasOwnRecords, chargeMax: chargeMax)
    }
    finishJoiningOrRecovery(of: &table)
  }

  /// Applies the updates of a message and of the held messages, and holds those that must wait.
  private mutating func receiveUpdates(
    of message: ReplicateMessage, in body: RawSpan, from index: Int, of table: inout LogTable
  ) {
    var message: ReplicateMessage = message
    if message.number != nil, !apply(&message, in: body, from: index, of: &table) {
      peers[index].hold(HeldPeerMessage(message: message, body: body.copy))
    }
    applyHeldMessages(from: index, of: &table)
  }

  /// Returns the node whose records a message carries.
  private func author(of message: ReplicateMessage, from index: Int) -> Int {
    message.isReturning ? state.own.node : peers[index].node
  }

  private mutating func receiveAcknowledgements(
    _ numbers: [Int64], from index: Int, of table: borrowing LogTable
  ) {
    for number in numbers {
      let parts: [SentMessage.Part] = peers[index].receiveAcknowledgement(of: number)
      guard peers[index].mode == .replicating else { continue }
      for part in parts { journal.addAcknowledgement(of: part, by: peers[index].node, of: table) }
    }
  }

  /// Applies the held messages in the order in which they were sent, and holds those again that must wait.
  ///
  /// One pass suffices, because a message builds only on earlier ones, or on a retransmission that has just
  /// been applied.
  private mutating func applyHeldMessages(from index: Int, of table: inout LogTable) {
    guard peers[index].heldByteCount > 0 else { return }
    for var held in peers[index].removeHeldMessages() {
      let body: [UInt8] = held.body
      if !apply(&held.message, in: body.bytes, from: index, of: &table) {
        peers[index].holdAgain(held)
      }
    }
  }

  /// Applies the parts of a numbered message that can be applied, and removes them from it.
  ///
  /// - Returns: whether no part is left; the message is then acknowledged.
  private mutating func apply(
    _ message: inout ReplicateMessage, in body: RawSpan, from index: Int, of table: inout LogTable
  ) -> Bool {
    let content: Peer.Content =
      if message.parts.isEmpty {
        .probe
      } else if message.isReturning {
        .returnedData
      } else {
        .updates
      }
    var remaining: [ReplicateMessage.Part] = []
    for part in message.parts {
      let isApplied: Bool =
        peers[index].acceptsUpdates(of: message)
        && apply(part, of: message, in: body, from: index, of: &table)
      if !isApplied { remaining.append(part) }
    }
    message.parts = remaining
    guard remaining.isEmpty, let number: Int64 = message.number else { return false }
    peers[index].acknowledge(number, with: content, byteCount: body.byteCount)
    return true
  }

  /// Applies the update of one log.
  ///
  /// - Returns: false if earlier records are missing, if memory is short, or if the update is in conflict.
  private mutating func apply(
    _ part: ReplicateMessage.Part, of message: ReplicateMessage, in body: RawSpan, from index: Int,
    of table: inout LogTable
  ) -> Bool {
    let author: Int = author(of: message, from: index)
    let key: RawSpan = message.key(of: part, in: body)
    let records: ArraySlice<ReceivedRecord> = message.records[part.records]
    let existing: LogIndex? = table.logIndex(of: key)
    let known: Offset = existing.map { state.floor(of: author, in: $0) } ?? .first
    guard part.segment.from <= known else {
      if part.startsAtAcknowledgedFloor { recoverFromOutdatedJournal(shownBy: index) }
      return false
    }
    if let log: LogIndex = existing,
      state.contradicts(part.segment, with: records, in: body, by: author, of: log, of: table)
    {
      let incarnation: Int64 = message.isReturning ? local.incarnation : message.incarnation
      halt(conflict: incarnation, with: index, key: table.quotedKey(of: log))
      return false
    }
    let unknown: ArraySlice<ReceivedRecord> = records.drop { $0.offset < known }
    let added: Int = unknown.reduce(existing == nil ? charge(ofKeyBytes: key.byteCount) : 0) {
      $0 + ReplicatedLogs.charge(ofRecordBytes: $1.end - $1.start + 1)
    }
    guard added == 0 || hasRoom(forCharge: added, in: table) else {
      reportMemoryLimit(from: index)
      return false
    }
    // The node that accepted this data may have lost it, so it counts as this node's.
    if message.isReturning || existing == nil && membership == .recovering {
      addUnreplicated(charge: added)
    }
    let log: LogIndex = existing ?? table.logIndex(creating: key)
    let ownFloor: Offset = state.ownFloor(in: log)
    state.apply(
      part.segment, with: records, in: body, by: author, raisingOwnFloor: membership == .member,
      of: log, of: &table)
    let floor: Offset = state.floor(of: author, in: log)
    if existing == nil || floor > known || part.segment.commit != nil {
      journal.addUpdate(
        unknown, in: body, floor: floor, commit: part.segment.commit, by: author, of: key)
    }
    // The log is dirty even if this node's floor has not risen: the peers may not know that floor yet.
    if !records.isEmpty || message.isReturning { markDirty(log) }
    // After a loss, all other nodes are waiting for this node's new floor.
    if message.isPrompt, state.ownFloor(in: log) > ownFloor {
      for other in peers.indices { peers[other].isUrgent = true }
    }
    return true
  }

  private mutating func reportMemoryLimit(from index: Int) {
    guard !hasReportedMemoryLimit else { return }
    hasReportedMemoryLimit = true
    errors.append(
      "cannot store further records of \(peers[index].displayName), so they stay invisible; "
        + "restart this node with a higher --max-log-bytes")
  }
}
