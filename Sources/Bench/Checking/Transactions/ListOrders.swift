// In which order the elements of each list were appended: as the longest read of the list that was ok
// has them. What was appended and is in no such read comes last, in an unknown order. That holds for
// transactions with an unknown outcome, too: Elle takes each for one that happened, and only those that
// were refused for ones that did not (`previously-appended-element` in elle.list-append).

/// The order of each list.
struct ListOrders {
  /// An append that was not refused and that the longest read does not have.
  struct Unread {
    var value: TransactionValue
    var writer: UInt32
  }

  /// The step that read each key's list at its longest; -1 if none did.
  private(set) var longest: [Int]
  private let history: TransactionHistory
  /// For each place of the table of writers, where its element stands in its list.
  private var position: [UInt32]
  private var unread: [UInt32: [Unread]] = [:]
  /// Whether the longest read of some list has an element that no transaction appended.
  private(set) var haveInventedElement = false

  /// - Complexity: O(steps + elements of the longest reads).
  init(_ history: TransactionHistory, _ writers: WriterTable) {
    self.history = history
    longest = Array(repeating: -1, count: history.keyNames.count)
    position = Array(repeating: WriterTable.none, count: writers.writer.count)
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
      for (place, index) in order(of: key).enumerated() {
        let value = history.elements[index]
        guard writers.writer(of: value, key) != nil, let written = writers.place(key, value) else {
          haveInventedElement = true
          continue
        }
        if position[written] == WriterTable.none { position[written] = UInt32(place) }
      }
    }
    findUnread(writers)
  }

  private mutating func findUnread(_ writers: WriterTable) {
    for (number, operation) in history.operations.enumerated() where operation.outcome != .fail {
      for index in operation.steps where history.steps[index].isWrite {
        let step = history.steps[index]
        guard let place = writers.place(step.key, step.value), position[place] == WriterTable.none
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

  /// Where the element of a place of the table of writers stands in its list.
  func position(_ place: Int) -> Int? {
    position[place] == WriterTable.none ? nil : Int(position[place])
  }

  /// What was appended to a key and is not in its longest list.
  func unread(of key: UInt32) -> [Unread] { unread[key] ?? [] }
}
