import MKChecking
import MKCluster
import MKDriving
import MKExplaining
import MKMaelstromStore
import MKPlatform

/// The verdict on a stored run, compared with Maelstrom's.
struct VerdictComparison: Sendable {
  let outcome: RunVerdict
  /// The anomalies of the workload, without those that gaps in the history could have produced.
  let anomalies: [Anomaly]
  /// Maelstrom's verdict in words.
  private(set) var maelstrom: String = ""
  /// Whether Maelstrom's verdict is the same.
  private(set) var areEqual: Bool = false
  /// A remark if the consistency model was inferred.
  let modelRemark: String?

  var verdict: Verdict { outcome.verdict }
  var reasons: [String] { outcome.reasons }

  init(_ judgement: Judgement, _ run: StoredRun, messages: StoredMessages? = nil) {
    var observations: RunVerdict.Observations = RunVerdict.Observations(
      gaps: (run.hasBegun ? [] : ["The test did not begin."]) + run.damage.sentences,
      doubt: Self.doubt(about: run))
    if let messages {
      observations.disturbances = run.disturbances(messages)
      observations.requests = run.requests(excusedBy: observations.disturbances)
    }
    for (node, _) in run.log?.exits ?? [] {
      observations.violations.add(.exited, of: PrintableText.of(node), time: 0)
    }
    if run.damage.isEmpty, !run.isUnfinished {
      observations.availability = run.log?.availability
      observations.hasFailedAvailability =
        run.verdict?.failedCheckers.contains("availability") ?? false
      let finalReads: [IndexedOperation] = run.operations.index.operations.filter(\.isFinal)
      observations.haveAllFinalReadsFailed =
        !finalReads.isEmpty && !finalReads.contains(where: \.isOK)
    }
    let check: Judgement =
      observations.gaps.isEmpty ? judgement : Self.certainPart(of: judgement, run)
    outcome = RunVerdict(check, observations)
    anomalies = check.anomalies
    modelRemark = run.inferredModel.map { Self.remark(on: $0, run) }
    maelstrom = compare(with: run)
  }

  // MARK: Evidence

  /// Reduces the judgement of an incomplete history to the violations that its gaps cannot have produced.
  private static func certainPart(of judgement: Judgement, _ run: StoredRun) -> Judgement {
    var anomalies: [Anomaly] = judgement.anomalies
    let theirs: Verdict? = run.verdict.map { $0.workload ?? $0.overall }
    if run.damage.hasGaps ? theirs != .invalid : theirs == .valid {
      anomalies = []
    } else if run.damage.hasGaps {
      // Only what Maelstrom confirms remains. Some of its checkers do not name their anomalies.
      let names: [String] = run.verdict?.anomalies ?? []
      anomalies.removeAll {
        $0.consequence != .invalid || !names.isEmpty && !names.contains($0.kind.rawValue)
      }
    }
    var certain: Judgement = Judgement(
      anomalies: anomalies.filter { $0.consequence == .invalid }, counts: [], names: [])
    certain.anomalies = anomalies
    return certain
  }

  private static func remark(on model: ConsistencyModel, _ run: StoredRun) -> String {
    let names: [String] = run.log?.models ?? []
    let problem: String =
      names.isEmpty
      ? "The requested consistency model is not known"
        + (run.log == nil ? " without jepsen.log" : "")
      : "The consistency model \(PrintableText.of(names.joined(separator: ", "), byteCountMax: 100)) is not known"
    return
      "\(problem), so the run was judged as \(model.rawValue). --consistency-models sets the model."
  }

  /// Returns the reason why a run without anomalies cannot be called valid, if there is one.
  private static func doubt(about run: StoredRun) -> String? {
    if let model: ConsistencyModel = run.inferredModel, model != .strictSerializable,
      run.verdict?.workload != .valid
    {
      return "The run is \(model.rawValue), and violates the stronger models."
    }
    if let theirs: MaelstromVerdict = run.verdict {
      return theirs.overall == .invalid
        ? "No violation was found in the history, but Maelstrom found one." : nil
    }
    if run.isVerdictUnreadable { return "No violation was found, but results.edn is unreadable." }
    guard let log: RunLog = run.log else {
      return "No violation was found, but without results.edn or jepsen.log nothing shows that "
        + "the history is complete."
    }
    // If the test itself reached its end, only the analysis is missing.
    return log.crash == nil ? nil : "No violation was found, but Maelstrom's test did not finish."
  }

  // MARK: Maelstrom's verdict

  private mutating func compare(with run: StoredRun) -> String {
    guard let theirs: MaelstromVerdict = run.verdict else {
      if let crash: String = run.log?.crash {
        return "Maelstrom has no verdict, because its test crashed: \(crash)"
      }
      if run.isVerdictUnreadable || run.location == .file(run.location.path) {
        return "Maelstrom's verdict is not known."
      }
      return run.isUnfinished
        ? "Maelstrom has no verdict: the run was interrupted, or is still in progress."
        : "Maelstrom has no verdict: its analysis was interrupted, or is still in progress."
    }
    let overall: Verdict = theirs.overall
    if overall == .unknown, !theirs.failures.isEmpty { return Self.describeFailure(theirs, run) }
    if overall == verdict {
      areEqual = true
      return "Maelstrom says the same."
    }
    let found: [String] = theirs.anomalies + theirs.failedCheckers
    let isExplained: Bool = overall != .valid && !found.isEmpty
    return "Maelstrom says \(overall.rawValue)"
      + (isExplained ? ", for \(found.joined(separator: ", "))." : ".")
  }

  /// Describes an analysis that failed, and the workload's verdict if it has one.
  private static func describeFailure(_ theirs: MaelstromVerdict, _ run: StoredRun) -> String {
    var text: String = "Maelstrom says unknown, because its own analysis failed"
    if let failure: MaelstromVerdict.Failure = theirs.failures.first {
      text += ": \(failure.reason)\(failure.reason.hasSuffix(".") ? "" : ".")"
      text += cause(of: failure, run.workload).map { " \($0)" } ?? ""
    }
    if let workload: Verdict = theirs.workload,
      !theirs.failures.contains(where: { $0.part == "workload" })
    {
      text += " Its workload checker says \(workload.rawValue)."
    }
    return text
  }

  /// Returns the cause of a well-known failure.
  private static func cause(
    of failure: MaelstromVerdict.Failure, _ workload: WorkloadName?
  ) -> String? {
    let reason: String = failure.reason
    if reason.contains("gnuplot") {
      return "Install gnuplot, which draws its plots; the workload is judged without it."
    }
    if reason.contains("\"dot\"") {
      return
        "Install Graphviz, which Maelstrom needs to draw transaction cycles, even allowed ones."
    }
    if reason.contains("No transaction wrote") {
      return "A node returned a value that no client wrote."
    }
    guard workload == .kafka, failure.part != "perf" else { return nil }
    if reason.contains("IndexOutOfBounds") || reason.contains("out of bounds") {
      return "Its checker looked for a record at an offset that has none."
    }
    if reason.contains("OutOfMemory") || reason.contains("heap space") {
      return "Its checker needs memory for each offset up to the highest, and for each operation."
    }
    return nil
  }
}
