// Checks on individual register reads and on each value.

/// Checks the transactions of txn-rw-register one by one.
struct RegisterStepChecks: TransactionDescribing {
  let history: TransactionHistory
  let writers: WriterTable

  func run(into findings: inout TransactionFindings) {
    var updates = UpdateTable(history, writers)
    for (number, operation) in history.operations.enumerated() where operation.outcome == .ok {
      for index in operation.steps where !history.steps[index].isWrite {
        checkWriter(index, number, operation, &findings)
        checkOwn(index, number, operation, &findings)
      }
      for index in operation.steps where !history.steps[index].isWrite {
        let step = history.steps[index]
        guard history.isFirst(index, in: operation) else { continue }
        if let writer: UInt32 = writers.writer(of: step.value, step.key), writer != number {
          checkWhole(index, number, operation, Int(writer), &findings)
        }
        if history.lastWrite(of: step.key, in: operation) != nil,
          let first = updates.note(step.key, step.value, by: UInt32(number))
        {
          findings.add(
            .lostUpdate, of: step.key, in: number, describeLostUpdate(step, Int(first), number))
        }
      }
    }
    for cycle in VersionCycles.find(history, writers) {
      let numbers: [Int] = cycle.compactMap { index in
        writers.writer(of: history.steps[index].value, history.steps[index].key).map { Int($0) }
      }
      if findings.countCycle(.cyclicVersions, through: numbers) {
        findings.all.keep(.cyclicVersions, describeCyclicVersions(cycle))
      }
    }
  }

  // MARK: One read

  /// Compares a read with what the transaction did with the key before.
  private func checkOwn(
    _ index: Int, _ number: Int, _ operation: TransactionOperation,
    _ findings: inout TransactionFindings
  ) {
    let step = history.steps[index]
    for earlier in (operation.steps.lowerBound..<index).reversed()
    where history.steps[earlier].key == step.key {
      let before = history.steps[earlier]
      guard before.value != step.value else { return }
      // Elle does not compare a read with an earlier null.
      let kind: TransactionAnomaly =
        before.value == TransactionHistory.unset ? .unrepeatableRead : .internal
      findings.add(kind, of: step.key, in: number, describeOwn(number, earlier, index))
      if before.isWrite {
        findings.add(.ownWriteMissed, of: step.key, in: number, describeOwn(number, earlier, index))
      }
      return
    }
  }

  /// Compares a read with the transaction that wrote its value.
  private func checkWriter(
    _ index: Int, _ number: Int, _ operation: TransactionOperation,
    _ findings: inout TransactionFindings
  ) {
    let step = history.steps[index]
    guard step.value != TransactionHistory.unset else { return }
    guard let place = writers.place(step.key, step.value),
      writers.writer[place] != WriterTable.none
    else {
      findings.add(.invented, of: step.key, in: number, describeInvented(number, index, step.value))
      return
    }
    let writerNumber = Int(writers.writer[place])
    guard writerNumber != number else { return }
    let writer = history.operations[writerNumber]
    if operation.completed < writer.invoked {
      findings.add(
        .readBeforeWrite, of: step.key, in: number,
        describeRead(number, index, step.value, of: writerNumber, "began later"))
    }
    if writer.outcome == .fail {
      findings.add(
        .abortedRead, of: step.key, in: number,
        describeRead(number, index, step.value, of: writerNumber, "was refused"))
    }
    if !writers.isFinal[place] {
      findings.add(
        .intermediateRead, of: step.key, in: number,
        describeRead(number, index, step.value, of: writerNumber, "wrote that key again"))
    }
  }

