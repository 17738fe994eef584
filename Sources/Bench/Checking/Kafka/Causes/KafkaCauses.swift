import Platform

// One bug in a node usually produces several anomalies. If the records reveal the bug, it is reported
// instead of each anomaly's usual causes.

/// Diagnoses systematic offset bugs from a whole run.
struct KafkaCauses: KafkaDescribing {
  /// The anomalies that wrong offsets produce; the first that occurred is the one to explain.
  private static let ofOffsets: [KafkaAnomaly] = [
    .duplicate, .inconsistentOffsets, .intNonmonotonicPoll, .nonmonotonicPoll, .lostWrite,
    .intPollSkip, .pollSkip, .nonmonotonicSend, .unseen,
  ]
  /// The anomalies that wrong values produce.
  private static let ofValues: [KafkaAnomaly] = [.noWriter, .realtimeCycle] + ofOffsets

  let history: KafkaHistory
  let table: ValueTable

  /// Records the bugs that the records show.
  ///
  /// - Returns: whether one of them accounts for values that seem never to have been sent.
  /// - Complexity: O(runs + values + distinct polled records).
  func note(in findings: inout KafkaFindings) -> Bool {
    let areSwapped: Bool = areSwapped()
    let shareALog: Bool = keysShareALog()
    if areSwapped {
      findings.note(
        cause: "The pairs in msgs are [message, offset]; they must be [offset, message].",
        of: Self.ofValues)
    }
    if shareALog {
      findings.note(
        cause: "Polls of a key return the records of other keys. Each key needs a log of its own.",
        of: Self.ofValues)
    }
    if repliesCountFromZero() {
      findings.note(
        cause:
          "Polls number the records of each reply from 0. Each record must keep its own offset.",
        of: Self.ofOffsets)
    }
    findings.note(cause: causeOfShift(), of: Self.ofOffsets)
    return areSwapped || shareALog
  }

  // MARK: Misplaced records

  /// Whether a test holds for nearly all records that are not at their acknowledged offsets.
  private func nearlyAllMisplaced(_ test: (KeyNumber, ValueNumber, _ offset: Int64) -> Bool) -> Bool
  {
    var passedCount = 0
    var count = 0
    for (key, places) in table.irregular {
      passedCount += places.count { test(key, table.value(of: $0.id, key: key), $0.offset) }
      count += places.count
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
    var sends: [Int64: UInt32] = [:]
    for id in 0..<table.count where isAcknowledged(ValueID(id)) {
      // Keys with logs of their own have equal offsets.
      if sends.updateValue(table.writer[id], forKey: table.offset[id]) != nil { return false }
    }
    return nearlyAllMisplaced { key, value, offset in
      guard let number = sends[offset] else { return false }
      let send = history.operations[Int(number)]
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
        let first: ShownRecord = history.record(0, of: run)
        guard let id: ValueID = table.id(key: run.key, value: first.value), isAcknowledged(id)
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

  /// Explains a run in which every acknowledged offset differs from the polled one by the same amount.
  private func causeOfShift() -> String? {
    // How much higher the offset in the `send_ok` is.
    var shift: Int64?
    var shiftedIDs: Set<ValueID> = []
    for key in 0..<KeyNumber(history.keyNames.count) {
      let records: [ShownRecord] = history.shown[Int(key)].records
      let places: Range<Int> = table.places(of: PolledRun(key: key, 0..<records.count))
      for (record, id) in zip(records, table.shownIDs[places])
      where id != ValueTable.none && isAcknowledged(id) {
        let (distance, overflows): (Int64, Bool) = table.offset[Int(id)]
          .subtractingReportingOverflow(record.offset)
        guard !overflows, distance != 0, distance == shift ?? distance else { return nil }
        shift = distance
        if shiftedIDs.count < 2 { shiftedIDs.insert(id) }
      }
    }
    guard let shift, shiftedIDs.count > 1 else { return nil }
    return "The offset in send_ok is always \(shift.magnitude) \(shift > 0 ? "higher" : "lower") "
      + "than the offset at which polls return the record."
      + (shift == 1 ? " If it is the length of the log, take it before the append." : "")
  }
}
