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
// at the same offset adds nothing, so each entry of a `ShownLog` is processed once, for the first poll that
// returned it. Nearly every record only confirms the acknowledged offset. The exceptions are stored
// separately:
// - an *irregular place*: a value that was seen at an offset other than its first known one;
// - a *stray*: a value that was polled but never sent to that key. Its id follows the regular ones.

/// The dense number of one value of one key.
typealias ValueID = UInt32

/// A value seen at an offset other than its first known one, or a stray at its offset.
struct IrregularPlace: Hashable {
  var id: ValueID
  var offset: Int64
}

/// The writer, first reader and offset of each value of each key.
struct ValueTable {
  /// Marks the absence of an id, an operation or an index in a column.
  static let none: UInt32 = .max

  /// The id of each key's value 1, and at the end the first id that belongs to no key.
  private var firstID: [ValueID] = []

  /// The operation that sent the value, whatever its outcome.
  private(set) var writer: [UInt32] = []
  /// The first operation, by completion, that was ok and read the value.
  private(set) var firstReader: [UInt32] = []
  /// The first known offset: the acknowledged one, or else the first at which it was polled.
  private(set) var offset: [Int64] = []
  private(set) var hasOffset: [Bool] = []

  /// The id of each record in the `ShownLog`s, in key order; `none` if no ok poll returned it.
  private(set) var shownIDs: [ValueID] = []
  /// For each key, the first poll that was ok and named it with an empty list.
  private var emptyPoll: [UInt32] = []
  /// Where each key begins in `shownIDs`.
  private var firstShown: [Int] = []
  /// For each key, the end of its prefix of `shownIDs` that is completely filled.
  private var enteredEnds: [Int] = []

  /// The irregular places by key, and the first operation that returned each.
  private(set) var irregular: [KeyNumber: [IrregularPlace]] = [:]
  private(set) var irregularWitness: [IrregularPlace: UInt32] = [:]

  /// The strays, in the order of their ids.
  private(set) var strays: [(key: KeyNumber, value: ValueNumber)] = []
  private var strayIDs: [UInt64: ValueID] = [:]

  /// Builds the table from a complete history.
  ///
  /// - Complexity: O(operations + runs + values).
  init(_ history: KafkaHistory) {
    layOut(history)
    for (number, operation) in history.operations.enumerated() where operation.kind == .send {
      addSend(operation, UInt32(number))
    }
    for (number, operation) in history.operations.enumerated()
    where operation.kind == .poll && operation.outcome == .ok {
      for run in history.runs[operation.polled.range] { addRun(run, UInt32(number), history) }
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
      ? ids.lowerBound + (value - 1) : strayIDs[Self.strayName(key, value)]
  }

  /// The range of a run's records in `shownIDs`.
  func places(of run: PolledRun) -> Range<Int> {
    let start = firstShown[Int(run.key)] + Int(run.start)
    return start..<start + Int(run.count)
  }

  /// The first poll that named a key with an empty list, if no poll returned a record of the key.
  func emptyPoll(ofUnshown key: KeyNumber) -> Int? {
    let number = emptyPoll[Int(key)]
    guard number != Self.none else { return nil }
    let end = Int(key) + 1 < firstShown.count ? firstShown[Int(key) + 1] : shownIDs.count
    return shownIDs[firstShown[Int(key)]..<end].allSatisfy { $0 == Self.none } ? Int(number) : nil
  }

  func value(of id: ValueID, key: KeyNumber) -> ValueNumber {
    let ids = ids(of: key)
    return ids.contains(id) ? id - ids.lowerBound + 1 : strays[Int(id) - regularCount].value
  }

  func strayID(_ place: Int) -> ValueID {
    ValueID(regularCount + place)
  }

  private var regularCount: Int { Int(firstID.last ?? 0) }

  private static func strayName(_ key: KeyNumber, _ value: ValueNumber) -> UInt64 {
    UInt64(key) << 32 | UInt64(value)
  }

  // MARK: Filling

  private mutating func layOut(_ history: KafkaHistory) {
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
    firstShown.reserveCapacity(history.shown.count)
    var shownCount = 0
    for log in history.shown {
      firstShown.append(shownCount)
      shownCount += log.records.count
    }
    enteredEnds = firstShown
    emptyPoll = Array(repeating: Self.none, count: history.shown.count)
    shownIDs = Array(repeating: Self.none, count: shownCount)
  }

  private mutating func addSend(_ operation: KafkaOperation, _ number: UInt32) {
    let id = Int(firstID[Int(operation.key)] + (operation.value - 1))
    writer[id] = number
    guard operation.outcome == .ok else { return }
    offset[id] = operation.offset
    hasOffset[id] = true
  }

  private mutating func addRun(_ run: PolledRun, _ number: UInt32, _ history: KafkaHistory) {
    if run.count == 0, emptyPoll[Int(run.key)] == Self.none { emptyPoll[Int(run.key)] = number }
    let places = places(of: run)
    let enteredEnd = enteredEnds[Int(run.key)]
    guard places.upperBound > enteredEnd else { return }
    if places.lowerBound <= enteredEnd { enteredEnds[Int(run.key)] = places.upperBound }
    let first = max(places.lowerBound, enteredEnd)
    for place in first..<places.upperBound where shownIDs[place] == Self.none {
      let record = history.record(UInt32(place - places.lowerBound), of: run)
      let id = id(key: run.key, value: record.value) ?? addStray(run.key, record.value)
      shownIDs[place] = id
      addRecord(Int(id), record.offset, run.key, number)
    }
  }

  private mutating func addRecord(
    _ id: Int, _ polledOffset: Int64, _ key: KeyNumber, _ number: UInt32
  ) {
    if firstReader[id] == Self.none { firstReader[id] = number }
    if offset[id] == polledOffset, hasOffset[id] { return }
    addPlace(id, polledOffset, key, number)
  }

  /// Adds a record whose offset is new or differs from the known one.
  private mutating func addPlace(
    _ id: Int, _ polledOffset: Int64, _ key: KeyNumber, _ number: UInt32
  ) {
    if !hasOffset[id] {
      offset[id] = polledOffset
      hasOffset[id] = true
      // A stray is not among its key's ids, so its first offset is recorded as irregular.
      guard id >= regularCount else { return }
    }
    let place = IrregularPlace(id: ValueID(id), offset: polledOffset)
    guard irregularWitness[place] == nil else { return }
    irregularWitness[place] = number
    irregular[key, default: []].append(place)
  }

  private mutating func addStray(_ key: KeyNumber, _ value: ValueNumber) -> ValueID {
    let id = ValueID(count)
    strayIDs[Self.strayName(key, value)] = id
    strays.append((key, value))
    writer.append(Self.none)
    firstReader.append(Self.none)
    offset.append(0)
    hasOffset.append(false)
    return id
  }
}
