// Checks each read in isolation, and against the same client's previous read.
//
// A client runs one operation at a time against one node, so its earlier read completed before its next one
// began, and that node had already returned every value in it.
//
// A value that a client misses vanished from its node's lists between the two reads. So each loss on a node
// is stored with the range of reads that listed the value. The check searches the losses since the client's
// previous read for a value that the client had read and that is still missing.

/// Checks reads for values that were never added, are duplicated, or have vanished.
struct ClientReadChecks {
  let history: SetHistory

  /// Checks all reads; `lost` has the elements that were reported as `lost`.
  func run(into findings: inout SetFindings, lost: ElementSet) {
    for irregular in history.irregular {
      let read: Int = Int(irregular.operation)
      if let index: UInt32 = irregular.invented {
        findings.add(
          .invented,
          .neverAdded(read: read, index: Int(index)))
      }
      if let index: UInt32 = irregular.repeated {
        findings.add(.repeated, .listedTwice(read: read, index: Int(index)))
      }
    }
    guard history.hasLosses else { return }
    for reads in history.readsByNode() { findLosses(reads, lost: lost, into: &findings) }
  }

  /// A value that vanished from the lists of a node.
  private struct Loss {
    let element: SetElement
    /// The indices, among the node's reads, of the first that listed it and the first that no longer did.
    let listedSince: Int
    let vanishedAt: Int
  }

  private func findLosses(_ reads: [UInt32], lost: ElementSet, into findings: inout SetFindings) {
    var list = ElementSet()
    var listedSince = [UInt32](repeating: 0, count: Int(history.createdCount))
    var losses: [Loss] = []
    var lastOfClient: [UInt32: Int] = [:]
    for (ordinal, number) in reads.enumerated() {
      let read = history.operations[Int(number)]
      for index in read.changes() {
        let change = history.changes[index]
        list.apply(change)
        for element in change.elements {
          if change.hasVanished {
            let since = Int(listedSince[Int(element)])
            losses.append(Loss(element: element, listedSince: since, vanishedAt: ordinal))
          } else {
            listedSince[Int(element)] = UInt32(ordinal)
          }
        }
      }
      guard let before = lastOfClient.updateValue(ordinal, forKey: read.client) else { continue }
      var next = losses.count - 1
      while next >= 0, losses[next].vanishedAt > before {
        if losses[next].listedSince <= before, !list.contains(losses[next].element) { break }
        next -= 1
      }
      guard next >= 0, losses[next].vanishedAt > before else { continue }
      let element: SetElement = losses[next].element
      findings.add(
        .readWentBack, following: lost.contains(element) ? .lost : nil,
        .vanished(element, present: Int(reads[before]), absent: Int(number)))
    }
  }
}
