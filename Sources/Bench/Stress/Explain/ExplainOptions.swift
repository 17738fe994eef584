import Checking
import CommandOptions
import Driving

/// The options of `stress explain`.
struct ExplainOptions: Equatable, Sendable {
  /// The folders that are named: one at most.
  var folders: [String] = []
  var reportPath: String?
  var model: ConsistencyModel?

  /// The folder that Maelstrom has left.
  var folder: String { folders.first ?? "store/latest" }
}

extension ExplainOptions {
  private static let section = OptionSection("Options")

  private static let rows: [Option<ExplainOptions>] = [
    .value(
      "--report", "FILE", section, ["a page of HTML with the explanations"], .path, \.reportPath),
    .value(
      "--consistency-models", "NAME", section,
      [
        "what transactions were asked to keep, as for `stress`;",
        "only needed where there is no jepsen.log",
      ],
      .name, \.model),
  ]

  static let table = OptionTable(
    rows, defaults: ExplainOptions(),
    helpText: OptionTable<ExplainOptions>.HelpText(
      introduction: """
        stress explain: says what the results of Maelstrom itself mean

        usage: stress explain [FOLDER] [options]

        FOLDER is what a run has left, such as store/kafka/20261222T081759; without it store/latest
        is taken. First comes what went wrong between the nodes and Maelstrom, then each anomaly with
        the rule, its usual cause and the lines that prove it, then the verdict beside Maelstrom's.
        """,
      conclusion: """
        Exit status: 0 valid, 1 invalid, 2 unknown, also where there is nothing to read, 64 a command
        line that makes no sense.
        """),
    takeRest: { $0.folders += $1 },
    check: { options, _ throws(UsageError) in
      guard options.folders.count < 2 else {
        throw UsageError(
          message: "explain takes one folder, and \(options.folders.count) are named")
      }
    },
    isLenient: true)
}
