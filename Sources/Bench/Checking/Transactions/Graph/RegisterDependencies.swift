// Infers the dependencies of txn-rw-register.
//
// Values are unique, so a read identifies its writer: *wr*. The version order of a key is not observable,
// with one exception: a transaction that reads a value and then writes the key has replaced that value
// (writes follow reads, Elle's `wfr-keys?`, the only inference that Maelstrom requests). The writer of the
// value precedes the transaction that replaced it: *ww*, parallel to the wr edge. Readers of a value
// precede the transaction that replaced it (*rw*), and readers of null precede all writers of the key.
// These rw edges and the real-time order matter only for serializability.
//
// Only ok transactions depend on each other. For each key, only a transaction's last write counts, and its
// first read if no write precedes it.

/// The dependencies between transactions over registers.
struct RegisterDependencies: DependencySource {
  let history: TransactionHistory
  let writers: WriterTable
  /// Whether to infer a version order from reads followed by writes; `false` if that order is cyclic.
  let hasVersionOrder: Bool
  /// The source of rw dependencies; `nil` leaves them out.
  var replacements: RegisterReplacements?
  let time: TimeDependencies

  func forEachDataDependency(_ body: (Dependency) -> Void) {
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      for index in operation.steps {
        let step = history.steps[index]
        guard !step.isWrite, history.isFirst(index, in: operation) else { continue }
        forEachReadWrite(step, UInt32(number), body)
        guard step.value != TransactionHistory.unset,
          let slot = writers.slot(step.key, step.value), writers.isFinal[slot]
        else { continue }
        let writer = writers.writer[slot]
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