  /// Finds fractured reads: the reader saw one write of a transaction but definitely missed another.
  private func checkWhole(
    _ index: Int, _ number: Int, _ operation: TransactionOperation, _ writerNumber: Int,
    _ findings: inout TransactionFindings
  ) {
    let writer = history.operations[writerNumber]
    for other in writer.steps {
      let written = history.steps[other]
      guard written.isWrite, written.key != history.steps[index].key,
        history.lastWrite(of: written.key, in: writer) == written.value,
        let read = history.firstRead(of: written.key, in: operation)
      else { continue }
      let value = history.steps[read].value
      // Null precedes every value, and the value that the writer read precedes the one that it wrote.
      let replaced = history.firstRead(of: written.key, in: writer).map { history.steps[$0].value }
      if value == TransactionHistory.unset || (value == replaced && value != written.value) {
        findings.add(
          .fracturedRead, of: written.key, in: number,
          describeFractured(number, index, read, of: writerNumber))
      }
    }
  }

  // MARK: Explanations

  private func describeLostUpdate(_ step: TransactionStep, _ first: Int, _ second: Int) -> Finding {
    let key = name(step.key)
    return Finding(
      summary: "\(client(first)) and \(client(second)) both read \(history.name(step.value)) from "
        + "\(key) and then wrote to it.",
      evidence: [first, second].flatMap {
        readingFirst($0, step.key, "read") + writingLast($0, step.key, "and replaced")
      })
  }

  private func describeCyclicVersions(_ cycle: [Int]) -> Finding {
    // Each element is the index of a write step, whose transaction had read the preceding value.
    let told = cycle.map { history.name(history.steps[$0].value) }
    let key = cycle.first.map { name(history.steps[$0].key) } ?? ""
    return Finding(
      summary: "In \(key), \((told + told.prefix(1)).joined(separator: " precedes ")).",
      evidence: cycle.compactMap { index in
        writers.writer(of: history.steps[index].value, history.steps[index].key).map {
          writing(Int($0), index, "this replaced what the transaction had read")
        }
      })
  }
}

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
  mutating func note(_ key: UInt32, _ value: TransactionValue, by number: UInt32) -> UInt32? {
    if value == TransactionHistory.unset {
      return Self.note(&updates[writers.writer.count + Int(key)], number)
    }
    guard let place = writers.place(key, value) else {
      return Self.note(&strays[WriterTable.name(key, value), default: WriterTable.none], number)
    }
    return Self.note(&updates[place], number)
  }

  private static func note(_ updater: inout UInt32, _ number: UInt32) -> UInt32? {
    let first = updater
    updater = first == WriterTable.none ? number : reported
    return first < reported ? first : nil
  }
}

/// Finds cycles in the version order of a key.
enum VersionCycles {
  /// Finds the cycles, each as the indices of the steps that wrote its values, the replaced value first.
  ///
  /// - Complexity: O(steps).
  static func find(_ history: TransactionHistory, _ writers: WriterTable) -> [[Int]] {
    // For each value: the value that it replaced, and the step that wrote it.
    var replaced = [UInt32](repeating: WriterTable.none, count: writers.writer.count)
    var step = [Int](repeating: 0, count: replaced.count)
    for operation in history.operations where operation.outcome == .ok {
      for index in operation.steps where history.steps[index].isWrite {
        let written = history.steps[index]
        guard history.lastWrite(of: written.key, in: operation) == written.value,
          let read = history.firstRead(of: written.key, in: operation),
          let from = writers.place(written.key, history.steps[read].value),
          let to = writers.place(written.key, written.value), from != to,
          writers.writer[from] != WriterTable.none
        else { continue }
        replaced[to] = UInt32(from)
        step[to] = index
      }
    }
    return circles(replaced).map { $0.map { step[$0] } }
  }

  private static func circles(_ replaced: [UInt32]) -> [[Int]] {
    var circles: [[Int]] = []
    // The walk that visited each value; a walk that meets itself has found a cycle.
    var walk = [UInt32](repeating: WriterTable.none, count: replaced.count)
    for start in replaced.indices where walk[start] == WriterTable.none {
      var place = start
      while walk[place] == WriterTable.none, replaced[place] != WriterTable.none {
        walk[place] = UInt32(start)
        place = Int(replaced[place])
      }
      guard walk[place] == UInt32(start) else { continue }
      var circle = [place]
      var next = Int(replaced[place])
      while next != place {
        circle.append(next)
        next = Int(replaced[next])
      }
      circles.append(circle.reversed())
    }
    return circles
  }
}
