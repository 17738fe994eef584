import Checking
import Driving

// Two runs are never alike to the last digit, so a difference says something only beside the spread
// that each run has in itself. A run's seconds show that spread: the mean of n of them is uncertain by
// their deviation through √n. What differs by less than three times both uncertainties together is
// called noise. Neighbouring seconds are alike, and other programs come and go, so that a small
// difference may still be chance; many runs in turn know more than two.

/// Two results side by side: what changed, by how much, and what is noise.
struct RunComparison {
  struct Row: Equatable {
    let name: String
    let before: String
    let after: String
    /// By how much it changed, or what is to be said instead.
    let change: String
  }

  private static let uncertaintyCount = 3.0
  /// Of fewer seconds nothing can be said of their spread.
  private static let intervalCountMin = 3
  /// Members of `run` that are no option.
  private static let runFigures: Set = ["command", "seconds", "final_phase", "interrupted"]

  private(set) var rows: [Row] = []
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
    appendErrors()
    appendCosts()
  }

  /// The rows as a table for a terminal, with the names of the files above their columns.
  func text(_ beforeName: String, _ afterName: String) -> String {
    let header = Row(name: "", before: beforeName, after: afterName, change: "")
    let all = [header] + rows
    let lines = TerminalSummary.lines(of: all.map { [$0.name, $0.before, $0.after] }, gap: 2)
    return zip(lines, all).map { line, row in
      "\(line)  \(row.change)".withoutTrailingSpaces
    }.joined(separator: "\n")
  }

  // MARK: Rows

  /// Appends a row of what is no quantity.
  private mutating func append(_ name: String, _ old: String, _ new: String) {
    rows.append(Row(name: name, before: old, after: new, change: old == new ? "" : "changed"))
  }

  /// Appends a row of a quantity, with the values of each second where there are some.
  private mutating func append(
    _ name: String, _ old: Double?, _ new: Double?, _ text: (Double) -> String,
    seconds: (old: [Double], new: [Double])? = nil
  ) {
    guard let old, let new else {
      guard old != nil || new != nil else { return }
      return append(name, old.map(text) ?? "none", new.map(text) ?? "none")
    }
    var change = Self.change(from: old, to: new)
    if let seconds, old != new { change += Self.meaning(seconds.old, seconds.new) }
    rows.append(Row(name: name, before: text(old), after: text(new), change: change))
  }

  static func change(from old: Double, to new: Double) -> String {
    if old == new { return "" }
    guard old != 0 else { return "from nothing" }
    let percent = (new / old - 1) * 100
    return "\(percent < 0 ? "-" : "+")\(Quantity.fixed(abs(percent), digits: 1)) %"
  }

  /// What the spread of the seconds says of a difference.
  static func meaning(_ old: [Double], _ new: [Double]) -> String {
    guard min(old.count, new.count) >= intervalCountMin else { return ", too short to tell" }
    let uncertainty = (variance(old) / Double(old.count) + variance(new) / Double(new.count))
      .squareRoot()
    return abs(mean(old) - mean(new)) > uncertaintyCount * uncertainty ? "" : ", noise"
  }

  private static func mean(_ values: [Double]) -> Double {
    values.reduce(0, +) / Double(values.count)
  }

  private static func variance(_ values: [Double]) -> Double {
    let mean = mean(values)
    return values.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / Double(values.count - 1)
  }

  // MARK: What is compared

  /// What the runs were asked for, where that differs.
  private mutating func appendOptions() {
    for name in Set(before.run.keys).union(after.run.keys).subtracting(Self.runFigures).sorted() {
      let (old, new) = (before.run[name] ?? .null, after.run[name] ?? .null)
      if old != new { append(name, old.description, new.description) }
    }
  }

  private mutating func appendAnomalies() {
    var names: [String] = []
    for finding in before.findings + after.findings where !names.contains(finding.kind) {
      names.append(finding.kind)
    }
    for name in names {
      let counts = [before, after].map { run in
        run.findings.first { $0.kind == name }?.count ?? 0
      }
      append(name, counts[0], counts[1]) { Quantity.grouped(Quantity.whole($0)) }
    }
  }

  /// The seconds that were whole: the last one mostly is not.
  private func seconds(_ run: ComparedRun, _ value: ([String: Double]) -> Double?) -> [Double] {
    run.timeline.filter { $0["seconds"] == 1 }.compactMap(value)
  }

  private mutating func appendRates() {
    let kinds = Set(before.operations.keys).intersection(after.operations.keys)
    let names = kinds.subtracting(["all"]).sorted()
    for name in (names.count > 1 ? names : []) + ["all"] {
      let counted = name == "all" ? names : [name]
      func rates(_ run: ComparedRun) -> [Double] {
        seconds(run) { second in counted.reduce(0) { $0 + (second[$1] ?? 0) } }
      }
      append(
        name == "all" ? "ops/s" : "\(name)/s", before.operations[name]?["per_second"]?.number,
        after.operations[name]?["per_second"]?.number, { Quantity.grouped(Quantity.whole($0)) },
        seconds: (rates(before), rates(after)))
    }
  }

  private mutating func appendLatencies() {
    func text(_ nanoseconds: Double) -> String { Quantity.duration(UInt64(max(nanoseconds, 0))) }
    for name in ["p50", "p99", "max"] {
      func latency(_ run: ComparedRun) -> Double? {
        run.operations["all"]?["latency"]?[name]?.number
      }
      append(
        name, latency(before), latency(after), text,
        seconds: (seconds(before) { $0[name] }, seconds(after) { $0[name] }))
    }
  }

  private mutating func appendErrors() {
    func errorCount(_ run: ComparedRun) -> Double? {
      guard let count = run.operations["all"]?["count"]?.number,
        let ok = run.operations["all"]?["ok"]?.number
      else { return nil }
      return count - ok
    }
    append("errors", errorCount(before), errorCount(after)) {
      Quantity.grouped(Quantity.whole($0))
    }
  }

  private mutating func appendCosts() {
    append(
      "servers' messages/op", before.serverMessagesPerOperation, after.serverMessagesPerOperation
    ) { Quantity.fixed($0, digits: 3) }
    func nodeMicroseconds(_ run: ComparedRun) -> Double {
      let seconds = run.nodes.reduce(0) {
        $0 + ($1["user_seconds"]?.number ?? 0) + ($1["system_seconds"]?.number ?? 0)
      }
      return seconds * 1e6 / max(run.checkedOperationCount, 1)
    }
    append("nodes' time/op", nodeMicroseconds(before), nodeMicroseconds(after)) {
      "\(Quantity.fixed($0, digits: 2)) µs"
    }
    func memory(_ run: ComparedRun) -> Double? {
      run.nodes.compactMap { $0["peak_memory_bytes"]?.number }.max()
    }
    append("nodes' memory", memory(before), memory(after)) { Quantity.size(Quantity.whole($0)) }
  }
}
