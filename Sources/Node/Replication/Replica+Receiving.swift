import FastJSON
import LogStore
import Platform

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
    where !logs.isValid(part.segment, with: message.records[part.records], by: author) {
      throw .invalidOffsets
    }
    isStarted = true
    needsTick = true
    adoptIncarnation(of: message, from: index)
    peers[index].receiveHeader(of: message, byteCount: body.byteCount)
    if message.receiverIncarnation == local.incarnation {
      receiveAcknowledgements(message.acknowledgements, from: index, of: table)
    }
    let wasMember: Bool = membership == .member
    updateMembership(after: message, from: index)

    // A sender that addresses another incarnation, or does not know of a conflict, learns it from the answer.
    let isMisaddressed: Bool = message.receiverIncarnation ?? local.incarnation != local.incarnation
    if isMisaddressed || peers[index].isHalted && message.conflict == nil {
      peers[index].needsResponse = true
    } else if message.number != nil {
      var message: ReplicateMessage = message
      if !apply(&message, in: body, from: index, of: &table) {
        peers[index].hold(HeldMessage(message: message, body: body.copy))
      }
    }
    for other in peers.indices where other == index || !wasMember {
      applyHeldMessages(from: other, of: &table)
    }
  }

  /// Returns the node whose records a message carries.
  private func author(of message: ReplicateMessage, from index: Int) -> Int {
    message.isReturning ? logs.own.node : peers[index].node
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
    var remaining: [ReplicateMessage.Part] = []
    for part in message.parts {
      let isApplied: Bool =
        acceptsUpdates(of: message, from: index)
        && apply(part, of: message, in: body, from: index, of: &table)
      if !isApplied { remaining.append(part) }
    }
    message.parts = remaining
    guard remaining.isEmpty, let number: Int64 = message.number else { return false }
    peers[index].acknowledge(number, byteCount: body.byteCount)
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
    let known: Offset = existing.map { logs.floor(of: author, in: $0) } ?? .first
    let unknown: ArraySlice<ReceivedRecord> = records.drop { $0.offset < known }
    // A floor needs no memory, and may let waiting records move into their log.
    if existing == nil || !unknown.isEmpty {
      let byteCount: Int = (unknown.last?.end ?? 0) - (unknown.first?.start ?? 0) + key.byteCount
      guard hasRoomForPeers(byteCount, in: table) else {
        reportMemoryLimit(from: index)
        return false
      }
    }
    let log: LogIndex = existing ?? table.logIndex(creating: key)
    guard !logs.contradicts(part.segment, with: records, in: body, by: author, of: log, of: table)
    else {
      let incarnation: Int64 = message.isReturning ? local.incarnation : message.incarnation
      halt(conflict: incarnation, with: index, key: table.quotedKey(of: log))
      return false
    }
    let ownFloor: Offset = logs.ownFloor(in: log)
    guard logs.apply(part.segment, with: records, in: body, by: author, of: log, of: &table) else {
      return false
    }
    let floor: Offset = logs.floor(of: author, in: log)
    if floor > known || part.segment.commit != nil {
      journal.addUpdate(
        unknown, in: body, floor: floor, commit: part.segment.commit, by: author, of: key)
    }
    // The log is dirty even if this node's floor has not risen: the peers may not know that floor yet.
    if !records.isEmpty || message.isReturning { markDirty(log) }
    // After a loss, all other nodes are waiting for this node's new floor.
    if message.isPrompt, logs.ownFloor(in: log) > ownFloor {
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
