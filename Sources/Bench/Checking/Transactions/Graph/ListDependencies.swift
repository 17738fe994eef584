// Infers the dependencies of txn-list-append.
//
// A list shows the order in which its elements were appended, so all dependencies are known: *ww* from the
// writer of each element to the writer of the next; *wr* from the writer of the last element of a read to
// its reader; *rw* from a reader to the writer of the element that follows what it read. Appends that no
// read contains follow the longest list.

/// The dependencies between transactions over lists.
struct ListDependencies: DependencySource {
  /// A reader precedes at most this many of the appends that no read has: those that ended first.
  ///
  /// All pairs would be quadratic in the writes of a key. Maelstrom's keys get 16 by default.
  private static let unreadCountMax: Int = 64

  let history: TransactionHistory
  let writers: WriterTable
  let orders: ListOrders
  let time: TimeDependencies

  func forEachDataDependency(_ body: (Dependency) -> Void) {
    for key in 0..<UInt32(history.keyNames.count) { forEachWriteWrite(key, body) }
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      for index in operation.steps where !history.steps[index].isWrite {
        forEachOfRead(history.steps[index], UInt32(number), body)
      }
    }
  }

  /// The writer of an element, unless it was refused.
  private func writer(_ value: TransactionValue, _ key: UInt32) -> UInt32? {
    writers.writer(of: value, key).flatMap {
      history.operations[Int($0)].outcome == .fail ? nil : $0
    }
  }

  private func forEachWriteWrite(_ key: UInt32, _ body: (Dependency) -> Void) {
    var before: (value: TransactionValue, writer: UInt32)?
    for index in orders.order(of: key) {
      let value = history.elements[index]
      let writer = writer(value, key)
      if let before, let writer, before.writer != writer {
        body(
          Dependency(
            from: before.writer, to: writer, kinds: .writeWrite, key: key, value: before.value,
            next: value))
      }
      before = writer.map { (value, $0) }
    }
    guard let before else { return }
    for unread in orders.unread(of: key) where unread.writer != before.writer {
      body(
        Dependency(
          from: before.writer, to: unread.writer, kinds: .writeWrite, key: key,
          value: before.value, next: unread.value))
    }
  }

  private func forEachOfRead(
    _ step: TransactionStep, _ reader: UInt32, _ body: (Dependency) -> Void
  ) {
    let last = history.elements[step.list].last
    var next = 0
    if let last {
      guard let slot = writers.slot(step.key, last) else { return }
      if let writer = writer(last, step.key), writer != reader {
        body(Dependency(from: writer, to: reader, kinds: .writeRead, key: step.key, value: last))
      }
      // If the longest read lacks the element, its successor is unknown.
      guard let index = orders.listIndex(ofSlot: slot) else { return }
      next = index + 1
    }
    let order = orders.order(of: step.key)
    let value = last ?? TransactionHistory.unset
    if next < order.count {
      let element = history.elements[order.lowerBound + next]
      guard let writer = writer(element, step.key), writer != reader else { return }
      body(
        Dependency(
          from: reader, to: writer, kinds: .readWrite, key: step.key, value: value, next: element))
      return
    }
    for unread in orders.unread(of: step.key).prefix(Self.unreadCountMax)
    where unread.writer != reader {
      body(
        Dependency(
          from: reader, to: unread.writer, kinds: .readWrite, key: step.key, value: value,
          next: unread.value))
    }
  }
}
