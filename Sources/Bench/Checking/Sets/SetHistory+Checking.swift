// The checks of Jepsen's set-full, in its terms, plus checks for anomalies that it accepts.
//
//     SetHistory ─▶ ElementStates ─▶ ElementChecks ─┐
//          ├──────▶ ClientReadChecks ───────────────┼─▶ Findings
//          └──────▶ ConvergenceChecks ──────────────┘
//
// An element is
// - *stable* if some read found it, and the last-invoked read that missed it began before the last-invoked
//   read that found it;
// - *lost* if it was known, and the last read that missed it began after it became known and after the last
//   read that found it;
// - *never read* otherwise.
// The run is invalid if an element is lost, otherwise unknown if none is stable, and otherwise valid.
// Jepsen ignores values that are read but were never added. It also misses duplicates, although it is meant
// to find them (it tests `(< count 1)`).
//
// Sources: `set-full` in jepsen.checker; `maelstrom.workload.broadcast`, `maelstrom.workload.g-set`.

extension SetHistory {
  /// Checks the elements, each client's reads, and the convergence of the nodes.
  ///
  /// - Parameter isCutShort: whether the final reads are missing. `lost` is then not reported, so no
  ///   other anomaly is attributed to it.
  package func check(isCutShort: Bool) -> (findings: SetFindings, figures: SetFigures) {
    var findings: SetFindings = Findings(HistorySummary(operations))
    var elements: ElementChecks = ElementChecks(self)
    elements.run(into: &findings)
    ClientReadChecks(history: self).run(
      into: &findings, lost: isCutShort ? ElementSet() : elements.lost)
    ConvergenceChecks(history: self, states: elements.states, lost: elements.lost).run(
      into: &findings)
    return (findings, elements.figures)
  }
}
