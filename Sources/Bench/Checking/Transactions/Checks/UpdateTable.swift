/// The transactions that read a value of a key first and then wrote the key.
struct UpdateTable {
  /// Replaces the first updater of a value once its lost update has been reported.
  private static let reported = WriterTable.none - 1

  private let writers: WriterTable
  /// The first updater of each value, by its slot in `writers`, followed by that of each key's null.
  private var updates: [UInt32]
  /// The first updater of each value that was never written.
  private var strays: [UInt64: UInt32] = [:]

  init(_ history: TransactionHistory, _ writers: WriterTable) {
    self.writers = writers
    updates = Array(
      repeating: WriterTable.none, count: writers.writer.count + history.keyNames.count)
  }

  /// Records that a transaction updated a value.
  ///
  /// - Returns: the value's first updater if this is its second update; otherwise `nil`.
  mutating func record(_ key: UInt32, _ value: TransactionValue, by number: UInt32) -> UInt32? {
    if value == TransactionHistory.unset {
      return Self.record(&updates[writers.writer.count + Int(key)], number)
    }
    guard let slot = writers.slot(key, value) else {
      return Self.record(&strays[WriterTable.pair(key, value), default: WriterTable.none], number)
    }
    return Self.record(&updates[slot], number)
  }

  private static func record(_ updater: inout UInt32, _ number: UInt32) -> UInt32? {
    let first = updater
    updater = first == WriterTable.none ? number : reported
    return first < reported ? first : nil
  }
}
