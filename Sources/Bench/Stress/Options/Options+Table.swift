import MKCommandOptions
import MKDriving
import MKExplaining

extension Options {
  /// The table from which the parser, the help, the command that repeats a run and the JSON result
  /// are generated.
  ///
  /// What follows `--` goes to the node, as on Maelstrom's command line.
  static let table = OptionTable(
    rows, defaults: Options(), helpText: helpText,
    takeRest: { $0.programArguments += $1 },
    check: { options, given throws(UsageError) in
      try checkWorkload(options, given: given)
      try checkValues(options, given: given)
    })

  /// Each client takes a few hundred bytes before the run begins.
  private static let clientCountMax: Int = 10_000_000

  /// All options, in the order of the help.
  static let rows =
    loadRows + clusterRows + KeyOptions.rows.map { $0.part(of: \.keys) }
    + KafkaOptions.rows.map { $0.part(of: \.kafka) }
    + SetOptions.rows.map { $0.part(of: \.sets) }
    + TransactionOptions.rows.map { $0.part(of: \.transactions) } + resultRows

  private static let loadRows: [Option<Options>] = [
    .value(
      "--bin", "PATH", .node, "the node's executable (default: the built-in node for the workload)",
      .path, \.program),
    // `command` writes these after `--`, where they may contain spaces.
    .list(
      "--args", "\"A B\"", .node,
      "arguments for the node, split at spaces; they may also follow --",
      add: { options, text throws(UsageError) in
        options.programArguments += text.split(separator: " ").map(String.init)
      }),
    .flag(
      "--log-stderr", .node, "print the node's stderr, line by line", \.forwardsStandardError),
    .value(
      "--stderr", "FILE", .node, "write the node's stderr to a file", .path, \.standardErrorPath),

    .value(
      "--workload", short: "-w", "NAME", .load,
      "one of \(WorkloadName.allCases.map(\.rawValue).joined(separator: ", ")) (default: kafka)",
      .name, \.workload),
    .value(
      "--time-limit", "SECONDS", .load, "how long new operations are started (default: 10)",
      .number(0.001...86_400), \.timeLimitSeconds),
    .value(
      "--count", "N", .load, "maximum number of operations",
      .integer(1...1_000_000_000), \.operationCount),
    .value(
      "--rate", "N", .load,
      "operations per second, or 0 for no load (default: as fast as the node replies)",
      .rate, \.ratePerSecond),
    .value(
      "--pacing", "MODE", .load,
      """
      the gaps between operations under --rate. even: equal gaps, and latency counts from when an
      operation was due; random: as in Maelstrom, and latency counts from the request; bursts:
      random, with overlapping requests (default: even)
      """, .name, \.pacing),
    .value(
      "--concurrency", "N", .load,
      "number of clients, each with one outstanding request; 4n is four per node (default: 100)",
      .concurrency, \.concurrency),
    .value(
      "--seed", "N", .load, "seed for the requests and faults (default: random; always printed)",
      .seed, \.seed),
  ]

  private static let resultRows: [Option<Options>] = [
    .flag(
      "--shrink", .results,
      "find the smallest run that fails in the same way, and save it for --replay", \.shrinks),
    .value(
      "--shrink-time", "SECONDS", .results, "time limit for --shrink (default: 30)",
      .number(1...86_400, of: "seconds"), \.shrinkSeconds),
    .value(
      "--replay", "FILE", .results, "replay a saved run against any node", .path, \.replayPath),
    .flag(
      "--strict", .results, "also fail on violations that Maelstrom tolerates", \.isStrict),
    .value(
      "--availability", "SHARE", .results,
      "share of operations that must succeed: total, or a number from 0 to 1",
      .availability, \.availability),
    .list(
      "--assert", "CONDITION", .results,
      """
      a condition that must hold, such as 'p99<5ms', 'send.p50<1ms', 'rate>100000',
      'availability>=1' or 'memory<200MB'; may be repeated
      """,
      add: { options, text throws(UsageError) in
        options.assertions.append(try Assertion(parsing: text))
      },
      setting: { .list($0.assertions.map(\.text)) }),
    .value(
      "--report", "FILE", .results, "write an HTML page with charts and explanations",
      .path, \.reportPath),
    .value(
      "--history", "FILE", .results, "write every operation, one JSON object per line",
      .path, \.historyPath),
    .value(
      "--json", "FILE", .results, "write the result as JSON", .path, \.resultPath),
    .flag(
      "--quiet", .results, "print only failures", \.isQuiet),
  ]

