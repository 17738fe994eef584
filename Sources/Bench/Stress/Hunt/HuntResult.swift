import FastJSON
import MKDriving
import MKExplaining
import MKNodeServices
import MKPlatform

/// A confirmed violation.
struct HuntFinding {
  let small: SmallRun
  let trialNumber: Int
}

/// What a hunt tried and what it found.
struct HuntResult {
  let seed: UInt64
  private let workload: WorkloadName
  var finding: HuntFinding?
  /// How long the search took, without the shrinking.
  var seconds: Double = 0
  var isInterrupted: Bool = false
  /// The trials that were not judged in the end; a suspect one may show a violation.
  var unjudged: [(doubt: Ruling.Doubt, isSuspect: Bool)] = []
  /// The trials that ran to their end, and those of them that passed.
  private(set) var trialCount: Int = 0
  private var passedCount: Int = 0
  /// The trials that passed after their nodes were read again; those reads may have failed.
  private var lateCount: Int = 0
  /// The kinds of operation that were tried, by name.
  private var kinds: [String: OperationTotals] = [:]
  /// The outcomes of the requests of all trials, of the trials without faults or delays, and of their load.
  private var requests: RequestOutcomes
  private var undisturbedRequests: RequestOutcomes
  private var undisturbedLoadRequests: RequestOutcomes
  /// The number of trials, by kind of schedule.
  private var scheduleCounts: [String: Int] = [:]
  /// The violations that count only with `--strict`: for each name, a sentence that explains it.
  private var tolerated: [String: String] = [:]
  /// What a node wrote to its standard error when requests timed out, preferably an exception.
  private var stderrExcerpt: StderrExcerpt?

  init(seed: UInt64, options: Options) {
    self.seed = seed
    workload = options.workload
    requests = RequestOutcomes(workload.description.rpcs, nodeCount: options.nodeCount)
    undisturbedRequests = requests
    undisturbedLoadRequests = requests
  }

  /// Adds a completed trial to the totals.
  mutating func count(_ trial: Trial) {
    trialCount += 1
    if trial.ruling == .passed {
      passedCount += 1
      if trial.hasReadAgain { lateCount += 1 }
    }
    for tally in trial.result.figures.occurred {
      kinds[tally.name, default: OperationTotals(name: tally.name)].add(
        tally.counts, trial.result.loadRequests.sum(of: tally.name))
    }
    requests.add(trial.judgement.requests)
    if !trial.result.disturbances.areTimeoutsExpected {
      undisturbedRequests.add(trial.result.requests)
      undisturbedLoadRequests.add(trial.result.loadRequests)
    }
    for kind in trial.scheduleKinds { scheduleCounts[kind, default: 0] += 1 }
    for anomaly in trial.judgement.check.anomalies
    where anomaly.isTolerated && !anomaly.isMissingValue {
      tolerated[anomaly.kind.rawValue] = RunVerdict.Tolerated(anomaly).meaning
    }
    for kind in trial.judgement.toleratedProtocolViolations {
      tolerated[kind.name] = RunVerdict.Tolerated(kind, count: 1).meaning
    }
    if stderrExcerpt?.reportsError != true {
      stderrExcerpt = trial.judgement.stderrExcerpts.first ?? stderrExcerpt
    }
  }

  /// The excerpt, if it may explain the outcome; a correct node also times out in a partition.
  private var shownExcerpt: StderrExcerpt? {
    let isRelevant: Bool =
      obstacle != nil || !littleTestedRemarks.isEmpty || !failureWarnings.isEmpty
      || stderrExcerpt?.reportsError == true
    return finding == nil && isRelevant ? stderrExcerpt : nil
  }

  private var sortedKinds: [OperationTotals] { kinds.values.sorted { $0.name < $1.name } }
  private var operationCount: Int { kinds.values.reduce(0) { $0 + $1.count } }

  /// The requests that never succeeded on some node, except those that were hardly tried there.
  private var unserved: [UnservedRequests] {
    UnservedRequests.find(in: requests).filter {
      $0.evidence != .explained || $0.tally.failureCount >= UnservedRequests.failureCountMin
    }
  }

