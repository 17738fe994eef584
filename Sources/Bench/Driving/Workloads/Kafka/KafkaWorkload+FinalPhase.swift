import MKChecking

// The final phase: every client crashes, restarts, reads every key from the start, and polls until it has
// seen the highest known offset of each.
//
// The differences from Maelstrom, and their reasons:
// 1. Maelstrom assigns all keys at once. A run that is a hundred times longer has tens of thousands, and a
//    poll of all of them would be a line of a megabyte. Here a client assigns the keys in groups, one after
//    another; up to 2,048 keys and about 64 MB of records there is no difference. The clients start at
//    different groups, so that everything is read once as early as possible.
// 2. Ten clients read at a time, and the next starts when one is done. With hundreds at once, a slow node
//    would take more than 5 s to answer such large polls, and the clients would time out.
// 3. If all clients together would read more than 8 million records, or 2 GB, fewer clients read, but at
//    least two. One complete read decides which values are unseen.
// 4. Maelstrom's clients pause between polls. Here they pause only after an empty poll.
// 5. The last client to finish lists the committed offsets, so that every run checks them.
// 6. After an indefinite failure of a poll or its commit, the new client reads the current group again, so that
//    one failure does not leave values unseen. Maelstrom's new client has no keys, so Maelstrom can report
//    `unseen` for a node that is valid here.

/// A client's progress in the final phase.
struct FinalReading {
  /// Which group of keys it reads.
  var group: Int
  /// How many groups it has to read, this one included.
  var groupsLeft: Int
  /// How many keys of its group it has not read to their end; `nil` until the group is assigned.
  var keysLeft: Int?

  /// Records that the client's offset in a key has advanced.
  mutating func move(from previous: Int64, to next: Int64, target: Int64) {
    if let keysLeft, previous <= target && next > target { self.keysLeft = keysLeft - 1 }
  }
}

extension KafkaWorkload {
  private static let groupKeyCountMax = 2048
  private static let groupByteCountMax = 64_000_000
  private static let recordCountMax = 8_000_000
  private static let recordByteCountMax = 2_000_000_000

  private var groupCount: Int {
    (finalKeys.count + groupKeyCount - 1) / groupKeyCount
  }

  /// How many keys a client assigns at a time.
  var groupKeyCount: Int {
    let keyByteCount = recordCount / max(finalKeys.count, 1) * recordByteCount
    return min(max(Self.groupByteCountMax / max(keyByteCount, 1), 1), Self.groupKeyCountMax)
  }

  /// The number of records to read, but at least 1 because it is a divisor.
  private var recordCount: Int { max(acknowledgedCount, 1) }

  /// The approximate size of a record in a reply, in bytes.
  private var recordByteCount: Int {
    12 + (format.payload == .integer ? 0 : format.payloadByteCount)
  }

  var finalSubjectCount: Int { finalKeys.count }

  mutating func beginFinalPhase(clientCount: Int) -> Int {
    finalKeys = (0..<generator.keyCount).filter { generator.highestOffset(ofKey: $0) != nil }
    readingCount = finalKeys.isEmpty ? 0 : finalReaderCount(of: clientCount)
    return readingCount
  }

  /// How many clients read everything.
  private func finalReaderCount(of clientCount: Int) -> Int {
    let byCount = Self.recordCountMax / recordCount
    let bySize = Self.recordByteCountMax / (recordCount * recordByteCount)
    return min(max(min(byCount, bySize), 2), clientCount)
  }

  /// The next poll, the next group of keys, or a pause.
  mutating func nextFinal(by slot: Int, after event: FinalPhaseEvent, _ moment: EndedOperation)
    -> FinalStep<Operation>
  {
    if event == .joined {
      let group: Int = slot % Self.finalClientsAtOnce * groupCount / Self.finalClientsAtOnce
      clients[slot].finalReading = FinalReading(group: group, groupsLeft: groupCount)
    }
    guard var reading: FinalReading = clients[slot].finalReading else { return .done }
    if reading.keysLeft == 0, event != .pauseEnded {
      reading = FinalReading(
        group: (reading.group + 1) % groupCount, groupsLeft: reading.groupsLeft - 1)
      clients[slot].finalReading = reading
      if reading.groupsLeft == 0 { return endReading(of: slot) }
    }
    if reading.keysLeft == nil {
      beginGroup(reading.group, by: slot, moment)
    } else if clients[slot].highestPolled.isEmpty, event != .pauseEnded {
      return .pause
    }
    return .operation(Operation(kind: .poll))
  }

  /// Ends a client's final reads; the last client to finish lists the committed offsets of its last keys.
  private mutating func endReading(of slot: Int) -> FinalStep<Operation> {
    clients[slot].finalReading = nil
    readingCount -= 1
    guard readingCount == 0 else { return .done }
    let keys: [Int] = clients[slot].positions.filter { $0.offset > 0 }.map(\.key)
    return .operation(Operation(kind: .listCommittedOffsets, keys: keys))
  }

  /// Assigns a group of keys, from the start; Maelstrom's client sends nothing for it.
  private mutating func beginGroup(_ group: Int, by slot: Int, _ moment: EndedOperation) {
    let keys: ArraySlice<Int> = finalKeys[(group * groupKeyCount)...].prefix(groupKeyCount)
    clients[slot].positions = keys.map { KeyPosition(key: $0, offset: 0) }
    clients[slot].finalReading?.keysLeft = keys.count
    history.appendAssign(moment, keys: history.keySet(keys.map { KeyNumber($0) }))
  }
}
