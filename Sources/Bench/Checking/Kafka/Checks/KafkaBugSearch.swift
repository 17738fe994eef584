import MKPlatform

// One bug in a node usually produces several anomalies. If the records reveal the bug, it is reported
// instead of each anomaly's likely causes.

/// Diagnoses systematic bugs from a whole run.
struct KafkaBugSearch {
  let history: KafkaHistory
  let table: ValueTable

  /// - Complexity: O(runs + values + distinct polled records).
  func bugs() -> [KafkaBug] {
    var bugs: [KafkaBug] = []
    if areSwapped() { bugs.append(.swappedPairs) }
    if keysShareALog() { bugs.append(.sharedLog) }
    if repliesCountFromZero() { bugs.append(.repliesCountFromZero) }
    if let shift: Int64 = constantShift() { bugs.append(.shiftedOffsets(shift)) }
    if let bug: KafkaBug = failureOfPolls() { bugs.append(bug) }
    return bugs
  }

  /// The request that is to blame if no poll with records succeeded.
  private func failureOfPolls() -> KafkaBug? {
    func hasPoll(ok: Bool, _ test: (KafkaOperation) -> Bool = { _ in true }) -> Bool {
      history.operations.contains { $0.kind == .poll && ($0.outcome == .ok) == ok && test($0) }
    }
    func hasRecords(_ poll: KafkaOperation) -> Bool {
      history.runs[poll.polled.range].contains { $0.count > 0 }
    }
    if hasPoll(ok: true, hasRecords) { return nil }
    if hasPoll(ok: false, \.isPollWithCommit) { return .failedCommits }
    let hasUnrecordedFailure: Bool = hasPoll(ok: false) { $0.exchangeCount == 0 }
    return hasUnrecordedFailure && hasPoll(ok: true) ? .failedPollsOrCommits : nil
  }

  // MARK: Misplaced records

  /// Whether a test holds for nearly all records that are not at their acknowledged offsets.
  private func nearlyAllMisplaced(_ test: (KeyNumber, ValueNumber, _ offset: Int64) -> Bool) -> Bool
  {
    var passedCount = 0
    var count = 0
    for (key, entries) in table.irregular {
      passedCount += entries.count { test(key, table.value(of: $0.id, key: key), $0.offset) }
      count += entries.count
    }
    return passedCount > 1 && (count - passedCount) * 10 < passedCount
  }

  /// Whether polls list records as `[message, offset]`.
  private func areSwapped() -> Bool {
    nearlyAllMisplaced { key, value, offset in
      let message =
        history.inventedPayload(value).map { Int64(String(decoding: $0, as: UTF8.self)) }
        ?? Int64(value)
      guard let sent = UInt32(exactly: offset), let id = table.id(key: key, value: sent) else {
        return false
      }
      return table.hasOffset[Int(id)] && table.offset[Int(id)] == message
    }
  }

  /// Whether polls of a key return the records that other keys have at those offsets.
  private func keysShareALog() -> Bool {
    var sends: [Int64: Int] = [:]
    for id in 0..<ValueID(table.count) where table.isAcknowledged(id) {
      // Keys with logs of their own have equal offsets.
      guard sends[table.offset[Int(id)]] == nil else { return false }
      sends[table.offset[Int(id)]] = table.send(of: id)
    }
    return nearlyAllMisplaced { key, value, offset in
      guard let number = sends[offset] else { return false }
      let send = history.operations[number]
      return send.key != key && send.value == value
    }
  }

  // MARK: Offsets in poll_ok

  /// Whether replies begin at offset 0 wherever in the log they begin.
  ///
  /// Each node is compared only with itself: nodes with logs of their own differ at offset 0 too.
  private func repliesCountFromZero() -> Bool {
    // The first value that each node returned at offset 0 of each key.
    var firsts: [UInt64: ValueID] = [:]
    var wrongCount: Int = 0
    var rightCount: Int = 0
    for poll in history.operations where poll.kind == .poll && poll.outcome == .ok {
      for run in history.runs[poll.polled.range] where run.count > 0 {
        let first: ObservedRecord = history.record(0, of: run)
        guard let id: ValueID = table.id(key: run.key, value: first.value), table.isAcknowledged(id)
        else {
          continue
        }
        let isRight: Bool = first.offset == table.offset[Int(id)]
        guard first.offset == 0 else {
          if isRight { rightCount += 1 }
          continue
        }
        let name: UInt64 = UInt64(run.key) << 16 | UInt64(poll.node)
        if firsts[name] == nil { firsts[name] = id }
        if firsts[name] != id, !isRight { wrongCount += 1 }
      }
    }
    return wrongCount > 1 && rightCount * 10 < wrongCount
  }

  // MARK: Offsets in send_ok

  /// How much higher every acknowledged offset is than the polled one, if all differ by the same amount.
  private func constantShift() -> Int64? {
    var shift: Int64?
    var shiftedIDs: Set<ValueID> = []
    for key in 0..<KeyNumber(history.keyNames.count) {
      let records: [ObservedRecord] = history.observed[Int(key)].records
      let slots: Range<Int> = table.slots(of: PolledRun(key: key, 0..<records.count))
      for (record, id) in zip(records, table.observedIDs[slots])
      where id != ValueTable.none && table.isAcknowledged(id) {
        let (distance, overflows): (Int64, Bool) = table.offset[Int(id)]
          .subtractingReportingOverflow(record.offset)
        guard !overflows, distance != 0, distance == shift ?? distance else { return nil }
        shift = distance
        if shiftedIDs.count < 2 { shiftedIDs.insert(id) }
      }
    }
    return shiftedIDs.count > 1 ? shift : nil
  }

  // MARK: Records of an earlier run

  /// Finds the first value in the generator's form that a poll returned before it was sent, below every
  /// offset acknowledged for its key in this run.
  ///
  /// A node that is started on the directory of an earlier run returns that run's records below the new
  /// ones. To the checks they look like duplicates and like values that were never sent.
  ///
  ///     offset   0   1   2   3 │ 4   5        a poll returns value 3 at offset 2,
  ///     value    1   2   3   4 │ 1   2        though this run has sent only 1 and 2
  func earlierRecord() -> KafkaFinding? {
    for key in table.irregular.keys.sorted(on: \.self) {
      let acknowledged: [ValueID] = table.ids(of: key).filter(table.isAcknowledged)
      guard let lowest: Int64 = acknowledged.map({ table.offset[Int($0)] }).min() else { continue }
      for entry in table.irregular[key] ?? [] where entry.offset < lowest {
        guard history.inventedPayload(table.value(of: entry.id, key: key)) == nil,
          let poll: Int = table.firstPoll(of: entry.id, atIrregular: entry.offset)
        else { continue }
        let sent: Int64? = table.send(of: entry.id).map { history.operations[$0].invoked }
        if history.operations[poll].completed < sent ?? .max {
          return .earlierRecord(
            entry.id, offset: entry.offset, poll: poll, lowestAcknowledged: lowest)
        }
      }
    }
    return nil
  }
}
