import Foundation
import MKCluster
import MKCommandOptions
import MKDriving
import MKExplaining
import MKPlatform

/// The `stress` command, which dispatches a command line and returns its exit status.
enum StressCommand {
  /// The exit statuses: EX_USAGE of sysexits.h for an invalid command line, and Maelstrom's otherwise.
  enum Status {
    static let valid: Int32 = 0
    static let invalid: Int32 = 1
    static let unknown: Int32 = 2
    static let usage: Int32 = 64
  }

  /// Runs the command line, and reports any error.
  static func run() -> Int32 {
    do {
      return StandardOutput.exitStatus(for: try perform(CommandLineWords.read()))
    } catch let error as UsageError {
      ErrorStream.report(error.message)
      return Status.usage
    } catch {
      // The error may quote lines of a node's output.
      let lines = "\(error)".split(separator: "\n", omittingEmptySubsequences: false)
        .map { PrintableText.of(String($0), byteCountMax: 4000) }
      ErrorStream.report(lines.joined(separator: "\n"))
      return Status.unknown
    }
  }

  private static func perform(_ words: [String]) throws -> Int32 {
    let rest: [String] = Array(words.dropFirst())
    if words.first == CompareCommand.name { return CompareCommand.run(rest) }
    if words.first == ExplainCommand.name { return try ExplainCommand.run(rest) }
    try CommandHint.check(words)
    switch words.first {
    case HuntCommand.name: return try HuntCommand.run(rest)
    case "all": return try AllWorkloads(rest)?.run() ?? Status.valid
    case "test":
      guard let test: MaelstromTest = try MaelstromTest.parse(rest) else { return Status.valid }
      for warning in test.warnings { ErrorStream.report(warning) }
      var status: Int32 = Status.valid
      for _ in 0..<test.runCount where status == Status.valid && Interrupt.count == 0 {
        status = try run(test.options).conclude()
      }
      return status
    case "serve":
      throw UsageError(
        message: "there is no web server; --report page.html writes an HTML page for a run")
    default:
      if let challenge: GossipChallenge = words.first.flatMap(GossipChallenge.named) {
        return try challenge.run(adding: rest)
      }
      guard let options: Options = try Options.table.parseOrPrint(words) else {
        return Status.valid
      }
      return try run(options, commandLine: words).conclude()
    }
  }

  /// Performs one run, and prints its summary.
  ///
  /// - Parameter failsFast: whether the run stops as soon as a violation is certain.
  static func run(
    _ options: Options, commandLine: [String]? = nil, failsFast: Bool = false
  ) throws -> FinishedRun {
    let options = try options.readingReplay(commandLine: commandLine)
    let program = try options.programPath()
    try checkFiles(options)
    let seed = options.seed ?? UInt64.random(in: 0...0xFFFF_FFFF)
    Interrupt.listen()
    try startWatchdog()
    let workload = options.makeWorkload(seed: seed)
    let run = GuardedRun(
      try Bench(options, workload, program: program, seed: seed, failsFast: failsFast))
    try run.run()
    return FinishedRun(concluding: run.bench.result, run.bench.record)
  }

  /// Ensures that all processes started from now on are killed when the bench exits.
  static func startWatchdog() throws(BenchFailure) {
    // Writing to a process that has exited must not terminate the bench.
    signal(SIGPIPE, SIG_IGN)
    do {
      try Watchdog.start()
    } catch {
      throw BenchFailure("cannot start a process: \(ProgramError.text(of: error, "stress"))")
    }
  }

  /// Checks before the run that its output files can be written; their contents do not change.
  static func checkFiles(_ options: Options) throws(BenchFailure) {
    for path in [options.historyPath, options.resultPath, options.reportPath] {
      if let path { try OutputFile.check(path) }
    }
    if case .file(let path) = options.standardError { try OutputFile.check(path) }
  }
}

extension Options {
  /// The node's program: the one given with `--bin`, or the workload's built-in node.
  /// - Throws: `BenchFailure` when there is no such program.
  func programPath() throws(BenchFailure) -> String {
    if let program {
      guard let problem: String = ProgramError.text(of: program) else { return program }
      throw BenchFailure("--bin \(program): \(problem)")
    }
    return try OwnProgram.path(of: workload.program.name)
  }
}

extension OptionTable {
  /// Parses a command line; if it asks for the help or the version, prints that and returns `nil`.
  func parseOrPrint(_ words: [String]) throws(UsageError) -> Options? {
    switch try parse(words) {
    case .run(let options): return options
    case .help: print(help)
    case .version: print("stress \(PackageVersion.text)")
    }
    return nil
  }
}
