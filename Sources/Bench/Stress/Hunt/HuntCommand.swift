import MKChecking
import MKCommandOptions
import MKDriving
import MKExplaining
import MKPlatform

/// `stress hunt`: searches for a violation with many short trials.
enum HuntCommand {
  static let name: String = "hunt"

  /// A trial has at most the operations that its challenge sends in this time, within `operationCounts`.
  ///
  /// A node that keeps up with the challenge can then catch up with any trial in half the recovery time.
  private static let backlogSecondsMax: Double = Options.fullRecoverySeconds / 2
  private static let operationCounts: ClosedRange<Int> = 50...5000

  /// Runs the arguments after `hunt`, and returns the exit status.
  static func run(_ words: [String]) throws -> Int32 {
    guard let schedule: HuntSchedule = try parse(words) else { return StressCommand.Status.valid }
    let options: Options = schedule.base
    let program: String = try options.programPath()
    for path in [options.resultPath, options.reportPath].compactMap(\.self) {
      try OutputFile.check(path)
    }
    Interrupt.listen()
    try StressCommand.startWatchdog()
    let result: HuntResult = try Hunt(schedule, program: program).run()
    var status: Int32 = result.exitStatus
    if !options.isQuiet || status != StressCommand.Status.valid {
      print(result.text(columnCount: TerminalColumns.available(on: 1)), terminator: "")
    }
    // A file that cannot be written does not keep the others from being written, nor hide a violation.
    func attempt(_ write: () throws -> Void) {
      do {
        try write()
      } catch {
        ErrorStream.report("\(error)")
        if result.finding == nil { status = StressCommand.Status.unknown }
      }
    }
    if let small: SmallRun = result.finding?.small { attempt(small.writeFiles) }
    if let path: String = options.reportPath {
      attempt { try OutputFile.write(result.html, to: path) }
    }
    if let path: String = options.resultPath {
      let document: String = result.json(exitStatus: StandardOutput.exitStatus(for: status))
      attempt { try OutputFile.write(document, to: path) }
    }
    return status
  }

  /// Parses the arguments after `hunt`; returns `nil` if the help or the version was printed instead.
  static func parse(_ words: [String]) throws(UsageError) -> HuntSchedule? {
    var challenge: GossipChallenge?
    if let first: String = words.first, !first.hasPrefix("-") {
      challenge = GossipChallenge.named(first)
      guard challenge != nil else {
        throw UsageError(
          message: "\(PrintableText.of(first)) is not a challenge; the challenges are "
            + GossipChallenge.all.map(\.name).joined(separator: ", "))
      }
    }
    let specified: Options? = challenge.flatMap(specification)
    var defaults: Options = Options()
    defaults.timeLimitSeconds = 30
    defaults.shrinkSeconds = 60
    if let specified {
      defaults.workload = specified.workload
      defaults.nodeCount = specified.nodeCount
      defaults.transactions = specified.transactions
    }
    let table: OptionTable<Options> = table(defaults: defaults, hasChallenge: challenge != nil)
    let rest: [String] = Array(words.dropFirst(challenge == nil ? 0 : 1))
    guard var options: Options = try table.parseOrPrint(rest) else { return nil }
    options.faults.kinds.formUnion(specified?.faults.kinds ?? [])
    if challenge?.hasPartitionRun == true { options.faults.kinds.insert(.partition) }
    if options.program == nil, options.programArguments.isEmpty {
      options.programArguments = challenge?.nodeArguments ?? []
    }
    let reference: Options? =
      specified
      ?? GossipChallenge.all.compactMap(specification).first { $0.workload == options.workload }
    let count: Int = Int((reference?.ratePerSecond ?? 0) * backlogSecondsMax)
    return HuntSchedule(
      base: options, seed: options.seed ?? .random(in: 0...0xFFFF_FFFF),
      operationCountMax: min(max(count, operationCounts.lowerBound), operationCounts.upperBound))
  }

  private static func specification(of challenge: GossipChallenge) -> Options? {
    try? MaelstromTest.parse(challenge.command(adding: []))?.options
  }

  private static func table(defaults: Options, hasChallenge: Bool) -> OptionTable<Options> {
    let section: OptionSection = OptionSection("The hunt")
    let shared: Set<String> = [
      "--bin", "--args", "--workload", "--node-count", "--nemesis", "--topology",
      "--consistency-models",
    ]
    let own: [Option<Options>] = [
      .value(
        "--time-limit", "SECONDS", section, "how long to search (default: 30)",
        .number(0.001...86_400, of: "seconds"), \.timeLimitSeconds),
      .value(
        "--shrink-time", "SECONDS", section, "the limit for shrinking (default: 60)",
        .number(1...86_400, of: "seconds"), \.shrinkSeconds),
      .value(
        "--seed", "N", section, "draw the same schedules again (default: random, and printed)",
        .seed, \.seed),
      .flag("--strict", section, "also count violations that Maelstrom tolerates", \.isStrict),
      .value("--report", "FILE", section, "write the result as an HTML page", .path, \.reportPath),
      .value("--json", "FILE", section, "write the result as JSON", .path, \.resultPath),
      .flag("--quiet", section, "print nothing unless there is a violation", \.isQuiet),
    ]
    return OptionTable(
      Options.rows.filter { shared.contains($0.name) } + own, defaults: defaults,
      helpText: helpText,
      takeRest: { $0.programArguments += $1 },
      check: { options, given throws(UsageError) in
        if hasChallenge, given.contains("--workload") {
          throw UsageError(message: "give a challenge or --workload, not both")
        }
        try Options.checkValues(options, given: given)
      })
  }

  private static let helpText: OptionTable<Options>.HelpText = OptionTable<Options>.HelpText(
    introduction: """
      stress hunt: search for bugs with many short trials, each with its own schedule

      Examples:
        # Hunt for bugs in a solution to challenge 5b
        stress hunt 5b --bin ./my-node
        # Choose the workload and the number of nodes
        stress hunt -w lin-kv --node-count 3 --bin ./my-node
        # Add a kind of fault, and search for longer
        stress hunt 3c --nemesis pause --time-limit 120 --bin ./my-node

      usage: stress hunt [CHALLENGE] [options] [-- arguments for the node]

      Trials keep the challenge's number of nodes and kinds of fault; --nemesis adds
      further kinds. They vary the clients and keys, and delay and reorder messages.
      The first violation is shrunk and written to \(SmallRun.replayName).
      """,
    conclusion: """
      Exit status: 0 nothing found, 1 violation found, 2 inconclusive or not tested,
      64 invalid command line.
      """)
}
