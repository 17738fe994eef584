import FastJSON
import MKChecking
import MKCluster
import MKPlatform

// A client's handling of replies. A poll's records are added to the history and advance the client's offsets;
// an assign replaces its keys.

extension KafkaWorkload {
  mutating func receive(
    _ reply: KafkaReply, in line: RawSpan, to operation: inout Operation,
    _ context: inout ReplyContext
  ) {
    switch operation.kind {
    case .send: operation.offset = reply.offset
    case .poll:
      // Release the client's positions, so that they are advanced in place.
      operation.offsets = nil
      operation.polledAt = context.time
      operation.polled = receiveRecords(reply, in: line, &context)
      guard operation.commits, !clients[context.slot].highestPolled.isEmpty else { return }
      operation.kind = .commitOffsets
      operation.offsets = clients[context.slot].highestPolled
      context.continues = true
    case .commitOffsets: break
    case .listCommittedOffsets:
      let keyCount: Int = history.keyNames.count
      operation.offsets = reply.committed.filter { $0.key < keyCount }
      assign(operation.keys, to: context.slot)
    }
  }

  // MARK: Polls

  /// Adds the records of a poll to the history, and advances the client's offsets past them.
  private mutating func receiveRecords(
    _ reply: KafkaReply, in line: RawSpan, _ context: inout ReplyContext
  ) -> PolledRecords {
    var cursor: Int = 0
    history.beginPolled()
    for polled in reply.polledKeys {
      guard let key: Int = key(of: polled, in: line) else {
        context.violations.append(.foreignKey)
        continue
      }
      if polled.records.isEmpty {
        history.appendPolledNothing(key: KeyNumber(truncatingIfNeeded: key))
        continue
      }
      polledRecords.removeAll(keepingCapacity: true)
      var highest: Int64 = -1
      for index in polled.records {
        let record: KafkaReply.Record = reply.records[index]
        highest = max(highest, record.offset)
        polledRecords.append(ObservedRecord(offset: record.offset, value: value(of: record, line)))
      }
      history.appendPolled(key: KeyNumber(truncatingIfNeeded: key), polledRecords)
      if isImporting { continue }
      // `txn-offsets` starts from 0, so no lower offset is committed.
      clients[context.slot].highestPolled.append(KeyPosition(key: key, offset: max(highest, 0)))
      let target: Int64 = target(ofKey: key)
      clients[context.slot].move(key: key, to: highest &+ 1, target: target, cursor: &cursor)
    }
    return history.endPolled()
  }

  /// The number of a polled key; `nil` if the bench has not created it.
  private mutating func key(of polled: KafkaReply.PolledKey, in line: RawSpan) -> Int? {
    if isImporting { return Int(history.key(named: JSONScanner(line).text(of: polled.name))) }
    return polled.key ?? .max < history.keyNames.count ? polled.key : nil
  }

  private mutating func value(of record: KafkaReply.Record, _ line: RawSpan) -> ValueNumber {
    if let integer = record.integer, let value = payloads.value(of: integer) { return value }
    let payload = line.extracting(record.payload)
    return payloads.value(of: payload) ?? history.inventedValue(payload.copy)
  }

  /// The offset that the final phase waits for.
  private func target(ofKey key: Int) -> Int64 { generator.highestOffset(ofKey: key) ?? -1 }

  // MARK: Assigns

  /// Replaces the client's keys with those of its assign; retained keys keep their offsets, and new ones
  /// start at 0.
  ///
  /// Maelstrom's client is meant to start at the committed offset, but looks for it outside `offsets` in the
  /// reply and never finds it.
  private mutating func assign(_ keys: [Int], to slot: Int) {
    // If polls miss records, an assign names every key with such a record: thousands in a long run.
    var offsets: [Int: Int64] = [:]
    for position in clients[slot].positions.reversed() { offsets[position.key] = position.offset }
    clients[slot].positions = keys.map { KeyPosition(key: $0, offset: offsets[$0] ?? 0) }
  }
}

extension ProtocolViolationKind {
  static let foreignKey = ProtocolViolationKind(
    "foreign-key", .leavesVerdictOpen, "A poll returns a key that was never written.",
    verdictOfMaelstrom: "Maelstrom finds values that were never sent, so its verdict is unknown.")
}
