// Checks on the sequence of each client's operations: `poll-skip`, `nonmonotonic-poll` and
// `nonmonotonic-send`, and within one reply `int-poll-skip` and `int-nonmonotonic-poll`.
//
// Two values of a key that a client reads in succession must be adjacent in the key's version order. An
// index step greater than 1 is a skip, and one less than 1 is a step back. Values without an index are not
// checked.
//
// A reply lists runs of a key's `ObservedLog`. A prefix sum counts the steps in that log that are not exactly
// 1, so one subtraction shows that a run has none.
//
// An assign preserves a client's positions in the keys that stay assigned and discards all others. An
// operation that was not ok changes no position, except that an indefinite send counts as sent.
// (`int-send-skip` and `int-nonmonotonic-send` concern two sends in one transaction. Maelstrom's operations
// have one micro-operation, so they cannot arise.)
//
// Sources: `poll-skip+nonmonotonic-cases`, `int-poll-skip+nonmonotonic-cases` and `nonmonotonic-send-cases`
// in jepsen.tests.kafka.

/// Checks the operations of each client in order.
struct ClientChecks {
  /// Two values that a client read in succession, and where a reply lists the second.
  private struct Step {
    let from: ValueID
    let to: ValueID
    let target: RecordLocation
  }

  let history: KafkaHistory
  let table: ValueTable
  /// The index of each value in its log; see `VersionOrder.storeIndices(in:)`.
  let index: [UInt32]
  /// For each slot of `ValueTable.observedIDs`, the number of wrong steps up to that slot.
  private let wrongStepCounts: [UInt32]
  private let origins: KafkaOrigins
  /// For the current client's polls, the keys whose records are out of order; filled on demand.
  private var disorderedKeys: [Int: Set<KeyNumber>] = [:]
  /// For each key, the current client's last poll that went back in it.
  private var stepsBack: [KeyNumber: Int] = [:]
  private var read: Positions
  private var sent: Positions
  /// How many polls began a key at the expected record, one record late, or elsewhere.
  private var exactStartCount = 0
  private var lateStartCount = 0
  private var otherStartCount = 0

  init(_ history: KafkaHistory, _ table: ValueTable, index: [UInt32], origins: KafkaOrigins) {
    self.origins = origins
    self.history = history
    self.table = table
    self.index = index
    wrongStepCounts = Self.wrongStepCounts(table.observedIDs, index)
    read = Positions(keyCount: history.keyNames.count)
    sent = read
  }

  private static func wrongStepCounts(_ ids: [ValueID], _ index: [UInt32]) -> [UInt32] {
    var counts: [UInt32] = []
    counts.reserveCapacity(ids.count)
    var count: UInt32 = 0
    var previous = ValueTable.none
    for id in ids {
      let next = id == ValueTable.none ? ValueTable.none : index[Int(id)]
      // A value without an index counts as wrong here; `poll` looks at it again.
      if previous == ValueTable.none || next != previous &+ 1 { count &+= 1 }
      counts.append(count)
      previous = next
    }
    return counts
  }

  /// Checks all clients, one after another.
  ///
  /// - Complexity: O(operations + runs), and O(records) for runs with a wrong step.
  mutating func run(into findings: inout KafkaFindings) {
    let clients = history.operations.grouped { Int($0.client) }
    for client in 0..<clients.count {
      read.removeAll()
      sent.removeAll()
      disorderedKeys = [:]
      stepsBack = [:]
      for number in clients[client] {
        let operation = history.operations[Int(number)]
        switch operation.kind {
        case .assign: assign(operation)
        case .poll: poll(operation, Int(number), &findings)
        case .send: send(operation, Int(number), &findings)
        case .crash: break
        }
      }
    }
  }

  private mutating func assign(_ operation: KafkaOperation) {
    guard operation.outcome != .fail else { return }
    read.retain(operation.assigned, of: history)
    sent.retain(operation.assigned, of: history)
  }

  // MARK: Sends

  private mutating func send(
    _ operation: KafkaOperation, _ number: Int, _ findings: inout KafkaFindings
  ) {
    guard operation.outcome != .fail,
      let id = table.id(key: operation.key, value: operation.value)
    else { return }
    if let last = sent[operation.key], let lastID = last.id, distance(from: lastID, to: id) < 1 {
      findings.add(
        .nonmonotonicSend, following: origins.origin(from: lastID, to: id, index: index),
        .sendWentBack(lastID, id, send: number))
    }
    sent.move(operation.key, to: id, by: number)
  }

  // MARK: Polls

