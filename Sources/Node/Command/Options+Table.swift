import LogStore
import MKCommandOptions

extension Options {
  /// The definition of every option, from which the parser and the help are generated.
  static let table = OptionTable(
    rows, defaults: Options(), helpText: helpText, check: checkConflicts)

  private static let rows: [Option<Options>] = [
    .value(
      "--max-poll-bytes", "N", .options,
      """
      maximum bytes of records in one poll reply, over all keys; only the first record may exceed it
      (default: 16777216, or less if memory is scarce)
      """, .integer(1...Int.max, of: "bytes"), \.pollByteCountMax),
    .value(
      "--max-line-bytes", "N", .options,
      """
      maximum length of an input line; longer lines are refused (default: 67108864, or less if
      memory is scarce)
      """, .integer(64...lineByteCountLimit, of: "bytes"), \.lineByteCountMax),
    .value(
      "--max-log-bytes", "N", .options,
      """
      maximum memory for records, keys, commits and indexes; above it, sends are refused (default:
      derived from the memory that the process may use; --stats shows it)
      """, .integer(1...Int.max, of: "bytes"), \.logByteCountMax),
    .value(
      "--replication-interval", "MS", .options,
      """
      base time between two messages to a peer; shorter under load, longer in large clusters
      (default: 45)
      """,
      .integer(1...60_000, of: "milliseconds"), \.replicationInterval),
    .value(
      "--max-waiting-bytes", "N", .options,
      "refuse sends while this many bytes of records await replication (default: 1073741824)",
      .integer(1...Int.max, of: "bytes"), \.waitingByteCountMax),
    .value(
      "--data-dir", "DIR", .options,
      """
      persist the logs in DIR/ID, where ID is the node's name, and recover them at startup; DIR must
      exist
      """, .path, \.dataDirectory),
    .value(
      "--sync", "WHEN", .options,
      """
      when to sync the journal: always (before each reply, so a power failure loses nothing), never,
      or an interval in seconds; killing the process loses nothing in any mode (default: always)
      """, .syncPolicy, \.syncPolicy),
    .value(
      "--inspect", "DIR", .options,
      "report the contents and state of the journals in DIR, and exit",
      .path, \.inspectedDirectory),
    .value(
      "--stats", "SECONDS", .options, "print a line of statistics on stderr at this interval",
      .integer(1...86_400, of: "seconds"), \.statisticsInterval),
    .value(
      "--reply-deadline", "S", .options,
      """
      drop a reply that cannot be written within S seconds of reading its request, or whose request
      has waited through a pause of the node of about max(S, 1) seconds; with --data-dir or in a
      cluster, also drop a client's request from before a restart. Maelstrom stops reading from a
      node that replies after the client's timeout of 5 seconds, so its pauses need a value such as
      4.5, and its kills need that and --data-dir (default: never)
      """, .number(0.001...86_400, of: "seconds"), \.replyDeadline),
    .value(
      "--threads", "N", .options,
      "maximum number of serving threads, 1 or 2 (default: 2, or 1 on a single processor)",
      .integer(1...2), \.threadCountMax),
    .flag("--quiet", .options, "print only errors on stderr, and no statistics", \.isQuiet),
  ]

  /// The maximum of `--max-line-bytes`: 1 GiB.
  private static let lineByteCountLimit = 1 << 30

  /// The maximum with a journal, where one read of lines becomes one batch of up to 1.5 times its
  /// size.
  private static let journaledLineByteCountLimit = 1 << 28

  /// Throws if the options conflict.
  private static func checkConflicts(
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
      maelstrom-kafka: a node for Maelstrom's kafka workload

      Examples:
        # Run Fly.io's challenge 5a under Maelstrom
        maelstrom test -w kafka --bin ./maelstrom-kafka --node-count 1 \\
          --concurrency 2n --time-limit 20 --rate 1000
        # Serve requests from a file, and persist the logs in ./data
        maelstrom-kafka --data-dir data < requests.ndjson
        # Check the journals in ./data
        maelstrom-kafka --inspect data

      usage: maelstrom-kafka [options] < requests > replies

      The node stores one append-only log per key. Each request and each reply is one
      line of JSON.
      """,
    conclusion: """
      A value follows its option as the next argument or after an equals sign.

      SIGTERM and SIGINT end the input. A node in a cluster then sends its last
      updates for up to two seconds, or until a second signal. If SIGINT is ignored at
      startup, it stays ignored.

      Exit status:
        0   the input ended, or the reader closed stdout
        1   reading, writing or persisting failed, the node is in conflict with
            its peers, stdout stayed blocked for 0.7 seconds after a signal, or
            --inspect found a journal that is damaged, unreadable or misplaced
        64  the command line is invalid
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
