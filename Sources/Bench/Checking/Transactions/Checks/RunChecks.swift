import MKPlatform

/// Checks the properties of a whole run of transactions.
struct RunChecks {
  /// How many values a node must have returned before it is suspicious that all are its own.
  private static let readCountMin: Int = 20

  let history: TransactionHistory
  let writers: WriterTable

  /// Finds the replies whose steps are not those of their requests.
  func findAltered(_ findings: inout TransactionFindings) {
    for (number, operation) in history.operations.enumerated()
    where operation.detail.isAltered && operation.outcome == .ok {
      findings.blame(number, for: .altered)
      findings.all.add(.altered, .altered(transaction: number))
    }
  }

  /// Runs the other checks, after those of single transactions.
  ///
  /// - Parameter isEmpty: whether no transaction depends on another.
  func run(isEmpty: Bool, into findings: inout Findings<TransactionAnomaly, TransactionFinding>) {
    if isEmpty, history.count > 0 {
      let origin: TransactionAnomaly? = [.altered, .invented].first { findings[$0] != nil }
      findings.add(.emptyGraph, following: origin, .noDependencies)
    }
    if let (first, second, key, value) = writers.doubleWrite {
      let isAltered: Bool = [first, second].contains {
        history.operations[Int($0)].detail.isAltered && history.operations[Int($0)].outcome == .ok
      }
      findings.add(
        .severalWriters, following: isAltered ? .altered : nil,
        .doubleWrite(Int(first), Int(second), key: key, value))
    }
    findNeverReplicated(&findings)
  }

  /// The value that every read of a register returns, if there are many and all return the same one.
  func constantRead() -> TransactionValue? {
    guard history.style == .registers else { return nil }
    var constant: TransactionValue?
    var count: Int = 0
    for operation in history.operations where operation.outcome == .ok {
      for step in history.steps[operation.steps] where !step.isWrite {
        guard step.value == constant ?? step.value else { return nil }
        constant = step.value
        count += 1
      }
    }
    return count >= Self.readCountMin ? constant : nil
  }

  // MARK: Replication

  /// Finds nodes that only ever return their own writes.
  ///
  /// The history cannot show whether they were able to communicate, so the finding has an `Excuse`.
  private func findNeverReplicated(
    _ findings: inout Findings<TransactionAnomaly, TransactionFinding>
  ) {
    guard findings.summary.circumstances.contains(.severalNodes) else { return }
    var readCounts: [UInt32: Int] = [:]
    for operation in history.operations where operation.outcome == .ok {
      for index in operation.steps where !history.steps[index].isWrite {
        let step: TransactionStep = history.steps[index]
        var isOwn: Bool = false
        for value in history.values(of: step) {
          guard let writer: UInt32 = writers.writer(of: value, step.key) else { continue }
          if history.operations[Int(writer)].node != operation.node { return }
          isOwn = true
        }
        if isOwn { readCounts[UInt32(operation.node), default: 0] += 1 }
      }
    }
    let nodes: [UInt32] = readCounts.compactMap { $1 >= Self.readCountMin ? $0 : nil }
      .sorted(on: \.self)
    guard nodes.count > 1 else { return }
    findings.add(.neverReplicated, .isolated(nodes: nodes))
    let load: Int64 = (history.operations.last?.completed ?? 0) - history.operations[0].invoked
    findings.excuse(.neverReplicated, by: .isolation(loadNanoseconds: load, chances: chances()))
  }

  /// The periods from the first write of a key on another node to each much later read of that key.
  private func chances() -> [ClosedRange<Int64>] {
    // For each key, its first write, and its first write on any other node.
    var firstWrites: [[(node: UInt16, time: Int64)]] = Array(
      repeating: [], count: history.keyNames.count)
    var chances: [ClosedRange<Int64>] = []
    for operation in history.operations where operation.outcome == .ok {
      for index in operation.steps {
        let key: Int = Int(history.steps[index].key)
        if history.steps[index].isWrite {
          if firstWrites[key].count < 2, firstWrites[key].first?.node != operation.node {
            firstWrites[key].append((operation.node, operation.completed))
          }
        } else if history.isFirst(index, in: operation),
          let write = firstWrites[key].first(where: { $0.node != operation.node }),
          operation.invoked - write.time >= Excuse.batchingNanoseconds
        {
          chances.append(write.time...operation.invoked)
        }
      }
    }
    return chances
  }
}
