// The pipeline from a history to a judgement:
//
//     KafkaHistory ─▶ ValueTable ─▶ VersionOrder of each key ─▶ LogChecks
//                     │                 └─▶ index, KafkaOrigins ─▶ ClientChecks
//                     └─▶ ReadChecks                      │
//                                     Findings ◀──────────┘─▶ KafkaCauses ─▶ Explainer ─▶ Judgement
//
// Every step is linear in the operations and polled records, except for sorting the logs whose offsets are
// not in the order of their values.

typealias KafkaFindings = Findings<KafkaAnomaly>

extension KafkaHistory {
  /// Judges a run of the kafka workload as Maelstrom's checker does.
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    let table = ValueTable(self)
    var index = [UInt32](repeating: ValueTable.none, count: table.count)
    var findings = KafkaFindings()
    var origins: KafkaOrigins = KafkaOrigins()
    for key in 0..<KeyNumber(keyNames.count) {
      let order = VersionOrder(of: key, in: table)
      order.enter(into: &index)
      LogChecks(self, table, order).run(into: &findings, origins: &origins)
    }
    ReadChecks(history: self, table: table).run(into: &findings)
    var clients = ClientChecks(self, table, index: index, origins: origins)
    clients.run(into: &findings)
    if !findings.kinds.isEmpty {
      let areValuesExplained: Bool = KafkaCauses(history: self, table: table).note(in: &findings)
      findings.note(cause: clients.causeOfSkips, of: [.lostWrite, .pollSkip, .unseen])
      // Records of an earlier run explain all other findings, so they replace them.
      if !areValuesExplained,
        let finding = EarlierRecords(history: self, table: table).find()
      {
        findings = KafkaFindings()
        findings.add(.earlierRecords, finding)
      }
    }
    return findings.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort)
  }
}
