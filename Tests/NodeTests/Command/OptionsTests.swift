import MKCommandOptions
import TestSupport
import Testing

@testable import MKNode

/// The command line: valid options, the help, and usage errors.
@Suite(.waiting) struct OptionsTests {
  @Test(arguments: [
    ([], Options()),
    (["--quiet"], Options(isQuiet: true)),
    (["--max-poll-bytes", "1"], Options(pollByteCountMax: 1)),
    (["--max-poll-bytes=1000"], Options(pollByteCountMax: 1_000)),
    (["--max-line-bytes", "64"], Options(lineByteCountMax: 64)),
    (["--max-line-bytes", "1073741824"], Options(lineByteCountMax: 1 << 30)),
    (["--stats", "1"], Options(statisticsInterval: 1)),
    (["--stats=86400"], Options(statisticsInterval: 86_400)),
    (["--replication-interval", "1"], Options(replicationInterval: 1)),
    (["--replication-interval=60000"], Options(replicationInterval: 60_000)),
    (["--max-waiting-bytes", "5"], Options(waitingByteCountMax: 5)),
    (["--threads", "1"], Options(threadCountMax: 1)),
    (["--threads=2"], Options(threadCountMax: 2)),
    (["--reply-deadline", "4.5"], Options(replyDeadline: 4.5)),
    (["--data-dir", "a"], Options(dataDirectory: "a")),
    (["--data-dir=a", "--sync", "always"], Options(dataDirectory: "a", syncPolicy: .always)),
    (["--data-dir=a", "--sync=never"], Options(dataDirectory: "a", syncPolicy: .never)),
    (
      ["--sync", "0.5", "--data-dir=a"],
      Options(dataDirectory: "a", syncPolicy: .every(.milliseconds(500)))
    ),
    (["--inspect", "a"], Options(inspectedDirectory: "a")),
    (
      ["--stats", "5", "--quiet", "--max-poll-bytes", "7", "--max-line-bytes=99"],
      Options(pollByteCountMax: 7, lineByteCountMax: 99, statisticsInterval: 5, isQuiet: true)
    ),
  ])
  func validOptionsAreParsed(_ arguments: [String], _ options: Options) throws {
    #expect(try Options.table.parse(arguments) == .run(options))
  }

  @Test func theDefaultsAreTheDocumentedOnes() {
    let expected = Options(
      pollByteCountMax: 16 << 20, lineByteCountMax: 64 << 20, statisticsInterval: nil,
      replyDeadline: nil, threadCountMax: 2, isQuiet: false)
    #expect(Options() == expected && Options().journal == nil)
    #expect(Options(dataDirectory: "a").journal == .init(directory: "a", syncPolicy: .always))
  }

  private static let wrong: [(name: String, takes: String, texts: [String])] = [
    (
      "--max-poll-bytes", "a whole number of bytes from 1",
      ["0", "-1", "1k", "", "9223372036854775808"]
    ),
    ("--max-line-bytes", "a whole number of bytes from 64 to 1073741824", ["63", "1073741825"]),
    (
      "--replication-interval", "a whole number of milliseconds from 1 to 60000", ["0", "60001"]
    ),
    ("--max-log-bytes", "a whole number of bytes from 1", ["0", "1G"]),
    ("--max-waiting-bytes", "a whole number of bytes from 1", ["0"]),
    ("--stats", "a whole number of seconds from 1 to 86400", ["0", "0.5", "86401"]),
    (
      "--reply-deadline", "a number of seconds from 0.001 to 86400",
      ["1e-300", "0", "nan", "inf", "86401", ""]
    ),
    ("--threads", "1 or 2", ["0", "3", "two"]),
    ("--data-dir", "a path", [""]),
    ("--inspect", "a path", [""]),
    (
      "--sync", "always, never or a number of seconds from 0.001 to 86400",
      ["0", "sometimes", "nan", "86401", ""]
    ),
  ]

  @Test func everyValueOutOfRangeIsRefused() {
    for (name, takes, texts) in Self.wrong {
      for text in texts {
        #expect(throws: UsageError(message: "\(name) takes \(takes), not \"\(text)\"")) {
          try Options.table.parse([name, text])
        }
      }
    }
    let withValue = Options.table.options.filter { $0.placeholder != nil }.map(\.name)
    #expect(withValue.sorted() == Self.wrong.map(\.name).sorted())
  }

  /// CommandOptionsTests covers the parts of the parser that all programs share.
  @Test(arguments: [
    (["--nonsense"], "unknown option --nonsense; --help lists them all"),
    (["--"], "unknown option --; --help lists them all"),
    (
      ["requests.json"], "unexpected argument \"requests.json\"; --help lists the options"
    ),
    (["--stats", "5", "--stats", "6"], "--stats is given twice"),
    (["--sync", "always"], "--sync requires --data-dir"),
    (
      ["--data-dir=a", "--max-line-bytes=268435457"],
      "with --data-dir, --max-line-bytes must be at most 268435456"
    ),
    (["--inspect", "a", "--quiet"], "--inspect cannot be combined with other options"),
    (
      ["--stats", "--quiet"],
      "--stats needs a value, but --quiet is an option; write --stats=--quiet to use it as one"
    ),
  ])
  func anInvalidCommandLineIsReported(_ arguments: [String], _ problem: String) {
    #expect(throws: UsageError(message: problem)) { try Options.table.parse(arguments) }
  }

  @Test func helpListsEveryOptionAndDefault() {
    let help = Options.table.help
    for option in Options.table.options {
      #expect(help.contains("\n  \(option.name)"), "\(option.name)")
      for word in option.setting(Options()).words {
        #expect(option.help.contains("default: \(word)"), "\(option.name)")
      }
    }
    #expect(HelpLayout.problems(in: help) == [])
  }

  // MARK: The binary

  @Test(arguments: [
    ("--help", 0, "\(Options.table.help)\n", ""),
    ("--version", 0, "maelstrom-kafka \(PackageVersion.text)\n", ""),
    ("--nonsense", 64, "", "maelstrom-kafka: unknown option --nonsense; --help lists them all\n"),
  ])
  func theProgramPrintsAndExits(option: String, status: Int32, output: String, errors: String)
    throws
  {
    let node = try NodeProcess([option])
    #expect(try node.readToEnd().text == output)
    #expect(try node.expectExit(status) == errors)
  }

  @Test func optionsTakeEffectInTheNode() throws {
    let node = try NodeProcess(["--max-poll-bytes", "1", "--quiet"]).initialized()
    try node.expect(.sends(at: 0..<2) + [.poll(records: "[0,0]")])
    try node.write("nonsense\n")
    #expect(try node.end() == "")
  }

  @Test func byDefaultOnlyTheStartupLineIsPrinted() throws {
    let lines = try NodeProcess().initialized().end().split(separator: "\n")
    #expect(lines.count == 1)
    #expect(lines.first?.hasPrefix("maelstrom-kafka: ") == true)
  }
}
