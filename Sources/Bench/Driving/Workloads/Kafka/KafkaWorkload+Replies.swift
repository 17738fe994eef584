import Explaining
import Checking
import Cluster
import FastJSON
import Platform

// A client's handling of replies. A poll's records are added to the history and advance the client's offsets;
// an assign replaces its keys.

extension KafkaWorkload {
  mutating func take(
    _ reply: KafkaReply, to request: KafkaRequest, of client: inout KafkaClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolViolationKind]
  ) -> KafkaRequest? {
    switch request {
    case .send: client.offset = reply.offset
    case .poll:
      client.polledAt = time
      takeRecords(reply, of: &client, in: line, faults: &faults)
      // Maelstrom's client commits after each nonempty poll.
      return client.highestPolled.isEmpty ? nil : .commitOffsets
    case .commitOffsets: break
    case .listCommittedOffsets:
      if !client.committed.isEmpty { checkCommits(of: &client, in: line, faults: &faults) }
      assign(&client)
    }
    return nil
  }

  // MARK: Polls

  /// Adds the records of a poll to the history, and advances the client's offsets past them.
  private mutating func takeRecords(
    _ reply: KafkaReply, of client: inout KafkaClient, in line: InputBuffer.Line,
    faults: inout [ProtocolViolationKind]
  ) {
    var cursor = 0
    history.beginPolled()
    for index in reply.polledKeys.indices {
      let polled = reply.polledKeys[index]
      guard let key = polled.key, key < history.keyNames.count else {
        faults.append(.foreignKey)
        continue
      }
      if polled.recordCount == 0 {
        history.appendPolledNothing(key: KeyNumber(truncatingIfNeeded: key))
        continue
      }
      let highest = takeRecords(of: polled, in: reply, KeyNumber(truncatingIfNeeded: key), line)
      // `txn-offsets` starts from 0, so no lower offset is committed.
      client.highestPolled.append(KeyPosition(key: key, offset: max(highest, 0)))
      client.move(
        key: key, to: max(highest, -1) &+ 1, target: target(ofKey: key), cursor: &cursor)
    }
    client.polled = history.endPolled()
  }

  /// Puts the records of one key into the history.
  ///
  /// - Returns: the highest of their offsets.
  private mutating func takeRecords(
    of polled: KafkaReply.PolledKey, in reply: KafkaReply, _ key: KeyNumber,
    _ line: InputBuffer.Line
  ) -> Int64 {
    polledRecords.removeAll(keepingCapacity: true)
    var highest = Int64.min
    for place in polled.firstRecord..<polled.firstRecord + polled.recordCount {
      let record = reply.records[place]
      highest = max(highest, record.offset)
      polledRecords.append(ShownRecord(offset: record.offset, value: value(of: record, line)))
    }
    history.appendPolled(key: key, polledRecords)
    return highest
  }

  private mutating func value(of record: KafkaReply.Record, _ line: InputBuffer.Line) -> ValueNumber
  {
    if let integer = record.integer, let value = payloads.value(of: integer) { return value }
    let payload = line.bytes.extracting(record.payload)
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
  private func assign(_ client: inout KafkaClient) {
    // If polls miss records, an assign names every key with such a record: thousands in a long run.
    var offsets: [Int: Int64] = [:]
    for position in client.positions.reversed() { offsets[position.key] = position.offset }
    client.positions.removeAll(keepingCapacity: true)
    for key in client.keysToAssign {
      client.positions.append(KeyPosition(key: key, offset: offsets[key] ?? 0))
    }
  }
}

extension ProtocolViolationKind {
  static let foreignKey = ProtocolViolationKind(
    "foreign-key", .leavesVerdictOpen, "A poll returns a key that was never written.",
    verdictOfMaelstrom: "Maelstrom finds values that were never sent: its verdict is unknown.")
}
