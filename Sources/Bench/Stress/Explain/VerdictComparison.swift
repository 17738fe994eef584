import Checking
import Driving
import Explaining
import Platform

/// The verdict on a stored run, compared with Maelstrom's.
struct VerdictComparison: Sendable {
  /// The verdict on everything that Maelstrom judges: the workload, whether each kind of operation
  /// succeeded, and the requested availability.
  private(set) var verdict: Verdict
  /// Why the verdict is not `valid`, a sentence each.
  private(set) var reasons: [String]
  /// The anomalies of the workload, without those that gaps in the history could have produced.
  private(set) var anomalies: [Anomaly]
  /// Maelstrom's verdict in words.
  private(set) var maelstrom: String = ""
  /// Whether Maelstrom's verdict is the same.
  private(set) var areEqual: Bool = false
  /// A remark if the consistency model was guessed.
  private(set) var modelRemark: String?

  init(_ judgement: Judgement, _ run: StoredRun) {
    verdict = judgement.verdict
    reasons = run.hasBegun ? judgement.reasons : ["The test did not begin."]
    anomalies = judgement.anomalies
    if !run.hasBegun { verdict = .unknown }
    if run.damage.isEmpty { checkAvailability(judgement, run) } else { discountDamage(run) }
    if let model: ConsistencyModel = run.guessedModel { noteGuess(of: model, run) }
    for (node, _) in run.log?.ended ?? [] {
      verdict = .invalid
      reasons.append("\(PrintableText.of(node)) exited before the test ended.")
    }
    if verdict == .valid, let doubt: String = Self.doubt(about: run) {
      verdict = .unknown
      reasons.append(doubt)
    }
    maelstrom = compare(with: run)
  }

  // MARK: The verdict

  private mutating func checkAvailability(_ judgement: Judgement, _ run: StoredRun) {
    guard !run.isUnfinished else { return }
    let requested: String? = run.log?.availability
    let isTooLow: Bool =
      requested.map { judgement.okFraction < ($0 == "total" ? 1 : Double($0) ?? 0) }
      ?? run.verdict?.otherFaults.contains("availability") ?? false
    guard isTooLow else { return }
    verdict = .invalid
    let value: String = requested.map { " \(PrintableText.of($0, byteCountMax: 40))" } ?? ""
    reasons.append("Fewer operations succeeded than --availability\(value) asks for.")
  }

  /// A damaged history is never valid.
  ///
  /// It is invalid only if the damage cannot be the reason.
  private mutating func discountDamage(_ run: StoredRun) {
    let theirs: Verdict? = run.verdict.map { Verdict($0.workload ?? $0.overall) }
    let isDoubtful: Bool = run.damage.hasGaps ? theirs != .invalid : theirs == .valid
    if isDoubtful {
      anomalies = []
    } else if run.damage.hasGaps {
      // Only what Maelstrom confirms is kept. Some of its checkers do not name their anomalies.
      let names: [String] = run.verdict?.anomalies ?? []
      anomalies.removeAll {
        $0.consequence != .invalid || !names.isEmpty && !names.contains($0.kind.rawValue)
      }
    }
    let violations: [Anomaly] = anomalies.filter { $0.consequence == .invalid }
    let list: String = violations.map { "\($0.kind.rawValue) (\($0.count))" }.joined(
      separator: ", ")
    verdict = violations.isEmpty ? .unknown : .invalid
    reasons = violations.isEmpty ? [] : ["Rules were broken: \(list)."]
    reasons += run.damage.sentences
  }

  private mutating func noteGuess(of model: ConsistencyModel, _ run: StoredRun) {
    let names: [String] = run.log?.models ?? []
    let problem: String =
      names.isEmpty
      ? "The requested consistency model is not known"
        + (run.log == nil ? " without jepsen.log" : "")
      : "The consistency model \(PrintableText.of(names.joined(separator: ", "), byteCountMax: 100)) is not known"
    modelRemark =
      "\(problem), so the run was judged as \(model.rawValue). --consistency-models sets the model."
    if verdict == .valid, model != .strictSerializable, run.verdict?.workload != "true" {
      verdict = .unknown
      reasons.append("The run is \(model.rawValue), and violates the stronger models.")
    }
  }

  /// Returns the reason why a run without anomalies cannot be called valid, if there is one.
  private static func doubt(about run: StoredRun) -> String? {
    if let theirs: MaelstromVerdict = run.verdict {
      return Verdict(theirs.overall) == .invalid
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
    let overall: Verdict = Verdict(theirs.overall)
    if overall == .unknown, !theirs.failures.isEmpty { return Self.describeFailure(theirs, run) }
    if overall == verdict {
      areEqual = true
      return "Maelstrom says the same."
    }
    let found: [String] = theirs.anomalies + theirs.otherFaults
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
    if let workload: String = theirs.workload,
      !theirs.failures.contains(where: { $0.part == "workload" })
    {
      text += " Its checker of the workload says \(Verdict(workload).rawValue)."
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
      return "Install Graphviz, whose dot draws cycles of transactions, allowed ones too."
    }
    if reason.contains("No transaction wrote") {
      return "A node returned a value that nobody wrote."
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

extension Verdict {
  /// Creates the verdict for a value of `:valid?`.
  init(_ word: String) {
    self = word == "true" ? .valid : word == "false" ? .invalid : .unknown
  }
}
