import Explaining
import CommandOptions
import Driving

extension Options {
  /// Every option, described once: the parser, the help, the command that repeats a run and the
  /// result's JSON are all made from this table.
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
    + TransactionOptions.rows.map { $0.part(of: \.transactions) } + outcomeRows

  private static let loadRows: [Option<Options>] = [
    .value(
      "--bin", "PATH", .node, ["the node's program (default: our own for the workload)"],
      .path, \.program),
    // A repeated command has these after `--`, where they may contain spaces.
    .list(
      "--args", "\"A B\"", .node, ["arguments for the node, split at spaces; also after --"],
      add: { options, text throws(UsageError) in
        options.programArguments += text.split(separator: " ").map(String.init)
      }),
    .flag(
      "--log-stderr", .node, ["pass the node's standard error on, line by line"],
      \.passesErrorsOn),
    .value(
      "--stderr", "FILE", .node, ["write the node's standard error to a file"],
      .path, \.errorsPath),

    .value(
      "--workload", short: "-w", "NAME", .load,
      ["what clients do and how it is judged (kafka):"] + WorkloadName.lines,
      .name, \.workload),
    .value(
      "--time-limit", "SECONDS", .load, ["how long operations are begun (10)"],
      .number(0.001...86_400), \.timeLimitSeconds),
    .value(
      "--count", "N", .load, ["how many operations are begun at most"],
      .integer(1...1_000_000_000), \.operationCount),
    .value(
      "--rate", "N", .load,
      [
        "operations a second; without it each client goes on as",
        "soon as it can; 0: no operations",
      ],
      .rate, \.ratePerSecond),
    .value(
      "--pacing", "MODE", .load,
      [
        "gaps under --rate (even). even: equal, latency from when",
        "an operation was due; random: as in Maelstrom, latency",
        "from the request; bursts: random, and overlapping",
      ],
      .name, \.pacing),
    .value(
      "--concurrency", "N", .load,
      ["clients, each with one request under way (100); 4n: four a node"],
      .concurrency, \.concurrency),
    .value(
      "--seed", "N", .load, ["makes the requests repeatable; always printed"],
      .seed, \.seed),
  ]

  private static let outcomeRows: [Option<Options>] = [
    .flag(
      "--shrink", .outcome,
      ["look for the smallest run that fails the same way, and write it", "down"],
      \.shrinks),
    .value(
      "--shrink-time", "SECONDS", .outcome, ["how long that may take (30)"],
      .number(1...86_400, of: "seconds"), \.shrinkSeconds),
    .value(
      "--replay", "FILE", .outcome, ["play a run that was written down so, against any node"],
      .path, \.replayPath),
    .flag(
      "--strict", .outcome,
      ["what Maelstrom lets pass, and no correct node does, counts too"],
      \.isStrict),
    .value(
      "--availability", "SHARE", .outcome,
      ["total, or a number: the run is invalid if fewer operations", "succeed"],
      .availability, \.availability),
    .list(
      "--assert", "CONDITION", .outcome,
      [
        "such as 'p99<5ms', 'send.p50<1ms', 'rate>100000',",
        "'availability>=1', 'memory<200MB'; may be repeated",
      ],
      add: { options, text throws(UsageError) in
        options.assertions.append(try Assertion(parsing: text))
      },
      setting: { .list($0.assertions.map(\.text)) }),
    .value(
      "--report", "FILE", .outcome, ["a page of HTML with charts and explanations"],
      .path, \.reportPath),
    .value(
      "--history", "FILE", .outcome, ["every operation, one JSON object a line"],
      .path, \.historyPath),
    .value(
      "--json", "FILE", .outcome, ["the whole result as JSON"],
      .path, \.resultPath),
    .flag(
      "--quiet", .outcome, ["print nothing but what is wrong"],
      \.isQuiet),
  ]

  private static let helpText = OptionTable<Options>.HelpText(
    introduction: """
      stress: drives the nodes of a Maelstrom workload and says what they did wrong

      usage: stress [options] [-- arguments for the node]
             stress all [options]    a short run of every workload, and a table
             stress test [options]   a command line of Maelstrom's, with its defaults
             stress 3d [options]     a challenge of Fly.io's, and whether it is passed: 1 to 6c
             stress compare A.json B.json        two results of --json side by side
             stress explain [FOLDER]    what the results of Maelstrom itself mean
      """,
    conclusion: """
      A value follows its option as the next word or after an equals sign.

      Exit status: 0 valid, 1 invalid or a condition failed, 2 unknown or the bench itself
      failed (also where a file could not be written), 64 a command line that makes no sense.
      """)

  /// Throws if values contradict each other.
  static func checkValues(_ options: Options, given: Set<String>) throws(UsageError) {
    if options.workload == .linKV, given.contains("--concurrency"),
      options.concurrency.clientCount(nodeCount: options.nodeCount) != options.clientCount
    {
      let group = LinKVGroups.clientCount(nodeCount: options.nodeCount)
      throw UsageError(
        message: "--concurrency of lin-kv is a multiple of \(group), twice the number of nodes")
    }
    if options.clientCount > clientCountMax {
      throw UsageError(
        message: "--concurrency and --node-count make \(Quantity.grouped(options.clientCount)) "
          + "clients, and the limit is \(Quantity.grouped(clientCountMax))")
    }
    if given.contains("--log-stderr"), given.contains("--stderr") {
      throw UsageError(message: "--log-stderr and --stderr exclude each other")
    }
    // Several outputs may share a device, but they would overwrite each other in a file.
    let files = [
      ("--stderr", options.errorsPath), ("--report", options.reportPath),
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
          + "\(options.workload.rawValue) has no \(kind)")
    }
  }
}

extension OptionForm<Double> {
  /// A rate in operations per second, which may be 0.
  fileprivate static var rate: OptionForm {
    let some = number(0.001...10_000_000)
    return OptionForm(
      expectation: "0, or \(some.expectation)", parse: { $0 == "0" ? 0 : some.parse($0) },
      setting: some.setting)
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
        case .share(let least): .number(least)
        }
      })
  }
}

extension OptionSection {
  static let node = OptionSection("The node")
  static let load = OptionSection("The load")
  static let outcome = OptionSection("What comes of it")
}

extension Options {
  fileprivate var passesErrorsOn: Bool {
    get { standardError == .passedOn }
    set { if newValue { standardError = .passedOn } }
  }

  /// The file that the node's standard error goes to.
  fileprivate var errorsPath: String? {
    get { if case .file(let path) = standardError { path } else { nil } }
    set { if let newValue { standardError = .file(newValue) } }
  }
}
