// The version order of each list is given by its longest ok read. Appends that this read does not contain
// come last, in an unknown order. That includes transactions with an unknown outcome: Elle assumes that
// they committed, and that only refused ones did not (`previously-appended-element` in elle.list-append).

/// The order of each list.
struct ListOrders {
  /// An append that was not refused and that the longest read does not have.
  struct Unread {
    var value: TransactionValue
    var writer: UInt32
  }

  /// The step with the longest read of each key; -1 if the key was never read.
  private(set) var longest: [Int]
  private let history: TransactionHistory
  /// For each slot of `WriterTable`, the index of its element in its list.
  private var listIndices: [UInt32]
  private var unread: [UInt32: [Unread]] = [:]
  /// Whether the longest read of some list has an element that no transaction appended.
  private(set) var haveInventedElement = false

  /// - Complexity: O(steps + elements of the longest reads).
  init(_ history: TransactionHistory, _ writers: WriterTable) {
    self.history = history
    longest = Array(repeating: -1, count: history.keyNames.count)
    listIndices = Array(repeating: WriterTable.none, count: writers.writer.count)
    for operation in history.operations where operation.outcome == .ok {
      for index in operation.steps where !history.steps[index].isWrite {
        let step = history.steps[index]
        let before = longest[Int(step.key)]
        if before < 0 || history.steps[before].list.count < step.list.count {
          longest[Int(step.key)] = index
        }
      }
    }
    for key in 0..<UInt32(history.keyNames.count) {
      for (ordinal, index) in order(of: key).enumerated() {
        let value = history.elements[index]
        guard writers.writer(of: value, key) != nil, let slot = writers.slot(key, value) else {
          haveInventedElement = true
          continue
        }
        if listIndices[slot] == WriterTable.none { listIndices[slot] = UInt32(ordinal) }
      }
    }
    findUnread(writers)
  }

  private mutating func findUnread(_ writers: WriterTable) {
    for (number, operation) in history.operations.enumerated() where operation.outcome != .fail {
      for index in operation.steps where history.steps[index].isWrite {
        let step = history.steps[index]
        guard let slot = writers.slot(step.key, step.value), listIndices[slot] == WriterTable.none
        else { continue }
        unread[step.key, default: []].append(Unread(value: step.value, writer: UInt32(number)))
      }
    }
  }

  /// The longest list of a key, as a range of the history's elements.
  func order(of key: UInt32) -> Range<Int> {
    let index = longest[Int(key)]
    return index < 0 ? 0..<0 : history.steps[index].list
  }

  /// The index in its list of the element in a slot of `WriterTable`.
  func listIndex(ofSlot slot: Int) -> Int? {
    listIndices[slot] == WriterTable.none ? nil : Int(listIndices[slot])
  }

  /// The appends to a key that are not in its longest list.
  func unread(of key: UInt32) -> [Unread] { unread[key] ?? [] }
}