  private static let helpText = OptionTable<Options>.HelpText(
    introduction: """
      stress: tests and benchmarks Maelstrom nodes written in any language

      Examples:
        # Run the built-in kafka node at full speed for 10 seconds
        stress
        # Check whether your node passes Fly.io's challenge 5a
        stress 5a --bin ./my-node
        # Test five broadcast nodes under network partitions
        stress -w broadcast --bin ./my-node --node-count 5 --rate 100 \\
          --nemesis partition

      usage: stress [COMMAND] [options] [-- arguments for the node]

      Without a command, stress runs one workload. Each command has its own --help:
        1, 2, 3a ... 6c          run one of Fly.io's Gossip Glomers challenges
        hunt 5b                  search for bugs in many short, randomised trials
        test                     run a Maelstrom command line, with its defaults
        all                      run every workload briefly, and print a table
        compare A.json B.json    compare two results of --json
        explain [PATH]           explain the results that Maelstrom has stored
      """, conclusion: helpConclusion)

  /// The end of the help of every command that runs a workload.
  static let helpConclusion: String = """
    A value follows its option as the next argument or after an equals sign.

    Exit status:
      0   valid
      1   invalid, or a condition failed
      2   unknown, or the bench failed, for example to write a file
      64  the command line is invalid
    """

  /// Throws if values contradict each other.
  static func checkValues(_ options: Options, given: Set<String>) throws(UsageError) {
    if options.workload == .linKV, given.contains("--concurrency"),
      options.concurrency.clientCount(nodeCount: options.nodeCount) != options.clientCount
    {
      let group = LinKVGroups.clientCount(nodeCount: options.nodeCount)
      throw UsageError(
        message: "lin-kv needs a --concurrency that is a multiple of \(group), twice the node count"
      )
    }
    if options.clientCount > clientCountMax {
      throw UsageError(
        message: "--concurrency and --node-count give \(Quantity.grouped(options.clientCount)) "
          + "clients, but the limit is \(Quantity.grouped(clientCountMax))")
    }
    if given.contains("--log-stderr"), given.contains("--stderr") {
      throw UsageError(message: "--log-stderr and --stderr exclude each other")
    }
    // Several outputs may share a device, but they would overwrite each other in a file.
    let files = [
      ("--stderr", options.standardErrorPath), ("--report", options.reportPath),
      ("--history", options.historyPath), ("--json", options.resultPath),
    ]
    var names: [String: String] = [:]
    for (name, path) in files {
      guard let path, !path.hasPrefix("/dev/") else { continue }
      if let other = names.updateValue(name, forKey: path) {
        throw UsageError(message: "\(other) and \(name) name the same file")
      }
    }
  }

  /// Throws if an option or a condition belongs to another workload.
  private static func checkWorkload(_ options: Options, given: Set<String>) throws(UsageError) {
    for option in rows where given.contains(option.name) {
      let owners = WorkloadName.allCases.filter { $0.sections.contains(option.section) }
      guard !owners.isEmpty, !owners.contains(options.workload) else { continue }
      throw UsageError(
        message:
          "\(option.name) is an option of \(owners.map(\.rawValue).joined(separator: ", ")), "
          + "not of \(options.workload.rawValue)")
    }
    for assertion in options.assertions {
      guard case .latency(let kind?, _) = assertion.metric,
        !options.workload.kindNames.contains(kind)
      else { continue }
      throw UsageError(
        message: "\(Assertion.option(assertion.text)): "
          + "\(options.workload.rawValue) has no \(kind) operation")
    }
  }
}

extension OptionForm<Double> {
  /// A rate in operations per second, which may be 0.
  fileprivate static var rate: OptionForm {
    let positive = number(0.001...10_000_000)
    return OptionForm(
      expectation: "0, or \(positive.expectation)", parse: { $0 == "0" ? 0 : positive.parse($0) },
      setting: positive.setting)
  }
}

extension OptionForm<Availability> {
  fileprivate static var availability: OptionForm {
    let share = OptionForm<Double>.number(0...1)
    return OptionForm(
      expectation: "total, or \(share.expectation)",
      parse: { $0 == "total" ? .total : share.parse($0).map { .share($0) } },
      setting: { availability in
        switch availability {
        case .total: .text("total")
        case .share(let minimum): .number(minimum)
        }
      })
  }
}

extension OptionSection {
  static let node = OptionSection("Node")
  static let load = OptionSection("Load")
  static let results = OptionSection("Results")
}

extension Options {
  fileprivate var forwardsStandardError: Bool {
    get { standardError == .forwarded }
    set { if newValue { standardError = .forwarded } }
  }

  /// The file that the node's standard error goes to.
  fileprivate var standardErrorPath: String? {
    get { if case .file(let path) = standardError { path } else { nil } }
    set { if let newValue { standardError = .file(newValue) } }
  }
}
