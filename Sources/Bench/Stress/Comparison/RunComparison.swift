import MKExplaining
import MKPlatform

// No two runs are identical, so a difference is measured against the variation within each run. The mean of a
// run's n seconds has a standard error of their standard deviation over √n. A difference below three times
// the combined standard error is reported as noise. Adjacent seconds are correlated and the machine's load
// varies, so a small difference may still be chance; many alternating runs are more reliable than two.
//
// A single bad second raises the standard error as much as the mean, so this test misses a change of any size
// that is confined to one second. A large change that fails the test is therefore not called noise.

/// Two results side by side: what changed, by how much, and what is noise.
struct RunComparison {
  /// A difference is significant if it exceeds this many standard errors.
  private static let standardErrorCountMin: Double = 3
  /// Fewer seconds give no estimate of the spread.
  private static let intervalCountMin = 3
  /// A figure that grew or shrank by more than this factor is never called noise.
  private static let noiseFactorMax: Double = 1.25
  /// The members of `run` that are not options.
  private static let runFigures: Set = [
    "command", "seconds", "final_phase", "interrupted", "stopped_early",
  ]

  /// The cells are a name and the two values.
  private var rows: [(cells: [String], change: String)] = []
  private let before: ComparedRun
  private let after: ComparedRun

  init(_ before: ComparedRun, _ after: ComparedRun) {
    self.before = before
    self.after = after
    appendOptions()
    append("verdict", before.verdict, after.verdict)
    appendAnomalies()
    appendRates()
    appendLatencies()
    appendCosts()
  }

  /// The rows as a table for a terminal, with the names of the files above their columns.
  func text(_ beforeName: String, _ afterName: String) -> String {
    let all = [(cells: ["", beforeName, afterName], change: "")] + rows
    return zip(TerminalSummary.lines(of: all.map(\.cells), gap: 2), all)
      .map { "\($0)  \($1.change)".withoutTrailingSpaces }.joined(separator: "\n")
  }

  // MARK: Rows

  /// Appends a row of text.
  private mutating func append(_ name: String, _ old: String, _ new: String) {
    rows.append(([name, old, new].map { PrintableText.of($0) }, old == new ? "" : "changed"))
  }

  /// Appends a row for a quantity that `value` reads from each run, and `inSecond` from each second.
  private mutating func append(
    _ name: String, as text: (Double) -> String = { Quantity.grouped(Quantity.clamped($0)) },
    inSecond: (([String: Double]) -> Double?)? = nil, value: (ComparedRun) -> Double?
  ) {
    let (old, new) = (value(before), value(after))
    guard let old, let new else {
      guard old != nil || new != nil else { return }
      return append(name, old.map(text) ?? "none", new.map(text) ?? "none")
    }
    var change = Self.change(from: old, to: new)
    if let inSecond, old != new {
      change += Self.significance(
        before.seconds.compactMap(inSecond), after.seconds.compactMap(inSecond),
        factor: max(old, new) / min(old, new))
    }
    rows.append(([PrintableText.of(name), text(old), text(new)], change))
  }

  static func change(from old: Double, to new: Double) -> String {
    if old == new { return "" }
    guard old != 0 else { return "new" }
    let percent = (new / old - 1) * 100
    return "\(percent < 0 ? "-" : "+")\(Quantity.fixed(abs(percent), digits: 1)) %"
  }

  /// A remark if the difference is within the spread of the seconds.
  ///
  /// - Parameters:
  ///   - old: the figure in each second of the first run.
  ///   - new: the figure in each second of the second run.
  ///   - factor: the larger of the two runs' figures divided by the smaller.
  static func significance(_ old: [Double], _ new: [Double], factor: Double) -> String {
    guard min(old.count, new.count) >= intervalCountMin else { return ", too short to tell" }
    let standardError = (variance(old) / Double(old.count) + variance(new) / Double(new.count))
      .squareRoot()
    if abs(mean(old) - mean(new)) > standardErrorCountMin * standardError { return "" }
    return factor > noiseFactorMax ? ", too uneven to tell" : ", noise"
  }

  private static func mean(_ values: [Double]) -> Double {
    values.reduce(0, +) / Double(values.count)
  }

  private static func variance(_ values: [Double]) -> Double {
    let mean = mean(values)
    return values.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / Double(values.count - 1)
  }

  // MARK: Compared figures

  /// Appends the options that differ.
  private mutating func appendOptions() {
    for name in Set(before.run.keys).union(after.run.keys).subtracting(Self.runFigures).sorted() {
      let (old, new) = (before.run[name] ?? "none", after.run[name] ?? "none")
      if old != new { append(name, old, new) }
    }
  }

  private mutating func appendAnomalies() {
    for name in (before.findings + after.findings).map(\.kind).distinct {
      append(name) { run in run.findings.first { $0.kind == name }?.count ?? 0 }
    }
  }

  private mutating func appendRates() {
    let kinds = Set(before.rates.keys).intersection(after.rates.keys)
    let names = kinds.subtracting(["all"]).sorted()
    let allNames: [String] = Set(before.rates.keys).union(after.rates.keys).subtracting(["all"])
      .sorted()
    for name in (names.count > 1 ? names : []) + ["all"] {
      let counted = name == "all" ? allNames : [name]
      append(
        name == "all" ? "ops/s" : "\(name)/s",
        inSecond: { second in counted.compactMap { second[$0] }.reduce(0, +) },
        value: { $0.rates[name] })
    }
  }

  private mutating func appendLatencies() {
    for name in ["p50", "p99", "max"] {
      // The timeline gives latencies of 0 for a second without operations.
      append(
        name, as: { Quantity.duration(UInt64(clamping: Quantity.clamped($0))) },
        inSecond: { $0["max"] == 0 ? nil : $0[name] }, value: { $0.latencies[name] })
    }
  }

  private mutating func appendCosts() {
    append("errors", value: \.errorCount)
    append(
      "servers' messages/op", as: { Quantity.fixed($0, digits: 3) }, value: \.messagesPerOperation)
    append(
      "nodes' time/op", as: { Quantity.fixed($0, digits: 2) + " µs" }, value: { $0.microseconds })
    append("nodes' memory", as: { Quantity.size(Quantity.clamped($0)) }, value: \.peakMemory)
  }
}
