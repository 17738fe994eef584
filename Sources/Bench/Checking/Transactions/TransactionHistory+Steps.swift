import MKPlatform

extension TransactionHistory {
  /// Whether a step is its transaction's first step on its key.
  func isFirst(_ index: Int, in operation: TransactionOperation) -> Bool {
    let key = steps[index].key
    for earlier in operation.steps.lowerBound..<index where steps[earlier].key == key {
      return false
    }
    return true
  }

  /// The value that a transaction wrote to a key last; `nil` if it did not write the key.
  package func lastWrite(of key: UInt32, in operation: TransactionOperation) -> TransactionValue? {
    for index in operation.steps.reversed()
    where steps[index].isWrite && steps[index].key == key {
      return steps[index].value
    }
    return nil
  }

  /// The index of a transaction's first read of a key; `nil` if there is none or a write precedes it.
  func firstRead(of key: UInt32, in operation: TransactionOperation) -> Int? {
    for index in operation.steps where steps[index].key == key {
      return steps[index].isWrite ? nil : index
    }
    return nil
  }

  /// The last value that a read returned: that of a register, or the end of a list; null if it has none.
  package func lastValue(of read: TransactionStep) -> TransactionValue {
    style == .lists ? elements[read.list].last ?? Self.unset : read.value
  }

  /// The values that a read returned: one for a register, none for null.
  package func values(of read: TransactionStep) -> [TransactionValue] {
    style == .lists ? Array(elements[read.list]) : read.isNull ? [] : [read.value]
  }

  /// The index of the transaction that a step belongs to.
  ///
  /// - Complexity: O(log transactions).
  package func transaction(ofStep index: Int) -> Int {
    lowerBound(in: operations.indices) { operations[$0].steps.upperBound <= index }
  }
}
