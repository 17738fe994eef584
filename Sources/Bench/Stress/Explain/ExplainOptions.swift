import Explaining
import Checking
import CommandOptions
import Driving

/// The options of `stress explain`.
struct ExplainOptions: Equatable, Sendable {
  /// The paths on the command line: at most one.
  var paths: [String] = []
  var reportPath: String?
  var models: ConsistencyModels?
}

extension ExplainOptions {
  private static let section = OptionSection("Options")

  private static let rows: [Option<ExplainOptions>] = [
    .value(
      "--report", "FILE", section, ["a page of HTML with the explanations"], .path, \.reportPath),
    .value(
      "--consistency-models", "LIST", section,
      [
        "the models for transactions, as for `stress`;",
        "by default those in jepsen.log",
      ],
      .consistencyModels, \.models),
  ]

  static let table = OptionTable(
    rows, defaults: ExplainOptions(),
    helpText: OptionTable<ExplainOptions>.HelpText(
      introduction: """
        stress explain: explains a run of Maelstrom from the files that it wrote

        usage: stress explain [PATH] [options]

        PATH is a run's directory, such as store/latest, or a file in it, or a directory above it, of
        which the newest run is taken, or a history or log that stands alone. The default is the newest
        run in ./store. The output lists the problems between the nodes and Maelstrom, then each anomaly
        with its rule, cause and evidence, then the verdict and Maelstrom's verdict.
        """,
      conclusion: """
        Exit status: 0 valid, 1 invalid, 2 unknown or unreadable, 64 wrong command line.
        """),
    takeRest: { $0.paths += $1 },
    check: { options, _ throws(UsageError) in
      guard options.paths.count < 2 else {
        throw UsageError(message: "explain takes one path, and \(options.paths.count) are given")
      }
    },
    isLenient: true)
}
