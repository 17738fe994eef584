// Maelstrom only checks that each final read is an acceptable sum. We also compare every read with
// the adds that had begun by then, and with the client's previous read.
//
// Sources: `maelstrom.workload.pn-counter`, `maelstrom.workload.g-counter`.

typealias CounterFindings = Findings<CounterAnomaly>

extension CounterHistory {
  /// Judges a run of the g-counter or pn-counter workload with Maelstrom's checks and stricter ones.
  ///
  /// - Complexity: O(operations), apart from sorting the adds by invocation time.
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    var findings = CounterFindings()
    let final = FinalReadChecks(self)
    let impossible: Set<Int> = RunningReadChecks(history: self).run(into: &findings)
    final.run(into: &findings, impossible: impossible)
    var judgement = findings.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort)
    judgement.figures = final.figures
    return judgement
  }
}
