// The known successors of each register value. A transaction that reads a value and then writes the key has
// replaced it, and every value replaces null. As in Elle, this holds even for a value that no transaction
// wrote.
//
// A value normally has one successor, and null has one for each write of its key. At most the first sixteen
// are stored, a limit that Maelstrom's generator does not exceed by default. A transaction that read the
// old value after a later write had completed also read it after these had completed.

/// For each value of each key, and for null: the transactions that replaced it.
struct RegisterReplacements {
  struct Replacement {
    let writer: UInt32
    let value: TransactionValue
    fileprivate let next: UInt32
  }

  private static let none = UInt32.max
  private static let countMax = 16

  /// The head of each value's linked list, by its slot in `WriterTable`, followed by that of each key's null.
  private var heads: [UInt32]
  private var counts: [UInt8]
  private var replacements: [Replacement] = []
  /// The index in `heads` of each value that was replaced and never written.
  private var unwritten: [UInt64: Int] = [:]
  private let writers: WriterTable
  private let valueCount: Int

  /// - Complexity: O(steps).
  init(_ history: TransactionHistory, _ writers: WriterTable) {
    self.writers = writers
    valueCount = writers.writer.count
    heads = Array(repeating: Self.none, count: valueCount + history.keyNames.count)
    counts = Array(repeating: 0, count: heads.count)
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      for index in operation.steps where history.steps[index].isWrite {
        let step = history.steps[index]
        guard history.lastWrite(of: step.key, in: operation) == step.value else { continue }
        add(UInt32(number), step.value, at: valueCount + Int(step.key))
        guard let read = history.firstRead(of: step.key, in: operation),
          !history.steps[read].isNull
        else { continue }
        add(UInt32(number), step.value, at: makeIndex(of: history.steps[read].value, step.key))
      }
    }
  }

  private func index(of value: TransactionValue, _ key: UInt32) -> Int? {
    if value == TransactionHistory.unset { return valueCount + Int(key) }
    return writers.slot(key, value) ?? unwritten[WriterTable.pair(key, value)]
  }

  private mutating func makeIndex(of value: TransactionValue, _ key: UInt32) -> Int {
    if let index: Int = index(of: value, key) { return index }
    unwritten[WriterTable.pair(key, value)] = heads.count
    heads.append(Self.none)
    counts.append(0)
    return heads.count - 1
  }

  private mutating func add(_ writer: UInt32, _ value: TransactionValue, at slot: Int) {
    guard counts[slot] < Self.countMax else { return }
    counts[slot] += 1
    replacements.append(Replacement(writer: writer, value: value, next: heads[slot]))
    heads[slot] = UInt32(replacements.count - 1)
  }

  /// Calls `body` with each replacement of a value of a key; the value may be null.
  func forEach(of value: TransactionValue, _ key: UInt32, _ body: (Replacement) -> Void) {
    var index: UInt32 = self.index(of: value, key).map { heads[$0] } ?? Self.none
    while index != Self.none {
      body(replacements[Int(index)])
      index = replacements[Int(index)].next
    }
  }
}
