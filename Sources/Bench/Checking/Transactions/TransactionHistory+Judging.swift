import Platform

// Checks for the Elle anomalies that Maelstrom's txn-rw-register and txn-list-append request, each in time
// linear in the steps.
//
//     TransactionHistory ─▶ WriterTable ─▶ RegisterStepChecks, or ListOrders ─▶ ListStepChecks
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

extension TransactionHistory {
  /// Judges a run of a transaction workload with Maelstrom's checks and stricter ones.
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    var findings = TransactionFindings(self)
    let writers = WriterTable(self)
    let run: RunChecks = RunChecks(history: self, writers: writers)
    run.findAltered(&findings)
    let time = TimeDependencies(self)
    let isEmpty: Bool
    var elleGivesUp = false
    switch style {
    case .registers: isEmpty = checkRegisters(writers, time, &findings)
    case .lists:
      let orders = ListOrders(self, writers)
      elleGivesUp = orders.haveInventedElement
      var steps = ListStepChecks(self, writers, orders)
      steps.run(into: &findings)
      let search = CycleSearch(
        ListDependencies(history: self, writers: writers, orders: orders, time: time))
      search.run(into: &findings)
      isEmpty = search.isEmpty
    }
    // Real-time edges are part of Elle's graph if the model requires them.
    run.run(isEmpty: isEmpty && !time.areAny, into: &findings.all)
    func consequence(of kind: TransactionAnomaly) -> AnomalyConsequence {
      kind == .invented && elleGivesUp
        ? .unknown(
          because:
            "The longest read of a list has an element that no transaction appended: Elle then "
            + "gives up.", endsAnalysis: true)
        : kind.consequence(under: model, style)
    }
    let isInvalid = findings.all.kinds.contains { consequence(of: $0) == .invalid }
    var judgement = findings.all.judgement(
      on: self, requests: requests, replies: replies, isCutShort: isCutShort
    ) { kind in
      // An empty graph makes the verdict unknown only if nothing else makes the run invalid.
      let consequence = consequence(of: kind)
      return kind == .emptyGraph && isInvalid && consequence != .invalid ? .none : consequence
    }
    judgement.allowed = judgement.anomalies.filter { $0.consequence == .none }
    judgement.anomalies.removeAll { $0.consequence == .none }
    return judgement
  }

  /// Checks txn-rw-register, and returns whether no transaction depends on another.
  private func checkRegisters(
    _ writers: WriterTable, _ time: TimeDependencies, _ findings: inout TransactionFindings
  ) -> Bool {
    RegisterStepChecks(history: self, writers: writers).run(into: &findings)
    // If the version orders are cyclic, Elle uses none of them.
    var dependencies = RegisterDependencies(
      history: self, writers: writers,
      hasVersionOrder: !findings.all.kinds.contains(.cyclicVersions),
      replacements: model < .serializable ? nil : RegisterReplacements(self, writers), time: time)
    let search = CycleSearch(dependencies)
    search.run(into: &findings)
    guard search.isEmpty else { return false }
    // The weaker models ignore rw dependencies, but those keep Elle's graph from being empty.
    dependencies.replacements = RegisterReplacements(self, writers)
    return !BackwardStretches(dependencies).hasDependencies
  }
}
