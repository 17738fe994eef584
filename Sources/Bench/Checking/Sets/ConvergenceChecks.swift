// Checks that all nodes have the same values at the end of the run.
//
// A node's last read counts only if it was ok and no add began after it. An earlier read may have run
// during a partition, and says nothing about the final state. A node has not converged if its last read
// lacks a value that another node's last read has, and that was known before the read began. Maelstrom
// detects this only if the last read of the whole run lacks the value. Which node serves that read is
// random, so a node that never receives a value usually passes.

/// Finds values that never reached a node.
struct ConvergenceChecks {
  let history: SetHistory
  let states: ElementStates
  /// The elements that were reported as `lost`.
  let lost: ElementSet

  /// The last read of a node, and what it listed.
  private struct LastRead {
    let number: UInt32
    let list: ElementSet
  }

  func run(into findings: inout SetFindings) {
    let reads: [LastRead] = lastReads()
    guard reads.count > 1 else { return }
    var all = ElementSet()
    for read in reads { all.formUnion(read.list) }
    // Which values count as lost depends on the node that was read last. If those never reached
    // that node, the values that never reached the other nodes have the same cause.
    var areNotSpread: Bool = false
    for case .lost(let absence, _) in findings[.lost]?.examples ?? [] where !history.hasLosses {
      if absence.reach == .notReceived || absence.reach == .notStoredOrNotReceived {
        areNotSpread = true
      }
    }
    for read in reads {
      let operation = history.operations[Int(read.number)]
      all.forEach(notIn: read.list, below: operation.detail.createdCount) { element in
        let known: UInt32 = states.known[Int(element)]
        guard history.operations[Int(known)].completed < operation.invoked else { return }
        findings.add(
          .notConverged, following: areNotSpread || lost.contains(element) ? .lost : nil,
          .notSpread(
            Absence(of: element, known: known, in: read.number, history),
            holders: reads.filter { $0.list.contains(element) }.map { Int($0.number) }))
      }
    }
  }

  private func lastReads() -> [LastRead] {
    var loadEnd: Int64 = .min
    var lastOfNode: [UInt32?] = []
    for (number, operation) in history.operations.enumerated() {
      if operation.kind == .add {
        loadEnd = max(loadEnd, operation.invoked)
        continue
      }
      while lastOfNode.count <= operation.node { lastOfNode.append(nil) }
      lastOfNode[Int(operation.node)] = operation.outcome == .ok ? UInt32(number) : nil
    }
    return lastOfNode.enumerated().compactMap { node, number in
      guard let number, history.operations[Int(number)].invoked >= loadEnd else { return nil }
      return LastRead(number: number, list: history.latestList(ofNode: node))
    }
  }
}
