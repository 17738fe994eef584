// Maps each value of each key to the transaction that wrote it.
//
// The generator numbers the values of a key 1, 2, 3 …, so all values of a run fit into dense arrays, in key
// order, with one slot for each write. A value outside that range, which only an altered reply
// has, gets a slot at the end and is found through a dictionary.

/// For each value that was written: the transaction that wrote it, and whether it wrote that key again.
package struct WriterTable {
  static let none = UInt32.max

  private var firstSlot: [UInt32]
  private var straySlots: [UInt64: UInt32] = [:]
  private(set) var writer: [UInt32]
  private(set) var isFinal: [Bool]
  /// The first pair of transactions found to have written the same value to the same key.
  private(set) var doubleWrite:
    (first: UInt32, second: UInt32, key: UInt32, value: TransactionValue)?

  /// - Complexity: O(steps).
  init(_ history: TransactionHistory) {
    var writeCounts = [UInt32](repeating: 0, count: history.keyNames.count)
    for step in history.steps where step.isWrite { writeCounts[Int(step.key)] += 1 }
    firstSlot = [0]
    for count in writeCounts { firstSlot.append((firstSlot.last ?? 0) + count) }
    writer = Array(repeating: Self.none, count: Int(firstSlot.last ?? 0))
    isFinal = Array(repeating: true, count: writer.count)
    for number in 0..<history.count { add(number, history) }
  }

  private mutating func add(_ number: Int, _ history: TransactionHistory) {
    let range = history.operations[number].steps
    for index in range {
      let step = history.steps[index]
      guard step.isWrite else { continue }
      let slot = makeSlot(step.key, step.value)
      if writer[slot] != Self.none {
        doubleWrite = doubleWrite ?? (writer[slot], UInt32(number), step.key, step.value)
        continue
      }
      writer[slot] = UInt32(number)
      isFinal[slot] = !(index + 1..<range.upperBound).contains {
        history.steps[$0].isWrite && history.steps[$0].key == step.key
      }
    }
  }

  private mutating func makeSlot(_ key: UInt32, _ value: TransactionValue) -> Int {
    if let slot = slot(key, value) { return slot }
    straySlots[Self.pair(key, value)] = UInt32(writer.count)
    writer.append(Self.none)
    isFinal.append(true)
    return writer.count - 1
  }

  /// A key and a value as one number.
  static func pair(_ key: UInt32, _ value: TransactionValue) -> UInt64 {
    UInt64(key) << 32 | UInt64(value)
  }

  /// The slot of a value of a key; `nil` if it has none, in which case it was never written.
  func slot(_ key: UInt32, _ value: TransactionValue) -> Int? {
    let start = firstSlot[Int(key)]
    if value &- 1 < firstSlot[Int(key) + 1] - start { return Int(start + value - 1) }
    return straySlots.isEmpty ? nil : straySlots[Self.pair(key, value)].map { Int($0) }
  }

  package func writer(of value: TransactionValue, _ key: UInt32) -> UInt32? {
    slot(key, value).flatMap { writer[$0] == Self.none ? nil : writer[$0] }
  }
}
