// The checks that only txn-list-append has.

extension StepChecks {
  /// Checks each element of a list that was read, and then the list as a whole.
  func checkList(
    _ read: Read, _ orders: ListOrders, _ seenBy: inout [Int], _ findings: inout TransactionFindings
  ) {
    for value in history.elements[read.step.list] {
      guard let slot: Int = slot(of: value, in: read, &findings) else { continue }
      if seenBy[slot] == read.index {
        findings.add(.duplicateElements, in: read, .repeatedElement(read: read.index, value))
      }
      seenBy[slot] = read.index
      checkWriter(Int(writers.writer[slot]), of: value, in: read, &findings)
    }
    checkFinality(read, &findings)
    for later in read.index..<read.operation.steps.upperBound
    where history.steps[later].isWrite && history.steps[later].key == read.step.key
      && history.elements[read.step.list].contains(history.steps[later].value)
    {
      findings.add(.futureRead, in: read, .ownLaterWrite(read: read.index, write: later))
    }
    if let earlier: Int = previousStep(of: read) {
      checkOwnSteps(read, through: earlier, &findings)
    }
    checkOrder(read, orders, &findings)
  }

  /// Compares a read with the transaction's previous steps on the key, of which `earlier` is the last.
  private func checkOwnSteps(
    _ read: Read, through earlier: Int, _ findings: inout TransactionFindings
  ) {
    let list: [TransactionValue] = history.values(of: read.step)
    // The expected list: all of it if the key was read before, otherwise only its end. Elle
    // compares nothing with null (`op-int-case`).
    var expected: [TransactionValue]?
    var isComplete: Bool = false
    for step in history.steps[read.operation.steps.lowerBound...earlier]
    where step.key == read.step.key {
      if step.isWrite {
        expected = (expected ?? []) + [step.value]
      } else {
        expected = step.isNull ? nil : history.values(of: step)
        isComplete = true
      }
    }
    let finding: TransactionFinding = .contradiction(read: read.index, earlierStep: earlier)
    guard let expected else {
      if !list.isEmpty { findings.add(.unrepeatableRead, in: read, finding) }
      return
    }
    let isRight: Bool =
      isComplete
      ? list == expected && !read.step.isNull : list.reversed().starts(with: expected.reversed())
    guard !isRight else { return }
    findings.add(.internal, in: read, finding)
    if history.steps[earlier].isWrite, !list.contains(history.steps[earlier].value) {
      findings.add(.ownWriteMissed, in: read, finding)
    }
  }

  /// Compares a read with the longest one.
  private func checkOrder(_ read: Read, _ orders: ListOrders, _ findings: inout TransactionFindings)
  {
    let key: UInt32 = read.step.key
    let start: Int = orders.order(of: key).lowerBound
    for (index, element) in read.step.list.enumerated()
    where history.elements[element] != history.elements[start + index] {
      // The element of the longest read may be one that should not be there.
      let value: TransactionValue = history.elements[start + index]
      var origin: TransactionAnomaly? = .invented
      if let writer: UInt32 = writers.writer(of: value, key) {
        let isRefused: Bool = history.operations[Int(writer)].outcome == .fail
        origin = isRefused && findings.isReported(.abortedRead) ? .abortedRead : nil
        if writers.slot(key, value).flatMap(orders.listIndex) != index {
          origin = .duplicateElements
        }
      }
      return findings.add(
        .incompatibleOrder, of: key, in: read.number, following: origin,
        .divergence(read: read.index, longestRead: orders.longest[Int(key)], index: index))
    }
  }

  /// Counts the lists with a dirty update: a committed append that follows a refused one.
  func findDirtyUpdates(_ orders: ListOrders, _ findings: inout TransactionFindings) {
    for key in 0..<UInt32(history.keyNames.count) {
      var isAfterRefused: Bool = false
      for value in history.elements[orders.order(of: key)] {
        let outcome: Outcome? = writers.writer(of: value, key).map {
          history.operations[Int($0)].outcome
        }
        if outcome == .fail { isAfterRefused = true }
        guard outcome == .ok, isAfterRefused else { continue }
        // The longest read has the refused element, so it is an aborted read too.
        _ = findings.all.count(.dirtyUpdate, following: .abortedRead)
        break
      }
    }
  }
}
