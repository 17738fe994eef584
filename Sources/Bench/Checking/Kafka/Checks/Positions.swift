/// One client's position in each key: the last value that it read or sent.
///
/// All clients reuse one array with an entry per key. An entry is valid only if it carries the current
/// stamp, so clearing is O(1).
struct Positions {
  struct Position {
    /// The last value; `nil` after a reply with an empty list for the key.
    var id: ValueID?
    /// The operation that read or sent it.
    var operation: Int
  }

  private struct Entry {
    var stamp: UInt32 = 0
    var id: ValueID = ValueTable.none
    var operation: UInt32 = 0
  }

  private var entries: [Entry]
  private var stamp: UInt32 = 1
  private var isEmpty = true

  init(keyCount: Int) {
    entries = Array(repeating: Entry(), count: keyCount)
  }

  subscript(key: KeyNumber) -> Position? {
    let entry = entries[Int(key)]
    guard entry.stamp == stamp else { return nil }
    return Position(
      id: entry.id == ValueTable.none ? nil : entry.id, operation: Int(entry.operation))
  }

  mutating func move(_ key: KeyNumber, to id: ValueID?, by operation: Int) {
    isEmpty = false
    entries[Int(key)] = Entry(stamp: stamp, id: id ?? ValueTable.none, operation: UInt32(operation))
  }

  /// Removes all positions, for the next client.
  mutating func removeAll() {
    stamp += 1
    isEmpty = true
  }

  /// Removes the position of every key that is not in `keys`.
  ///
  /// - Complexity: O(keys); O(1) if there are no positions.
  mutating func retain(_ keys: KeySet, of history: KafkaHistory) {
    guard !isEmpty else { return }
    let old = stamp
    stamp += 1
    history.forEachKey(of: keys) { key in
      if entries[Int(key)].stamp == old { entries[Int(key)].stamp = stamp }
    }
  }
}
