import FastJSON
import Foundation
import MKCluster
import MKCommandOptions
import MKDriving
import MKExplaining
import MKPlatform

// The workloads run in sequence, each in its own process of this program with `-w NAME`. A run is thus
// identical to a standalone one, and a crash in one does not affect the others.

/// `stress all`: a short run of every workload, and a table of the results.
struct AllWorkloads {
  /// The default length of each run.
  private static let timeLimit = ["--time-limit", "2"]

  /// The options of each run, and the arguments that give them.
  private var runs: [(options: Options, words: [String])] = []

  static let help: String = """
    stress all: runs every workload briefly, and prints a table of the results

    Examples:
      # Run the built-in node of each workload for 2 seconds
      stress all
      # Run clusters of three nodes at a fixed rate
      stress all --node-count 3 --rate 500
      # Run longer, with network partitions
      stress all --node-count 3 --rate 100 --time-limit 20 --nemesis partition

    usage: stress all [options]

    The options are those that `stress --help` lists, except --workload, --json,
    --report, --history and the options of particular workloads. On several nodes,
    the built-in txn-rw-register node is checked as read-committed.

    The exit status is that of the worst run: 0 valid, 2 unknown, 1 invalid.
    """

  /// Parses the options of the runs; returns `nil` if it has printed the help or the version instead.
  ///
  /// - Throws: `UsageError` if a workload does not accept the options.
  init?(_ words: [String]) throws(UsageError) {
    func has(_ option: String) -> Bool { CommandLineWords.contain(option, in: words) }
    if has("--help") || has("-h") {
      print(Self.help)
      return nil
    }
    let common: [String] = has("--time-limit") || has("--count") ? words : Self.timeLimit + words
    if let option: String = ["-w", "--workload", "--json", "--report", "--history"].first(
      where: has)
    {
      throw UsageError(message: "\(option) applies to a single run, not to `stress all`")
    }
    for workload in WorkloadName.allCases {
      var words: [String] = ["--workload", workload.rawValue] + common
      guard let options: Options = try Options.table.parseOrPrint(words) else { return nil }
      // In a cluster, the built-in node prefers availability to serializability.
      if workload == .txnRWRegister, options.program == nil, options.nodeCount > 1 {
        words = ["--consistency-models", "read-committed"] + words
      }
      runs.append((options, words))
    }
  }

  /// Runs all workloads, and prints a line for each as soon as it finishes.
  ///
  /// - Returns: the exit status of the worst run, where invalid is worse than unknown.
  /// - Throws: `BenchFailure` if a node's program is missing.
  func run() throws(BenchFailure) -> Int32 {
    for run in runs { _ = try run.options.programPath() }
    try StressCommand.startWatchdog()
    var statuses: Set<Int32> = []
    print(Row.heading)
    for (options, words) in runs {
      let row: Row = Self.run(options.workload, words)
      print(row.text)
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
    process.arguments = ["--quiet", "--json", path] + words
    process.standardOutput = FileHandle.nullDevice
    let errors = Pipe()
    process.standardError = errors
    do {
      try process.run()
    } catch {
      return Row(workload.rawValue, status: StressCommand.Status.unknown, problem: "\(error)")
    }
    Watchdog.track(process.processIdentifier)
    let errorOutput = (try? errors.fileHandleForReading.readToEnd()) ?? Data()
    process.waitUntilExit()
    // For a run that a signal has ended, `terminationStatus` is the number of the signal.
    let status: Int32 =
      process.terminationReason == .exit ? process.terminationStatus : StressCommand.Status.unknown
    let result: [UInt8] = (try? TextFile.contents(of: path)) ?? []
    if let row: Row = try? Row(workload.rawValue, status: status, JSONDocument(result.bytes)) {
      return row
    }
    let first = String(decoding: errorOutput, as: UTF8.self).split(separator: "\n").first ?? ""
    return Row(workload.rawValue, status: status, problem: String(first.trimmingPrefix("stress: ")))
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

    /// - Parameter result: the output of `--json`.
    init(_ name: String, status: Int32, _ result: JSONDocument) {
      self.status = status
      isInterrupted = (try? result["run"]["interrupted"].boolean()) ?? false
      let rate: Double = (try? result["operations"]["all"]["per_second"].double()) ?? 0
      var figures: [String] = [Quantity.grouped(Quantity.clamped(rate))]
      for quantile: String in ["p50", "p99"] {
        let nanoseconds: Double? = try? result["operations"]["all"]["latency"][quantile].double()
        figures.append(nanoseconds.map { Quantity.duration(UInt64($0)) } ?? "")
      }
      var tolerated: [String] = []
      while let anomaly: String = try? result["beyond_maelstrom"][tolerated.count].string() {
        tolerated.append(anomaly)
      }
      var verdict: String = (try? result["verdict"].string()) ?? "unknown"
      if verdict == "valid", !tolerated.isEmpty {
        verdict += " for Maelstrom, which tolerates: " + tolerated.joined(separator: ", ")
      }
      if let reason: String = try? result["reasons"][0].string() { verdict += ": " + reason }
      text = Self.line(name, figures, verdict)
    }

    private static func line(_ name: String, _ figures: [String], _ verdict: String) -> String {
      let columns = figures.map { $0.leftPadded(to: 10) }.joined()
      return (name.rightPadded(to: 16) + columns + "   " + verdict).withoutTrailingSpaces
    }
  }
}
