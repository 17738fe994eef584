import CommandOptions
import LogStore

extension Options {
  /// The definition of every option, from which the parser and the help are generated.
  static let table = OptionTable(
    rows, defaults: Options(), helpText: helpText, check: checkTogether)

  private static let rows: [Option<Options>] = [
    .value(
      "--max-poll-bytes", "N", .options,
      [
        "maximum bytes of records in one poll reply, over all keys;",
        "only the first record may exceed it",
        "(default 16777216; less if memory is scarce)",
      ],
      .integer(1...Int.max, of: "bytes"), \.pollByteCountMax),
    .value(
      "--max-line-bytes", "N", .options,
      [
        "maximum length of an input line; longer lines are dropped",
        "(default 67108864; less if memory is scarce)",
      ],
      .integer(64...lineByteCountLimit, of: "bytes"), \.lineByteCountMax),
    .value(
      "--max-log-bytes", "N", .options,
      [
        "maximum memory for records, keys, commits and indexes; above",
        "it sends are refused (default: derived from the memory",
        "that the process may use; --stats shows it)",
      ],
      .integer(1...Int.max, of: "bytes"), \.logByteCountMax),
    .value(
      "--replication-interval", "MS", .options,
      [
        "with several nodes: milliseconds between two messages to",
        "another node while there are updates for it (default 45)",
      ],
      .integer(1...60_000, of: "milliseconds"), \.replicationInterval),
    .value(
      "--max-waiting-bytes", "N", .options,
      [
        "with several nodes: refuse sends while this many bytes of",
        "records wait for the others (default 1073741824)",
      ],
      .integer(1...Int.max, of: "bytes"), \.waitingByteCountMax),
    .value(
      "--data-dir", "DIR", .options,
      [
        "persist the logs in DIR/ID, where ID is the node's name, and",
        "recover them from there at startup; DIR must exist",
      ],
      .path, \.dataDirectory),
    .value(
      "--sync", "WHEN", .options,
      [
        "when to sync the journal: always (before each reply, so a power",
        "failure loses nothing; the default), never, or an interval in",
        "seconds; killing the process loses nothing in any mode",
      ],
      .syncPolicy, \.syncPolicy),
    .value(
      "--inspect", "DIR", .options,
      ["report the contents and state of the journals in DIR, and exit"],
      .path, \.inspectedDirectory),
    .value(
      "--stats", "SECONDS", .options,
      ["print a line of statistics on stderr at this interval"],
      .integer(1...86_400, of: "seconds"), \.statisticsInterval),
    .value(
      "--reply-deadline", "S", .options,
      [
        "drop replies that have not been read after S seconds;",
        "Maelstrom stops listening to a node that answers a client",
        "after the client's timeout of 5 seconds (default: never)",
      ],
      .number(0.001...86_400, of: "seconds"), \.replyDeadline),
    .value(
      "--threads", "N", .options,
      [
        "maximum number of threads that serve requests, 1 or 2",
        "(default 2, or 1 on a single processor)",
      ],
      .integer(1...2), \.threadCountMax),
    .flag("--quiet", .options, ["print only errors on stderr"], \.isQuiet),
  ]

  /// The maximum of `--max-line-bytes`: 1 GiB.
  private static let lineByteCountLimit = 1 << 30

  /// The maximum with a journal, where one read of lines becomes one batch of up to 1.5 times its
  /// size.
  private static let journaledLineByteCountLimit = 1 << 28

  /// Throws if the options conflict.
  private static func checkTogether(
    _ options: Options, _ given: Set<String>
  ) throws(UsageError) {
    if options.inspectedDirectory != nil, given.count > 1 {
      throw UsageError(message: "--inspect cannot be combined with other options")
    }
    if options.syncPolicy != nil, options.dataDirectory == nil {
      throw UsageError(message: "--sync requires --data-dir")
    }
    if options.dataDirectory != nil, options.lineByteCountMax > journaledLineByteCountLimit {
      throw UsageError(
        message: "with --data-dir, --max-line-bytes must be at most \(journaledLineByteCountLimit)")
    }
  }

  private static let helpText = OptionTable<Options>.HelpText(
    introduction: """
      maelstrom-kafka: append-only logs named by keys, served as lines of JSON

      usage: maelstrom-kafka [options] < requests > replies

      A node for Maelstrom's kafka workload, which starts it like this:

        maelstrom test -w kafka --bin maelstrom-kafka --node-count 1 \\
          --concurrency 2n --time-limit 20 --rate 1000
      """,
    conclusion: """
      A value follows its option as the next word or after an equals sign.

      SIGTERM and SIGINT end the input; a SIGINT that was ignored at the start stays ignored.

      Exit status: 0 at the end of input or when the reader closes stdout; 1 if
      reading, writing or storing fails, or if stdout stays blocked for 0.7 seconds after a
      signal; 64 for an invalid command line.
      """)
}

extension OptionSection {
  fileprivate static let options = OptionSection("Options")
}

extension OptionForm<Journal.SyncPolicy> {
  /// The value of `--sync`.
  fileprivate static var syncPolicy: OptionForm {
    OptionForm(
      expectation: "always, never or a number of seconds from 0.001 to 86400",
      parse: { text in
        switch text {
        case "always": return .always
        case "never": return .never
        default:
          guard let seconds = Double(text), (0.001...86_400).contains(seconds) else { return nil }
          return .every(.nanoseconds(Int64(seconds * 1e9)))
        }
      },
      setting: { policy in
        switch policy {
        case .always: .text("always")
        case .never: .text("never")
        case .every(let interval): .number(interval / .seconds(1))
        }
      })
  }
}
