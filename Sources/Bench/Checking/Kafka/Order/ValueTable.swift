import MKPlatform

// The table records which operation sent each value, its offset, and whether a poll returned it.
//
// The generator numbers the values of a key 1, 2, 3 …, so all values of a run fit into dense arrays: key
// 0's values, then key 1's, and so on. A value is identified by its index in these arrays, its `ValueID`,
// so each lookup is one array access.
//
//     firstID    0       3          8  …          one for each key, and the end
//     value      1 2 3 | 1 2 3 4 5 | 1 2 …
//     writer     op op op op …                    and so on, one column for each fact
//
// The table is filled in two passes: the sends, then the ok polls. A record that an earlier poll returned
// at the same offset adds nothing, so each entry of a `ObservedLog` is processed once, for the first poll that
// returned it. Nearly every record only confirms the acknowledged offset. The exceptions are stored
// separately:
// - an *irregular entry*: a value that was seen at an offset other than its first known one;
// - a *stray*: a value that was polled but never sent to that key. Its id follows the regular ones.

/// The dense number of one value of one key.
package typealias ValueID = UInt32

/// A value seen at an offset other than its first known one, or a stray at its offset.
struct IrregularEntry: Hashable {
  var id: ValueID
  var offset: Int64
}

/// The writer, first reader and offset of each value of each key.
package struct ValueTable {
  /// Marks the absence of an id, an operation or an index in a column.
  static let none: UInt32 = .max

  private let history: KafkaHistory
  /// The id of each key's value 1, and at the end the first id that belongs to no key.
  private var firstID: [ValueID] = []

  /// The operation that sent the value, whatever its outcome.
  private var writer: [UInt32] = []
  /// The first operation, by completion, that was ok and read the value.
  private var firstReader: [UInt32] = []
  /// The first known offset: the acknowledged one, or else the first at which it was polled.
  package private(set) var offset: [Int64] = []
  private(set) var hasOffset: [Bool] = []

  /// The id of each record in the `ObservedLog`s, in key order; `none` if no ok poll returned it.
  private(set) var observedIDs: [ValueID] = []
  /// For each key, the first poll that was ok and named it with an empty list.
  private var emptyPoll: [UInt32] = []
  /// Where each key begins in `observedIDs`.
  private var firstObserved: [Int] = []
  /// For each key, the end of its prefix of `observedIDs` that is completely filled.
  private var filledEnds: [Int] = []

  /// The irregular entries by key, and the first operation that returned each.
  private(set) var irregular: [KeyNumber: [IrregularEntry]] = [:]
  private var irregularWitness: [IrregularEntry: UInt32] = [:]

  /// The strays, in the order of their ids.
  private var strays: [(key: KeyNumber, value: ValueNumber)] = []
  private var strayIDs: [UInt64: ValueID] = [:]

  /// Builds the table from a complete history.
  ///
  /// - Complexity: O(operations + runs + values).
  init(_ history: KafkaHistory) {
    self.history = history
    layOut()
    for (number, operation) in history.operations.enumerated() where operation.kind == .send {
      addSend(operation, UInt32(number))
    }
    for (number, operation) in history.operations.enumerated()
    where operation.kind == .poll && operation.outcome == .ok {
      for run in history.runs[operation.polled.range] { addRun(run, UInt32(number)) }
    }
  }

  // MARK: Ids

  /// How many ids there are: values, and after them strays.
  var count: Int { writer.count }

  /// The ids of a key's regular values.
  func ids(of key: KeyNumber) -> Range<ValueID> {
    firstID[Int(key)]..<firstID[Int(key) + 1]
  }

  /// The id of a value of a key, or nil if neither a send nor an ok poll named it.
  func id(key: KeyNumber, value: ValueNumber) -> ValueID? {
    let ids = ids(of: key)
    // A value of 0 wraps around and is out of range as well.
    return value &- 1 < UInt32(ids.count)
      ? ids.lowerBound + (value - 1) : strayIDs[Self.strayKey(key, value)]
  }

  /// The range of a run's records in `observedIDs`.
  func slots(of run: PolledRun) -> Range<Int> {
    let start = firstObserved[Int(run.key)] + Int(run.start)
    return start..<start + Int(run.count)
  }

  /// The first poll that named a key with an empty list, if no poll returned a record of the key.
  func emptyPoll(ofUnread key: KeyNumber) -> Int? {
    let number = emptyPoll[Int(key)]
    guard number != Self.none else { return nil }
    let end = Int(key) + 1 < firstObserved.count ? firstObserved[Int(key) + 1] : observedIDs.count
    return observedIDs[firstObserved[Int(key)]..<end].allSatisfy { $0 == Self.none }
      ? Int(number) : nil
  }

  package func value(of id: ValueID, key: KeyNumber) -> ValueNumber {
    let ids = ids(of: key)
    return ids.contains(id) ? id - ids.lowerBound + 1 : strays[Int(id) - regularCount].value
  }

  /// The key of a value.
  ///
  /// - Complexity: O(log keys).
  package func key(of id: ValueID) -> KeyNumber {
    guard id < regularCount else { return strays[Int(id) - regularCount].key }
    return KeyNumber(lowerBound(in: firstID.indices) { firstID[$0] <= id } - 1)
  }

  private var regularCount: Int { Int(firstID.last ?? 0) }

  private static func strayKey(_ key: KeyNumber, _ value: ValueNumber) -> UInt64 {
    UInt64(key) << 32 | UInt64(value)
  }

  // MARK: Facts about one value

  /// The operation that sent a value; `nil` if none did.
  package func send(of id: ValueID) -> Int? {
    writer[Int(id)] == Self.none ? nil : Int(writer[Int(id)])
  }

  /// Whether a value was sent and its send was ok.
  package func isAcknowledged(_ id: ValueID) -> Bool {
    send(of: id).map { history.operations[$0].outcome == .ok } ?? false
  }

  /// The first poll that returned a value; `nil` if none did.
  package func firstPoll(of id: ValueID) -> Int? {
    firstReader[Int(id)] == Self.none ? nil : Int(firstReader[Int(id)])
  }

  /// The first poll that returned a value at an offset that is irregular for it; otherwise `nil`.
  package func firstPoll(of id: ValueID, atIrregular offset: Int64) -> Int? {
    irregularWitness[IrregularEntry(id: id, offset: offset)].map { Int($0) }
  }

  // MARK: Filling

  private mutating func layOut() {
    var valueCount = [UInt32](repeating: 0, count: history.keyNames.count)
    for operation in history.operations where operation.kind == .send {
      precondition(
        0 < operation.value && operation.value < InventedValues.firstNumber,
        "the values of a key are numbered from 1")
      let key = Int(operation.key)
      valueCount[key] = max(valueCount[key], operation.value)
    }
    firstID.reserveCapacity(valueCount.count + 1)
    var next: ValueID = 0
    for count in valueCount {
      firstID.append(next)
      next += count
    }
    firstID.append(next)
    writer = Array(repeating: Self.none, count: Int(next))
    firstReader = writer
    offset = Array(repeating: 0, count: Int(next))
    hasOffset = Array(repeating: false, count: Int(next))
    firstObserved.reserveCapacity(history.observed.count)
    var observedCount = 0
    for log in history.observed {
      firstObserved.append(observedCount)
      observedCount += log.records.count
    }
    filledEnds = firstObserved
    emptyPoll = Array(repeating: Self.none, count: history.observed.count)
    observedIDs = Array(repeating: Self.none, count: observedCount)
  }

  private mutating func addSend(_ operation: KafkaOperation, _ number: UInt32) {
    let id = Int(firstID[Int(operation.key)] + (operation.value - 1))
    writer[id] = number
    guard operation.outcome == .ok else { return }
    offset[id] = operation.offset
    hasOffset[id] = true
  }

  private mutating func addRun(_ run: PolledRun, _ number: UInt32) {
    if run.count == 0, emptyPoll[Int(run.key)] == Self.none { emptyPoll[Int(run.key)] = number }
    let slots = slots(of: run)
    let filledEnd = filledEnds[Int(run.key)]
    guard slots.upperBound > filledEnd else { return }
    if slots.lowerBound <= filledEnd { filledEnds[Int(run.key)] = slots.upperBound }
    let first = max(slots.lowerBound, filledEnd)
    for slot in first..<slots.upperBound where observedIDs[slot] == Self.none {
      let record = history.record(UInt32(slot - slots.lowerBound), of: run)
      let id = id(key: run.key, value: record.value) ?? addStray(run.key, record.value)
      observedIDs[slot] = id
      addRecord(Int(id), record.offset, run.key, number)
    }
  }

  private mutating func addRecord(
    _ id: Int, _ polledOffset: Int64, _ key: KeyNumber, _ number: UInt32
  ) {
    if firstReader[id] == Self.none { firstReader[id] = number }
    if offset[id] == polledOffset, hasOffset[id] { return }
    addOffset(id, polledOffset, key, number)
  }

  /// Adds a record whose offset is new or differs from the known one.
  private mutating func addOffset(
    _ id: Int, _ polledOffset: Int64, _ key: KeyNumber, _ number: UInt32
  ) {
    if !hasOffset[id] {
      offset[id] = polledOffset
      hasOffset[id] = true
      // A stray is not among its key's ids, so its first offset is recorded as irregular.
      guard id >= regularCount else { return }
    }
    let entry = IrregularEntry(id: ValueID(id), offset: polledOffset)
    guard irregularWitness[entry] == nil else { return }
    irregularWitness[entry] = number
    irregular[key, default: []].append(entry)
  }

  private mutating func addStray(_ key: KeyNumber, _ value: ValueNumber) -> ValueID {
    let id = ValueID(count)
    strayIDs[Self.strayKey(key, value)] = id
    strays.append((key, value))
    writer.append(Self.none)
    firstReader.append(Self.none)
    offset.append(0)
    hasOffset.append(false)
    return id
  }
}
