// The pipeline from a history to its findings:
//
//     KafkaHistory ─▶ ValueTable ─▶ VersionOrder of each key ─▶ LogChecks
//                     │                 └─▶ index, KafkaOrigins ─▶ ClientChecks
//                     ├─▶ ReadChecks, CommitChecks
//                     └─▶ KafkaBugSearch, if there are findings
//
// Every step is linear in the operations and polled records, except for sorting the logs whose offsets are
// not in the order of their values.

/// The result of checking a kafka history as Maelstrom's checker does.
package struct KafkaAnalysis {
  /// The table that the value ids of the findings refer to.
  package let table: ValueTable
  package private(set) var findings: KafkaFindings
  /// The systematic bugs that explain the findings, the most fundamental first.
  package private(set) var bugs: [KafkaBug] = []

  /// Checks a history.
  ///
  /// - Parameter isCutShort: whether the final polls are missing. They could return any value, so
  ///   `lost-write` is then not reported, and no other anomaly is attributed to it.
  package init(_ history: KafkaHistory, isCutShort: Bool) {
    table = ValueTable(history)
    findings = Findings(HistorySummary(history.operations))
    var index: [UInt32] = Array(repeating: ValueTable.none, count: table.count)
    var origins: KafkaOrigins = KafkaOrigins()
    for key in 0..<KeyNumber(history.keyNames.count) {
      let order: VersionOrder = VersionOrder(of: key, in: table)
      order.storeIndices(in: &index)
      LogChecks(history, table, order).run(
        isCutShort: isCutShort, into: &findings, origins: &origins)
    }
    ReadChecks(history: history, table: table).run(into: &findings)
    var clients: ClientChecks = ClientChecks(history, table, index: index, origins: origins)
    clients.run(into: &findings)
    CommitChecks(history: history).run(into: &findings)
    guard !findings.tallies.isEmpty else { return }

    let search: KafkaBugSearch = KafkaBugSearch(history: history, table: table)
    bugs = search.bugs() + (clients.pollsStartLate ? [.lateStarts] : [])
    let areValuesExplained: Bool = bugs.contains(.swappedPairs) || bugs.contains(.sharedLog)
    // Records of an earlier run explain all other findings, so they replace them.
    if !areValuesExplained, let finding: KafkaFinding = search.earlierRecord() {
      findings = Findings(findings.summary)
      findings.add(.earlierRecords, finding)
    }
  }
}
