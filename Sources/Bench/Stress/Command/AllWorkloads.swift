import Explaining
import Cluster
import CommandOptions
import Driving
import Foundation
import Platform

// The workloads run in sequence, each in its own process of this program with `-w NAME`. A run is thus
// identical to a standalone one, and a crash in one does not affect the others.

/// `stress all`: a short run of every workload, and a table of the results.
struct AllWorkloads {
  /// The default length of each run.
  private static let timeLimit = ["--time-limit", "2"]

  /// The arguments of every run, apart from the workload's name.
  private let words: [String]
  private var runs: [Options] = []

  /// - Parameter words: the options of the runs.
  /// - Throws: `UsageError` if a workload does not take them.
  init(_ words: [String]) throws(UsageError) {
    let hasLimit = ["--time-limit", "--count"].contains { CommandLineWords.contain($0, in: words) }
    self.words = hasLimit ? words : Self.timeLimit + words
    for option in ["-w", "--workload", "--json", "--report", "--history"]
    where CommandLineWords.contain(option, in: words) {
      throw UsageError(message: "\(option) is of one workload, and these are all")
    }
    for workload in WorkloadName.allCases {
      let invocation = try Options.table.parse(["--workload", workload.rawValue] + self.words)
      if case .run(let options) = invocation { runs.append(options) }
    }
  }

  /// Runs all workloads, and prints a line for each as soon as it finishes.
  ///
  /// - Returns: the exit status of the worst run, where invalid is worse than unknown.
  /// - Throws: `BenchFailure` if a node's program is missing.
  func run() throws(BenchFailure) -> Int32 {
    for options in runs { _ = try options.programPath() }
    try StressCommand.startWatchdog()
    var statuses: Set<Int32> = []
    print(Row.heading)
    for workload in WorkloadName.allCases {
      let row = Self.run(workload, words)
      print(row.text)
      fflush(nil)
      statuses.insert(row.status)
      if row.isInterrupted { break }
    }
    return statuses.contains(StressCommand.Status.invalid)
      ? StressCommand.Status.invalid : statuses.max() ?? StressCommand.Status.valid
  }

  private static func run(_ workload: WorkloadName, _ words: [String]) -> Row {
    let path = FileManager.default.temporaryDirectory
      .appendingPathComponent("stress-\(UUID().uuidString).json").path
    defer { try? FileManager.default.removeItem(atPath: path) }
    let process = Process()
    process.executableURL = URL(fileURLWithPath: System.programPath ?? CommandLine.arguments[0])
    process.arguments =
      ["--workload", workload.rawValue, "--quiet", "--json", path] + words
    process.standardOutput = FileHandle.nullDevice
    let errors = Pipe()
    process.standardError = errors
    do {
      try process.run()
    } catch {
      return Row(workload.rawValue, status: StressCommand.Status.unknown, problem: "\(error)")
    }
    Watchdog.track(process.processIdentifier)
    let complaints = (try? errors.fileHandleForReading.readToEnd()) ?? Data()
    process.waitUntilExit()
    // For a run that a signal has ended, `terminationStatus` is the number of the signal.
    let status: Int32 =
      process.terminationReason == .exit ? process.terminationStatus : StressCommand.Status.unknown
    guard let text = try? TextFile.contents(of: path),
      let document = try? JSONValue(parsing: text.bytes)
    else {
      let first = String(decoding: complaints, as: UTF8.self).split(separator: "\n").first ?? ""
      return Row(
        workload.rawValue, status: status, problem: String(first.trimmingPrefix("stress: ")))
    }
    return Row(workload.rawValue, status: status, document)
  }

  /// One workload's line in the table.
  struct Row {
    let status: Int32
    let isInterrupted: Bool
    let text: String

    static let heading = line("", ["ops/s", "p50", "p99"], "")

    /// A run that wrote no result.
    init(_ name: String, status: Int32, problem: String) {
      self.status = status
      isInterrupted = false
      text = Self.line(name, ["", "", ""], "did not run: " + PrintableText.of(problem))
    }

    /// - Parameter document: what `--json` writes.
    init(_ name: String, status: Int32, _ document: JSONValue) {
      self.status = status
      isInterrupted = document["run"]?["interrupted"]?.boolean ?? false
      let operations = document["operations"]?["all"]
      func duration(_ quantile: String) -> String {
        operations?["latency"]?[quantile]?.number.map { Quantity.duration(UInt64($0)) } ?? ""
      }
      let rate = Quantity.grouped(Quantity.whole(operations?["per_second"]?.number ?? 0))
      let reasons = document["reasons"]?.strings ?? []
      let beyond = document["beyond_maelstrom"]?.strings ?? []
      var verdict = document["verdict"]?.string ?? "unknown"
      if verdict == "valid", !beyond.isEmpty {
        verdict +=
          " for Maelstrom, and no correct node does this: "
          + beyond.joined(separator: ", ")
      }
      if let reason = reasons.first { verdict += ": " + reason }
      text = Self.line(name, [rate, duration("p50"), duration("p99")], verdict)
    }

    private static func line(_ name: String, _ figures: [String], _ verdict: String) -> String {
      let columns = figures.map { $0.leftPadded(to: 10) }.joined()
      return (name.rightPadded(to: 16) + columns + "   " + verdict).withoutTrailingSpaces
    }
  }
}