  /// The warnings about the other types of request that failed although nothing kept a node from answering.
  ///
  /// Only the load decides on them. Trials are short, so their final phases would hide a handler that always
  /// fails during the load.
  private var failureWarnings: [String] {
    undisturbedLoadRequests.warnings(
      besides: unserved, areTimeoutsExpected: false, decidingRun: nil, counting: undisturbedRequests
    ).map { Warning.labelled("In the trials without faults or delays, \($0)") }
  }

  /// Returns the sentences about unserved requests; trials are too short to prove most timeouts.
  private func sentences(about unserved: [UnservedRequests]) -> [String] {
    unserved.map { one in
      one.isCertain
        ? one.sentence
        : Warning.labelled(one.warning(decidingRun: "A run without `hunt` and without faults"))
    }
  }

  /// What was tried and never succeeded: `send`, or `send request on n1`.
  var untested: [String] {
    unserved.isEmpty ? sortedKinds.filter { $0.okCount == 0 }.map(\.name) : unserved.map(\.subject)
  }

  var totals: String {
    "\(Quantity.counted(trialCount, "trial")), \(Quantity.counted(operationCount, "operation"))"
  }

  /// Why a hunt without a finding says nothing about the node, in sentences; `nil` if it does.
  private var obstacle: String? {
    let start: String = "The node could not be tested: "
    if trialCount == 0 { return start + "no trial was completed." }
    if kinds.isEmpty || !untested.isEmpty {
      let names: String = kinds.isEmpty ? "operation" : untested.joined(separator: " and no ")
      return start + "no \(names) succeeded. A run without `hunt` may show the messages."
        + (kinds.values.contains { $0.okCount > 0 }
          ? "" : " Nodes that are slow to elect a leader need a longer --time-limit.")
    }
    if let doubt: Ruling.Doubt = unjudged.first(where: \.isSuspect)?.doubt {
      return "The result is inconclusive: a suspicion could be neither confirmed nor cleared, "
        + "because \(doubt.rawValue)."
    }
    return passedCount == 0 ? "The result is inconclusive: no trial could be judged." : nil
  }

  var exitStatus: Int32 {
    if finding != nil { return StressCommand.Status.invalid }
    return obstacle == nil ? StressCommand.Status.valid : StressCommand.Status.unknown
  }

  // MARK: Reports

  private var headline: String {
    let time: String = "\(Quantity.fixed(seconds, digits: 1)) s"
    if let finding {
      return
        "Found \(finding.small.violationName) after \(time), in trial \(finding.trialNumber) of seed \(seed)."
    }
    let outcome: String = obstacle ?? "No violation found."
    return
      "\(outcome) \(isInterrupted ? "Interrupted after" : "Tried") \(totals) in \(time), with seed \(seed)."
  }

  private var scheduleRows: [[String]] {
    scheduleCounts.keys.sorted().map { [$0, Quantity.grouped(scheduleCounts[$0] ?? 0)] }
  }

  /// A sentence for each kind of operation that mostly failed or timed out, unless a request is to blame.
  private var littleTestedRemarks: [String] {
    guard unserved.isEmpty else { return [] }
    let ordinaryErrors: [StandardErrorCode] =
      workload == .linKV ? [.keyDoesNotExist, .preconditionFailed] : []
    return sortedKinds.compactMap { $0.remark(ordinaryErrors: ordinaryErrors) }
  }

  /// The sentences that accompany a finding.
  private var notes: [String] {
    failureWarnings + sentences(about: unserved.filter { $0.evidence != .explained })
  }

  /// What qualifies a hunt without a finding.
  private var remarks: [String] {
    var remarks: [String] = littleTestedRemarks
    remarks += unjudged.map(\.doubt.rawValue).distinct.map { reason in
      let count: Int = unjudged.count { $0.doubt.rawValue == reason }
      return "\(Quantity.counted(count, "trial")) could not be judged, because \(reason)."
    }
    if lateCount > 0 {
      remarks.append(
        "In \(Quantity.counted(lateCount, "trial")), values were missing at first, but no later "
          + "read found them missing.")
    }
    remarks += tolerated.values.sorted().map {
      "Some trials showed a violation that counts only with --strict. \($0)"
    }
    if obstacle == nil {
      remarks.append("This does not prove the node correct: another seed tries other schedules.")
    }
    return remarks + failureWarnings + sentences(about: unserved)
  }

