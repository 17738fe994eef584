// What the transactions of txn-rw-register show of each other.
//
// Values are unique, so a read tells which transaction it read from: *wr*. The order of a key's values
// is not shown, but for one thing: a transaction that reads a value and then writes the key has replaced it
// (writes follow reads, Elle's `wfr-keys?`, the only inference that Maelstrom asks for). The writer of
// the value that was read comes before the one that replaced it: *ww*, along the same way as the wr.
// Readers of a value come before the one that replaced it (*rw*), and readers of null before all that
// wrote the key. That, and the order of time, matters to serializability alone.
//
// Only transactions that were ok depend on each other; of the writes of one to one key the last counts,
// and of the reads the first, if it came before any write.

/// The dependencies between transactions over registers.
struct RegisterDependencies: DependencySource {
  let history: TransactionHistory
  let writers: WriterTable
  /// Whether reads followed by writes tell an order; not if they contradict each other.
  let hasVersionOrder: Bool
  /// The source of rw dependencies; `nil` leaves them out.
  var replacements: RegisterReplacements?
  let time: TimeDependencies

  func forEachDependencyOfValues(_ body: (Dependency) -> Void) {
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      for index in operation.steps {
        let step = history.steps[index]
        guard !step.isWrite, history.isFirst(index, in: operation) else { continue }
        forEachReadWrite(step, UInt32(number), body)
        guard step.value != TransactionHistory.unset,
          let place = writers.place(step.key, step.value), writers.isFinal[place]
        else { continue }
        let writer = writers.writer[place]
        guard writer != WriterTable.none, writer != UInt32(number),
          history.operations[Int(writer)].outcome == .ok
        else { continue }
        var dependency = Dependency(
          from: writer, to: UInt32(number), kinds: .writeRead, key: step.key, value: step.value)
        if hasVersionOrder, let next = history.lastWrite(of: step.key, in: operation) {
          dependency.kinds.insert(.writeWrite)
          dependency.next = next
        }
        body(dependency)
      }
    }
  }

  private func forEachReadWrite(
    _ step: TransactionStep, _ reader: UInt32, _ body: (Dependency) -> Void
  ) {
    guard let replacements, hasVersionOrder || step.isNull else { return }
    replacements.forEach(of: step.value, step.key) { replacement in
      guard replacement.writer != reader else { return }
      body(
        Dependency(
          from: reader, to: replacement.writer, kinds: .readWrite, key: step.key,
          value: step.value, next: replacement.value))
    }
  }
}

extension TransactionHistory {
  /// Whether a step is the first of its transaction that is about its key.
  func isFirst(_ index: Int, in operation: TransactionOperation) -> Bool {
    let key = steps[index].key
    for earlier in operation.steps.lowerBound..<index where steps[earlier].key == key {
      return false
    }
    return true
  }

  func lastWrite(of key: UInt32, in operation: TransactionOperation) -> TransactionValue? {
    for index in operation.steps.reversed()
    where steps[index].isWrite && steps[index].key == key {
      return steps[index].value
    }
    return nil
  }

  /// What a transaction read from a key before it wrote to it: the place of the step.
  func firstRead(of key: UInt32, in operation: TransactionOperation) -> Int? {
    for index in operation.steps where steps[index].key == key {
      return steps[index].isWrite ? nil : index
    }
    return nil
  }
}