  private mutating func poll(
    _ operation: KafkaOperation, _ number: Int, _ findings: inout KafkaFindings
  ) {
    guard operation.outcome == .ok else { return }
    var previousKey: KeyNumber?
    // How many records of the current key precede the run in this reply.
    var listedCount: Int = 0
    for run in history.runs[operation.polled.range] {
      let last: Positions.Position? = read[run.key]
      if run.key != previousKey { listedCount = 0 }
      defer {
        previousKey = run.key
        listedCount += Int(run.count)
      }
      guard run.count > 0 else {
        read.move(run.key, to: nil, by: number)
        continue
      }
      let slots: Range<Int> = table.slots(of: run)
      func step(from id: ValueID, to slot: Int) -> Step {
        let index: Int = listedCount + slot - slots.lowerBound
        return Step(
          from: id, to: table.observedIDs[slot],
          target: RecordLocation(poll: number, key: run.key, index: index))
      }
      if run.key != previousKey { countStart(last, table.observedIDs[slots.lowerBound]) }
      if let last, let id: ValueID = last.id {
        let earlierPoll: Int? = run.key == previousKey ? nil : last.operation
        check(step(from: id, to: slots.lowerBound), after: earlierPoll, &findings)
      }
      let end: Int = slots.upperBound - 1
      if wrongStepCounts[slots.lowerBound] != wrongStepCounts[end] {
        for slot in slots.dropFirst() {
          check(step(from: table.observedIDs[slot - 1], to: slot), after: nil, &findings)
        }
      }
      read.move(run.key, to: table.observedIDs[end], by: number)
    }
  }

  /// Counts whether a poll started at the expected record: the first of the key, or the one after `last`.
  private mutating func countStart(_ last: Positions.Position?, _ first: ValueID) {
    let start = index[Int(first)]
    guard start != ValueTable.none else { return }
    var expected: UInt32 = 0
    if let last {
      guard let id = last.id, index[Int(id)] != ValueTable.none else { return }
      expected = index[Int(id)] + 1
    }
    switch start {
    case expected: exactStartCount += 1
    case expected + 1: lateStartCount += 1
    default: otherStartCount += 1
    }
  }

  /// Whether polls consistently began one record late.
  var pollsStartLate: Bool {
    lateStartCount > 1 && exactStartCount == 0 && otherStartCount * 10 < lateStartCount
  }

  /// Checks a step that begins at the end of the poll `last`, or else in the reply in which it ends.
  private mutating func check(_ step: Step, after last: Int?, _ findings: inout KafkaFindings) {
    let distance: Int = distance(from: step.from, to: step.to)
    guard distance != 1 else { return }
    let (key, poll): (KeyNumber, Int) = (step.target.key, step.target.poll)
    var origin: KafkaAnomaly? = origins.origin(from: step.from, to: step.to, index: index)
    let kind: KafkaAnomaly
    if let last {
      kind = distance < 1 ? .nonmonotonicPoll : .pollSkip
      if origin == nil { origin = disorder(of: key, in: last) ?? disorder(of: key, in: poll) }
      // A client never moves back, so it seems to skip after a reply that did.
      if origin == nil, stepsBack[key] == last { origin = .nonmonotonicPoll }
      if distance < 1 { stepsBack[key] = poll }
    } else {
      kind = distance < 1 ? .intNonmonotonicPoll : .intPollSkip
      if origin == nil, distance > 1 { origin = disorder(of: key, in: poll) }
    }
    findings.add(kind, following: origin, finding(step, after: last))
  }

  private func finding(_ step: Step, after last: Int?) -> KafkaFinding {
    let target: RecordLocation = step.target
    let source: RecordLocation =
      last.flatMap { history.lastRecord(of: target.key, in: $0) }
      ?? RecordLocation(poll: target.poll, key: target.key, index: target.index - 1)
    let (lower, upper): (UInt32, UInt32) = (index[Int(step.from)], index[Int(step.to)])
    guard lower < upper else {
      return .stepBack(
        from: source, to: target, isSameValue: step.from == step.to, isFirstOfLog: upper == 0)
    }
    let order: VersionOrder = VersionOrder(of: target.key, in: table)
    return .skip(from: source, to: target, order.chosenEntries(after: lower, before: upper))
  }

  /// Returns `int-nonmonotonic-poll` if a reply lists the records of a key out of order.
  ///
  /// - Complexity: O(records of the reply) for the first call with a poll, then O(1).
  private mutating func disorder(of key: KeyNumber, in poll: Int) -> KafkaAnomaly? {
    if disorderedKeys[poll] == nil { disorderedKeys[poll] = findDisorderedKeys(in: poll) }
    return disorderedKeys[poll]?.contains(key) == true ? .intNonmonotonicPoll : nil
  }

  private func findDisorderedKeys(in poll: Int) -> Set<KeyNumber> {
    var keys: Set<KeyNumber> = []
    var previous: (key: KeyNumber, id: ValueID)?
    for run in history.runs[history.operations[poll].polled.range] {
      if run.count == 0 { previous = nil }
      for id in table.observedIDs[table.slots(of: run)] {
        if let previous, previous.key == run.key, distance(from: previous.id, to: id) < 1,
          origins.origin(from: previous.id, to: id, index: index) == nil
        {
          keys.insert(run.key)
        }
        previous = (run.key, id)
      }
    }
    return keys
  }

  /// The index distance from `a` to `b` in their log; 1 if either has no index.
  private func distance(from a: ValueID, to b: ValueID) -> Int {
    let from = index[Int(a)]
    let to = index[Int(b)]
    return from == ValueTable.none || to == ValueTable.none ? 1 : Int(to) - Int(from)
  }
}