  /// The outcomes of each kind of operation, as a table for a terminal.
  private func operationTable(columnCount: Int) -> String {
    ([OperationTotals.columnNames] + sortedKinds.map(\.row)).map { row in
      let head: String =
        row[0].leftPadded(to: 10) + row[1...3].map { $0.leftPadded(to: 9) }.joined() + "  "
      return TerminalColumns.wrapped(
        row[4], head: head, indent: head.count, columnCount: columnCount) + "\n"
    }.joined()
  }

  /// The report for a terminal.
  func text(columnCount: Int) -> String {
    func wrapped(_ sentence: String) -> String {
      TerminalColumns.wrapped(sentence, head: "", indent: 0, columnCount: columnCount) + "\n"
    }
    if let small: SmallRun = finding?.small {
      let stderrTail: String? = small.trial.judgement.stderrExcerpts.first.map { "\n" + $0.text }
      return wrapped(headline) + (stderrTail ?? "") + "\n"
        + small.text(columnCount: columnCount, notes: notes.map(wrapped))
    }
    let rows: [String] = scheduleRows.map { "\($0[1].leftPadded(to: 7))  \($0[0])\n" }
    return wrapped(headline) + (shownExcerpt.map { "\n" + $0.text } ?? "")
      + (kinds.isEmpty ? "" : "\n" + operationTable(columnCount: columnCount))
      + (rows.isEmpty ? "" : "\n trials  schedule\n" + rows.joined())
      + (remarks.isEmpty ? "" : "\n" + remarks.map(wrapped).joined()) + closingLine
  }

  /// Counts the warnings of a hunt that would otherwise seem to have passed.
  private var closingLine: String {
    guard obstacle == nil, !failureWarnings.isEmpty else { return "" }
    return "\nno violation was found, with \(Warning.counted(failureWarnings.count))\n"
  }

  /// The report as a page: that of the smallest run, or else the summary.
  var html: String {
    if let small: SmallRun = finding?.small {
      return HTMLReport(judgement: small.trial.judgement, small: small, huntText: headline).html
    }
    return HTML.page(
      title: "stress hunt",
      """
      <header><h1>stress hunt</h1><p class="sub">\(HTML.escape(headline))</p></header>
      <section>\(shownExcerpt.map(HTML.stderr) ?? "")
      \(HTML.table(OperationTotals.columnNames, sortedKinds.map(\.row)))</section>
      <section>\(HTML.table(["schedule", "trials"], scheduleRows))
      \(remarks.map { "<p>\(HTML.escape($0))</p>" }.joined())</section>
      """)
  }

  /// The report as a JSON document.
  func json(exitStatus: Int32) -> String {
    var emitter: JSONEmitter = JSONEmitter(capacity: 1 << 16)
    emitter.beginObject()
    emitter.member("found", finding != nil)
    emitter.member("summary", headline)
    emitter.member("exit_status", exitStatus)
    emitter.member("seed", seed)
    emitter.member("seconds", seconds)
    emitter.member("interrupted", isInterrupted)
    emitter.member("trials", trialCount)
    emitter.member("unjudged_trials", unjudged.count)
    emitter.member("operations", operationCount)
    emitter.object("operation_kinds") { emitter in
      for kind in sortedKinds { kind.append(to: &emitter) }
    }
    emitter.object("schedules") { emitter in
      for kind in scheduleCounts.keys.sorted() {
        emitter.name(kind)
        emitter.integer(scheduleCounts[kind] ?? 0)
      }
    }
    emitter.member("remarks", finding == nil ? remarks : notes)
    emitter.member("stderr", shownExcerpt?.lines ?? [])
    if let finding {
      let small: SmallRun = finding.small
      emitter.object("finding") { emitter in
        emitter.member("name", small.violationName)
        emitter.member("trial", finding.trialNumber)
        emitter.member("seconds", seconds)
        emitter.member("schedule", small.schedule)
        emitter.member("operations", small.counts.last)
        emitter.member("replays", small.failures.of)
        emitter.member("failed_replays", small.failures.count)
        emitter.member("command", small.commands.first)
        emitter.name("result")
        emitter.raw(Array(JSONResult.text(of: small.trial.judgement).utf8.dropLast()).bytes)
      }
    } else {
      emitter.member("finding", String?.none)
    }
    emitter.endObject()
    emitter.newline()
    return emitter.text
  }
}
