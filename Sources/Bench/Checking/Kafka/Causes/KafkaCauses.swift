import Platform

// One mistake of a node usually shows as several anomalies. If the records reveal the mistake, it
// is reported instead of each anomaly's usual causes.

/// Finds what is wrong with the offsets of a whole run.
struct KafkaCauses: KafkaTelling {
  private static let ofOffsets: [KafkaAnomaly] = [
    .inconsistentOffsets, .duplicate, .intNonmonotonicPoll, .nonmonotonicPoll, .intPollSkip,
    .pollSkip, .lostWrite, .unseen, .nonmonotonicSend,
  ]

  let history: KafkaHistory
  let table: ValueTable

  /// - Complexity: O(records of the keys that have irregular places).
  func note(in findings: inout KafkaFindings) {
    if areSwapped() {
      findings.note(
        cause: "The pairs in msgs are [message, offset]; they have to be [offset, message].",
        of: KafkaAnomaly.allCases)
    }
    if keysShareALog() {
      findings.note(
        cause: "Polls of a key return the records of other keys: each key has a log of its own.",
        of: KafkaAnomaly.allCases)
    }
    let payload = table.strays.lazy.compactMap { history.inventedPayload($0.value) }.first
    findings.note(cause: ChangedForm.cause(of: payload), of: [.noWriter, .lostWrite, .unseen])
    if repliesCountFromZero() {
      findings.note(
        cause:
          "Polls count the records of each reply from 0; the first has the offset at which it was stored.",
        of: Self.ofOffsets)
    }
    findings.note(cause: causeOfShift(), of: Self.ofOffsets)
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
  func keysShareALog() -> Bool {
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

  /// Whether several records of a key stand at offset 0, each where a reply begins.
  private func repliesCountFromZero() -> Bool {
    var firsts = [ValueID](repeating: ValueTable.none, count: history.keyNames.count)
    var otherCount = 0
    var rightCount = 0
    for run in history.runs where run.count > 0 {
      let first = history.record(0, of: run)
      guard let id = table.id(key: run.key, value: first.value), isAcknowledged(id) else {
        continue
      }
      if first.offset == 0 {
        if firsts[Int(run.key)] == ValueTable.none { firsts[Int(run.key)] = id }
        if firsts[Int(run.key)] != id { otherCount += 1 }
      } else if first.offset == table.offset[Int(id)] {
        rightCount += 1
      }
    }
    return otherCount > 1 && rightCount * 10 < otherCount
  }

  // MARK: Offsets in send_ok

  /// Explains values that were acknowledged at one offset, and polled at exactly one other.
  private func causeOfShift() -> String? {
    // The distance is how much higher the offset in the `send_ok` is.
    var first: (id: ValueID, key: KeyNumber, polled: Int64, distance: Int64)?
    var isConstant = true
    for key in table.irregular.keys.sorted(on: \.self) {
      var polled: [ValueID: Int] = [:]
      let records = history.shown[Int(key)].records
      let places = table.places(of: PolledRun(key: key, 0..<records.count))
      for (record, id) in zip(records, table.shownIDs[places])
      where id != ValueTable.none && isAcknowledged(id) {
        // A record that polls show at two offsets is stored twice.
        let earlier = polled.updateValue(Int(record.offset), forKey: id)
        if let earlier, earlier != record.offset { return nil }
      }
      for id in table.ids(of: key) {
        guard let offset = polled[id].map({ Int64($0) }) else { continue }
        let (distance, overflows) = table.offset[Int(id)].subtractingReportingOverflow(offset)
        if first == nil, !overflows, distance != 0 { first = (id, key, offset, distance) }
        if overflows || distance != first?.distance { isConstant = false }
      }
    }
    guard let first else { return nil }
    let example =
      "The offset in send_ok is not the one at which the record stands: of "
      + "\(name(first.id, first.key)) of \(name(first.key)) it said "
      + "\(table.offset[Int(first.id)]), and polls have it at \(first.polled)."
    guard isConstant else {
      return example
        + " The offset is read in another step than that in which the record is stored, and "
        + "another send comes between: both need one lock."
    }
    return example
      + (first.distance > 0
        ? " It is always \(first.distance) too high: take it before the record is appended."
        : " It is always \(-first.distance) too low.")
  }
}
