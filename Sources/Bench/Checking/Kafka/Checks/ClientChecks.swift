// Checks on the sequence of each client's operations: `poll-skip`, `nonmonotonic-poll` and
// `nonmonotonic-send`, and within one reply `int-poll-skip` and `int-nonmonotonic-poll`.
//
// Two values of a key that a client reads in succession must be adjacent in the key's version order. An
// index step greater than 1 is a skip, and one less than 1 is a step back. Values without an index are not
// checked.
//
// A reply lists runs of a key's `ShownLog`. A prefix sum counts the steps in that log that are not exactly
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
struct ClientChecks: KafkaDescribing {
  let history: KafkaHistory
  let table: ValueTable
  /// The index of each value in its log; see `VersionOrder.enter(into:)`.
  let index: [UInt32]
  /// For each position in `ValueTable.shownIDs`, the number of wrong steps up to that position.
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
  /// The current client's last poll whose commit did not succeed, which often explains a skip.
  private(set) var uncommittedPoll: Int?

  init(_ history: KafkaHistory, _ table: ValueTable, index: [UInt32], origins: KafkaOrigins) {
    self.origins = origins
    self.history = history
    self.table = table
    self.index = index
    wrongStepCounts = Self.wrongStepCounts(table.shownIDs, index)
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
      // A value without an index counts as wrong here; `checkRun` looks at it again.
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
      uncommittedPoll = nil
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
    read.keep(operation.assigned, of: history)
    sent.keep(operation.assigned, of: history)
  }

  // MARK: Sends

  private mutating func send(
    _ operation: KafkaOperation, _ number: Int, _ findings: inout KafkaFindings
  ) {
    guard operation.outcome != .fail,
      let id = table.id(key: operation.key, value: operation.value)
    else { return }
    if let last = sent[operation.key], let lastID = last.id, step(from: lastID, to: id) < 1 {
      findings.add(
        .nonmonotonicSend, following: origins.origin(from: lastID, to: id, index: index),
        describeNonmonotonicSend(lastID, id, by: number))
    }
    sent.move(operation.key, to: id, by: number)
  }

  // MARK: Polls

  private mutating func poll(
    _ operation: KafkaOperation, _ number: Int, _ findings: inout KafkaFindings
  ) {
    guard operation.outcome == .ok else {
      if operation.exchangeCount > 1 { uncommittedPoll = number }
      return
    }
    var previousKey: KeyNumber?
    for index in operation.polled.range {
      let run = history.runs[index]
      let last = read[run.key]
      guard run.count > 0 else {
        read.move(run.key, to: nil, by: number)
        previousKey = run.key
        continue
      }
      let places = table.places(of: run)
      let first = table.shownIDs[places.lowerBound]
      if run.key != previousKey { countStart(last, first) }
      if let last, let lastID = last.id {
        let place = PolledPlace(operation: number, run: index, step: 0)
        if run.key == previousKey {
          checkInside(lastID, first, at: place, &findings)
        } else {
          checkBetween(last.operation, lastID, first, at: place, &findings)
        }
      }
      let end = places.upperBound - 1
      if wrongStepCounts[places.lowerBound] != wrongStepCounts[end] {
        checkRun(index, places, number, &findings)
      }
      read.move(run.key, to: table.shownIDs[end], by: number)
      previousKey = run.key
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

  /// The cause of skipped records, if polls consistently began one record late.
  var causeOfSkips: String? {
    lateStartCount > 1 && exactStartCount == 0 && otherStartCount * 10 < lateStartCount
      ? "Polls start one record after the requested offset. The record at that offset belongs in "
        + "the reply too." : nil
  }

  /// Checks each step inside a run.
  private mutating func checkRun(
    _ number: Int, _ places: Range<Int>, _ operation: Int, _ findings: inout KafkaFindings
  ) {
    for place in places.dropFirst() {
      checkInside(
        table.shownIDs[place - 1], table.shownIDs[place],
        at: PolledPlace(
          operation: operation, run: number, step: UInt32(place - places.lowerBound)),
        &findings)
    }
  }

  /// Checks the step from a value to the next of the same reply, which is listed at `place`.
  private mutating func checkInside(
    _ a: ValueID, _ b: ValueID, at place: PolledPlace, _ findings: inout KafkaFindings
  ) {
    let step: Int = step(from: a, to: b)
    guard step != 1 else { return }
    let origin: KafkaAnomaly? = origins.origin(from: a, to: b, index: index)
    if step < 1 {
      return findings.add(
        .intNonmonotonicPoll, following: origin, describeStepBackInside(at: place))
    }
    let disorder: KafkaAnomaly? =
      origin ?? disorder(of: history.runs[place.run].key, in: place.operation)
    findings.add(.intPollSkip, following: disorder, describeSkipInside(a, b, at: place))
  }

  /// Checks the step from the last value of one poll to the first value of a later one, listed at `place`.
  private mutating func checkBetween(
    _ last: Int, _ a: ValueID, _ b: ValueID, at place: PolledPlace, _ findings: inout KafkaFindings
  ) {
    let step: Int = step(from: a, to: b)
    guard step != 1 else { return }
    let key: KeyNumber = history.runs[place.run].key
    var origin: KafkaAnomaly? = origins.origin(from: a, to: b, index: index)
    if origin == nil { origin = disorder(of: key, in: last) }
    if origin == nil { origin = disorder(of: key, in: place.operation) }
    if step < 1 {
      stepsBack[key] = place.operation
      return findings.add(
        .nonmonotonicPoll, following: origin, describeStepBack(last, a, b, at: place))
    }
    // A client never moves back, so it seems to skip after a reply that did.
    if origin == nil, stepsBack[key] == last { origin = .nonmonotonicPoll }
    findings.add(.pollSkip, following: origin, describeSkip(last, a, b, at: place))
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
      for id in table.shownIDs[table.places(of: run)] {
        if let previous, previous.key == run.key, step(from: previous.id, to: id) < 1,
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
  private func step(from a: ValueID, to b: ValueID) -> Int {
    let from = index[Int(a)]
    let to = index[Int(b)]
    return from == ValueTable.none || to == ValueTable.none ? 1 : Int(to) - Int(from)
  }
}
