// Whether all nodes have the same in the end.
//
// A node's last read is the one that ended last of those that were ok. A node has not converged if its
// last read lacks a value that another node's last read has, and that was known before it began.
// Maelstrom notices only if the read that began last of all lacks it: which node answers that one is
// luck, so that a node that never learns of a value passes more often than not.

/// Finds values that a node never got to know.
struct ConvergenceChecks: SetTelling {
  let history: SetHistory
  let states: ElementStates

  /// The last read of a node, and what it listed.
  private struct LastRead {
    let number: UInt32
    let list: ElementSet
  }

  func run(into findings: inout SetFindings) {
    let reads = history.readsByNode().enumerated().compactMap { node, reads in
      reads.last.map { LastRead(number: $0, list: history.latestList(ofNode: node)) }
    }
    guard reads.count > 1 else { return }
    var all = ElementSet()
    for read in reads { all.formUnion(read.list) }
    for read in reads {
      let operation = history.operations[Int(read.number)]
      all.forEach(notIn: read.list, below: operation.detail.createdCount) { element in
        let known = history.operations[Int(states.known[Int(element)])]
        guard known.completed < operation.invoked else { return }
        findings.add(.notConverged, tell(element, read.number, among: reads))
      }
    }
  }

  private func tell(
    _ element: SetElement, _ number: UInt32, among reads: [LastRead]
  ) -> Finding {
    let holders = reads.filter { $0.list.contains(element) }.map(\.number)
    let names = holders.prefix(5).map { node($0) }.joined(separator: ", ")
    let more = holders.count > 5 ? " and \(holders.count - 5) more" : ""
    let known = states.known[Int(element)]
    var evidence = [knowing(known, element)]
    if let holder = holders.first, holder != known { evidence.append(finding(holder, element)) }
    return Finding(
      summary:
        "In the last read of \(node(number)) the value \(element) is missing, which the "
        + "last of \(names)\(more) found.",
      evidence: evidence + [missing(number, element)])
  }
}
