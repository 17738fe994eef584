import Checking
import Driving
import Explaining
import FastJSON
import Platform

/// A confirmed violation.
struct HuntFinding {
  let small: SmallRun
  let trialNumber: Int
  /// When the violation first showed, from the start of the hunt.
  let seconds: Double
}

/// What a hunt tried and what it found.
struct HuntResult {
  /// A kind of operation that never succeeded makes a hunt meaningless once it has been tried this often.
  private static let attemptCountMin: Int = 100

  let seed: UInt64
  var finding: HuntFinding?
  /// How long the search took, including the confirmation but not the rest of the shrinking.
  var seconds: Double = 0
  var isInterrupted: Bool = false
  /// The trials whose nodes did not start.
  var unstartedCount: Int = 0
  /// The missing values whose trials were not repeated to the end.
  var unconfirmedCount: Int = 0
  /// The missing values that no repetition with the full recovery time confirmed.
  var dismissedCount: Int = 0
  private(set) var trialCount: Int = 0
  private var timeoutCount: Int = 0
  /// The number of operations and of successes, by kind of operation.
  private var operationCounts: [String: (all: Int, ok: Int)] = [:]
  /// The number of trials, by kind of schedule.
  private var scheduleCounts: [String: Int] = [:]
  /// The names of the violations that Maelstrom tolerates.
  private var tolerated: Set<String> = []

  init(seed: UInt64) { self.seed = seed }

  /// Adds a completed trial to the totals.
  mutating func count(_ trial: Trial) {
    trialCount += 1
    timeoutCount += trial.result.figures.timeoutCount
    for tally in trial.result.figures.occurred {
      operationCounts[tally.name, default: (0, 0)].all += tally.counts.count
      operationCounts[tally.name, default: (0, 0)].ok += tally.counts.ok
    }
    for kind in trial.scheduleKinds { scheduleCounts[kind, default: 0] += 1 }
    tolerated.formUnion(
      trial.judgement.check.beyond.filter { !$0.kind.needsFinalRead }.map { $0.kind.rawValue }
        + trial.result.violations.kinds.filter(\.isToleratedViolation).map(\.name))
  }

  private var operationCount: Int { operationCounts.values.reduce(0) { $0 + $1.all } }

  var totals: String {
    "\(Quantity.counted(trialCount, "trial")), \(Quantity.counted(operationCount, "operation"))"
  }

  /// Why a hunt without a finding has not tested the node; `nil` if it has.
  private var obstacle: String? {
    if trialCount == 0 { return "no trial was completed" }
    let failed: [String] = operationCounts.filter { $1.ok == 0 && $1.all >= Self.attemptCountMin }
      .keys.sorted()
    guard !failed.isEmpty || operationCounts.values.allSatisfy({ $0.ok == 0 }) else { return nil }
    return
      "no \(failed.first ?? "operation") succeeded. A run without `hunt` shows why; nodes that are slow "
      + "to elect a leader need a longer --time-limit"
  }

  var exitStatus: Int32 {
    if finding != nil { return StressCommand.Status.invalid }
    return obstacle == nil ? StressCommand.Status.valid : StressCommand.Status.unknown
  }

  // MARK: Reports

  private var headline: String {
    let time: String = "\(Quantity.fixed(finding?.seconds ?? seconds, digits: 1)) s"
    if let finding {
      return
        "Found \(finding.small.violationName) after \(time), in trial \(finding.trialNumber) of seed \(seed)."
    }
    let outcome: String =
      obstacle.map { "The node could not be tested: \($0)." } ?? "No violation found."
    return
      "\(outcome) \(isInterrupted ? "Interrupted after" : "Tried") \(totals) in \(time), with seed \(seed)."
  }

  private var scheduleRows: [[String]] {
    scheduleCounts.keys.sorted().map { [$0, Quantity.grouped(scheduleCounts[$0] ?? 0)] }
  }

  /// What qualifies a hunt without a finding.
  private var remarks: [String] {
    let remarks: [(text: String, applies: Bool)] = [
      (
        "\(Quantity.counted(timeoutCount, "request")) timed out, which is no violation.",
        timeoutCount > 0
      ),
      (
        "The nodes did not start in \(Quantity.counted(unstartedCount, "trial")).",
        unstartedCount > 0
      ),
      (
        "Values were missing after a short recovery time, and the hunt was interrupted before it could "
          + "tell whether they were lost or only late.", unconfirmedCount > 0
      ),
      (
        "Values were missing after a short recovery time in \(Quantity.counted(dismissedCount, "trial")). "
          + "Repetitions with 10 s of recovery did not confirm a loss.", dismissedCount > 0
      ),
      (
        "Maelstrom tolerates what some trials showed: \(tolerated.sorted().joined(separator: ", ")). "
          + "With --strict it counts.", !tolerated.isEmpty
      ),
      (
        "This does not prove the node correct: another seed tries other schedules.", obstacle == nil
      ),
    ]
    return remarks.filter(\.applies).map(\.text)
  }

  /// The report for a terminal.
  func text(columnCount: Int) -> String {
    func wrapped(_ sentence: String) -> String {
      TerminalColumns.wrapped(sentence, head: "", indent: 0, columnCount: columnCount) + "\n"
    }
    if let small: SmallRun = finding?.small {
      let stderrTail: String? = small.trial.judgement.stderrExcerpts.first.map { "\n" + $0.text }
      return wrapped(headline) + (stderrTail ?? "") + "\n" + small.text(columnCount: columnCount)
    }
    let rows: [String] = scheduleRows.map { "\($0[1].leftPadded(to: 7))  \($0[0])\n" }
    return wrapped(headline) + (rows.isEmpty ? "" : "\n trials  schedule\n" + rows.joined())
      + (remarks.isEmpty ? "" : "\n" + remarks.map(wrapped).joined())
  }

  /// The report as a page: that of the smallest run, or else the summary.
  var html: String {
    if let small: SmallRun = finding?.small {
      return HTMLReport(judgement: small.trial.judgement, small: small).html
    }
    return HTML.page(
      title: "stress hunt",
      """
      <header><h1>stress hunt</h1><p class="sub">\(HTML.escape(headline))</p></header>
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
    emitter.member("operations", operationCount)
    emitter.object("schedules") { emitter in
      for kind in scheduleCounts.keys.sorted() {
        emitter.name(kind)
        emitter.integer(scheduleCounts[kind] ?? 0)
      }
    }
    emitter.member("remarks", finding == nil ? remarks : [])
    if let finding {
      let small: SmallRun = finding.small
      emitter.object("finding") { emitter in
        emitter.member("name", small.violationName)
        emitter.member("trial", finding.trialNumber)
        emitter.member("seconds", finding.seconds)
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
