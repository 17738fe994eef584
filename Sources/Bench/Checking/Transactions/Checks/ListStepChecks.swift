// Checks on individual list reads and on each list.

/// Checks the transactions of txn-list-append one by one.
struct ListStepChecks: TransactionDescribing {
  let history: TransactionHistory
  let writers: WriterTable
  let orders: ListOrders
  /// For each slot of `WriterTable`, the last read found to contain its element.
  private var seenBy: [Int]

  init(_ history: TransactionHistory, _ writers: WriterTable, _ orders: ListOrders) {
    self.history = history
    self.writers = writers
    self.orders = orders
    seenBy = Array(repeating: -1, count: writers.writer.count)
  }

  mutating func run(into findings: inout TransactionFindings) {
    var updates = UpdateTable(history, writers)
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      for index in operation.steps where !history.steps[index].isWrite {
        checkElements(index, number, operation, &findings)
        checkOwn(index, number, operation, &findings)
        checkOrder(index, number, &findings)
      }
      for index in operation.steps where !history.steps[index].isWrite {
        let step = history.steps[index]
        guard history.isFirst(index, in: operation) else { continue }
        checkWhole(index, number, operation, &findings)
        if history.lastWrite(of: step.key, in: operation) != nil,
          let first = updates.note(step.key, last(of: step), by: UInt32(number))
        {
          findings.add(
            .lostUpdate, of: step.key, in: number, describeLostUpdate(step.key, Int(first), number))
        }
      }
    }
    for key in 0..<UInt32(history.keyNames.count) { checkRefused(key, &findings) }
  }

  private func last(of step: TransactionStep) -> TransactionValue {
    history.elements[step.list].last ?? TransactionHistory.unset
  }

  // MARK: One read

  /// Compares a read with what the transaction read and appended before.
  private func checkOwn(
    _ index: Int, _ number: Int, _ operation: TransactionOperation,
    _ findings: inout TransactionFindings
  ) {
    let step = history.steps[index]
    for later in index..<operation.steps.upperBound
    where history.steps[later].isWrite && history.steps[later].key == step.key
      && history.elements[step.list].contains(history.steps[later].value)
    {
      findings.add(.futureRead, of: step.key, in: number, describeFuture(number, index, later))
    }
    if let earlier = (operation.steps.lowerBound..<index).last(where: {
      history.steps[$0].key == step.key
    }) {
      checkAgain(index, earlier, number, operation, &findings)
    }
  }

  /// Compares a read with the transaction's previous steps on the key, of which `earlier` is the last.
  private func checkAgain(
    _ index: Int, _ earlier: Int, _ number: Int, _ operation: TransactionOperation,
    _ findings: inout TransactionFindings
  ) {
    let step = history.steps[index]
    let list = Array(history.elements[step.list])
    // The expected list: all of it if the key was read before, otherwise only its end. Elle
    // compares nothing with null (`op-int-case`).
    var expected: [TransactionValue]?
    var isWhole = false
    for before in operation.steps.lowerBound...earlier where history.steps[before].key == step.key {
      let other = history.steps[before]
      if other.isWrite {
        expected = (expected ?? []) + [other.value]
      } else {
        expected = other.isNull ? nil : Array(history.elements[other.list])
        isWhole = true
      }
    }
    guard let expected else {
      if !list.isEmpty {
        findings.add(
          .unrepeatableRead, of: step.key, in: number, describeOwn(number, earlier, index))
      }
      return
    }
    let isRight =
      isWhole
      ? list == expected && !step.isNull : list.reversed().starts(with: expected.reversed())
    guard !isRight else { return }
    findings.add(.internal, of: step.key, in: number, describeOwn(number, earlier, index))
    let isMissed = history.steps[earlier].isWrite && !list.contains(history.steps[earlier].value)
    if isMissed {
      findings.add(.ownWriteMissed, of: step.key, in: number, describeOwn(number, earlier, index))
    }
  }

  private mutating func checkElements(
    _ index: Int, _ number: Int, _ operation: TransactionOperation,
    _ findings: inout TransactionFindings
  ) {
    let step = history.steps[index]
    for value in history.elements[step.list] {
      guard let place = writers.place(step.key, value), writers.writer[place] != WriterTable.none
      else {
        findings.add(.invented, of: step.key, in: number, describeInvented(number, index, value))
        continue
      }
      if seenBy[place] == index {
        findings.add(
          .duplicateElements, of: step.key, in: number, describeDuplicate(number, index, value))
      }
      seenBy[place] = index
      let writerNumber = Int(writers.writer[place])
      let writer = history.operations[writerNumber]
      if writer.outcome == .fail {
        findings.add(
          .abortedRead, of: step.key, in: number,
          describeRead(number, index, value, of: writerNumber, "was refused"))
      }
      if operation.completed < writer.invoked {
        findings.add(
          .readBeforeWrite, of: step.key, in: number,
          describeRead(number, index, value, of: writerNumber, "began later"))
      }
    }
    guard let place = writers.place(step.key, last(of: step)), !writers.isFinal[place] else {
      return
    }
    let writer = Int(writers.writer[place])
    if writer != number {
      findings.add(
        .intermediateRead, of: step.key, in: number,
        describeRead(number, index, last(of: step), of: writer, "appended to that key again"))
    }
  }

  /// Compares a read with the longest one.
  private func checkOrder(_ index: Int, _ number: Int, _ findings: inout TransactionFindings) {
    let step = history.steps[index]
    let order = orders.order(of: step.key)
    for (place, element) in step.list.enumerated()
    where history.elements[element] != history.elements[order.lowerBound + place] {
      return findings.add(
        .incompatibleOrder, of: step.key, in: number,
        following: origin(ofElement: order.lowerBound + place, step.key, &findings),
        describeOrder(number, index, place))
    }
  }

  /// The reported anomaly of an element of the longest read, if it should not be there.
  private func origin(ofElement index: Int, _ key: UInt32, _ findings: inout TransactionFindings)
    -> TransactionAnomaly?
  {
    let value: TransactionValue = history.elements[index]
    guard let writer: UInt32 = writers.writer(of: value, key) else { return .invented }
    let first: Int? = writers.place(key, value).flatMap(orders.position)
    if first != index - orders.order(of: key).lowerBound { return .duplicateElements }
    let isRefused: Bool = history.operations[Int(writer)].outcome == .fail
    return isRefused && findings.isReported(.abortedRead) ? .abortedRead : nil
  }

  /// Finds fractured reads: the reader saw one append of a transaction but missed another.
  private func checkWhole(
    _ index: Int, _ number: Int, _ operation: TransactionOperation,
    _ findings: inout TransactionFindings
  ) {
    let step = history.steps[index]
    guard let writerNumber = writers.writer(of: last(of: step), step.key).map({ Int($0) }),
      writerNumber != number
    else { return }
    let writer = history.operations[writerNumber]
    for other in writer.steps where history.steps[other].isWrite {
      let appended = history.steps[other]
      guard appended.key != step.key,
        history.lastWrite(of: appended.key, in: writer) == appended.value,
        let read = history.firstRead(of: appended.key, in: operation),
        !history.elements[history.steps[read].list].contains(appended.value)
      else { continue }
      findings.add(
        .fracturedRead, of: appended.key, in: number,
        describeFractured(number, index, read, of: writerNumber))
    }
  }

  // MARK: One list

  /// Finds dirty updates: a committed append that follows a refused one.
  private func checkRefused(_ key: UInt32, _ findings: inout TransactionFindings) {
    var isAfterRefused: Bool = false
    for index in orders.order(of: key) {
      let value = history.elements[index]
      guard let writer = writers.writer(of: value, key) else { continue }
      switch history.operations[Int(writer)].outcome {
      case .fail: isAfterRefused = true
      case .info: break
      case .ok:
        guard isAfterRefused else { continue }
        // The longest read has the refused element, so it is an aborted read too.
        _ = findings.all.count(.dirtyUpdate, following: .abortedRead)
        return
      }
    }
  }

  // MARK: Explanations

  private func describeLostUpdate(_ key: UInt32, _ first: Int, _ second: Int) -> Finding {
    Finding(
      summary:
        "\(client(first)) and \(client(second)) both read \(name(key)) with the same last element "
        + "and then appended to it.",
      evidence: [first, second].flatMap {
        readingFirst($0, key, "read") + writingLast($0, key, "and appended")
      })
  }

  private func describeFuture(_ number: Int, _ index: Int, _ later: Int) -> Finding {
    Finding(
      summary: "\(client(number)) read \(history.name(history.steps[later].value)) from "
        + "\(name(history.steps[index].key)), which it appended only later in that transaction.",
      evidence: [
        writing(number, later, "appended here"), reading(number, index, "and read before"),
      ], symptoms: [.future])
  }

  private func describeDuplicate(_ number: Int, _ index: Int, _ value: TransactionValue) -> Finding
  {
    Finding(
      summary: "\(client(number)) read \(history.name(value)) twice in "
        + "\(name(history.steps[index].key)).",
      evidence: [reading(number, index, "this has \(history.name(value)) twice")])
  }

  private func describeOrder(_ number: Int, _ index: Int, _ place: Int) -> Finding {
    let step = history.steps[index]
    let key = step.key
    let value = history.name(history.elements[step.list.lowerBound + place])
    let other = history.name(history.elements[orders.order(of: key).lowerBound + place])
    return Finding(
      summary: "\(client(number)) read \(name(key)) with \(value) at index \(place), where "
        + "the longest read has \(other).",
      evidence: [reading(number, index, "read here")] + longestReader(of: key))
  }

  private func longestReader(of key: UInt32) -> [Evidence] {
    let index = orders.longest[Int(key)]
    let number = history.operations.firstIndex { $0.steps.contains(index) }
    return number.map { [reading($0, index, "and this is the longest read")] } ?? []
  }
}
