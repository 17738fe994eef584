// Checks for the Elle anomalies that Maelstrom's txn-rw-register and txn-list-append request, each in time
// linear in the steps.
//
//     TransactionHistory ─▶ WriterTable ─▶ ListOrders, for lists ─▶ StepChecks
//                               └────────▶ RegisterDependencies, or ListDependencies
//                                              └─▶ TransactionGraph ─▶ CycleSearch
//
// All anomalies are searched for, and the `ConsistencyModel` decides which make a run invalid. Those that
// no model allows are reported as beyond Maelstrom's checks. Those that the model allows are only counted,
// since a correct node has them too.
//
// Cycles through one client's own order (`G1c-process` and similar) are reported as real-time cycles, since
// real time includes that order.
//
// Sources: `elle.rw-register`, `elle.list-append`, `elle.txn`; `maelstrom.workload.txn-rw-register`,
// `maelstrom.workload.txn-list-append`.

/// The result of checking a transaction history with Maelstrom's checks and stricter ones.
package struct TransactionAnalysis {
  package let writers: WriterTable
  package let findings: Findings<TransactionAnomaly, TransactionFinding>
  /// Whether the longest read of a list has an element that was never appended, which ends Elle's analysis.
  package let hasInventedElement: Bool
  /// The value that every read returns, if that explains values that were never written.
  package let constantRead: TransactionValue?

  package init(_ history: TransactionHistory) {
    var findings: TransactionFindings = TransactionFindings(history)
    let writers: WriterTable = WriterTable(history)
    let orders: ListOrders? = history.style == .lists ? ListOrders(history, writers) : nil
    let time: TimeDependencies = TimeDependencies(history)
    let run: RunChecks = RunChecks(history: history, writers: writers)
    let steps: StepChecks = StepChecks(history: history, writers: writers)
    run.findAltered(&findings)
    steps.run(orders: orders, into: &findings)
    let isEmpty: Bool
    if let orders {
      steps.findDirtyUpdates(orders, &findings)
      let search: CycleSearch = CycleSearch(
        ListDependencies(history: history, writers: writers, orders: orders, time: time))
      search.run(into: &findings)
      isEmpty = search.isEmpty
    } else {
      steps.findVersionCycles(&findings)
      isEmpty = Self.findRegisterCycles(history, writers, time, &findings)
    }
    // Real-time edges are part of Elle's graph if the model requires them.
    run.run(isEmpty: isEmpty && !time.hasDependencies, into: &findings.all)
    self.writers = writers
    self.findings = findings.all
    hasInventedElement = orders?.haveInventedElement == true
    constantRead = findings.all[.invented] == nil ? nil : run.constantRead()
  }

  /// Finds the cycles of txn-rw-register, and returns whether no transaction depends on another.
  private static func findRegisterCycles(
    _ history: TransactionHistory, _ writers: WriterTable, _ time: TimeDependencies,
    _ findings: inout TransactionFindings
  ) -> Bool {
    // If the version orders are cyclic, Elle uses none of them.
    var dependencies: RegisterDependencies = RegisterDependencies(
      history: history, writers: writers, hasVersionOrder: findings.all[.cyclicVersions] == nil,
      replacements: history.model < .serializable ? nil : RegisterReplacements(history, writers),
      time: time)
    let search: CycleSearch = CycleSearch(dependencies)
    search.run(into: &findings)
    guard search.isEmpty else { return false }
    // The weaker models ignore rw dependencies, but those keep Elle's graph from being empty.
    dependencies.replacements = RegisterReplacements(history, writers)
    return !BackwardIntervals(dependencies).hasDependencies
  }
}
