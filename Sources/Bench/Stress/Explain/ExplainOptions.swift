import MKCommandOptions
import MKDriving
import MKExplaining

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
      "--report", "FILE", section, "write an HTML page with the explanations", .path, \.reportPath),
    .value(
      "--consistency-models", "LIST", section,
      "consistency models to check transactions against (default: those in jepsen.log)",
      .consistencyModels, \.models),
  ]

  static let table = OptionTable(
    rows, defaults: ExplainOptions(),
    helpText: OptionTable<ExplainOptions>.HelpText(
      introduction: """
        stress explain: explains a Maelstrom run from the files that it stored

        Examples:
          # Explain the newest run in ./store
          stress explain
          # Explain the newest kafka run
          stress explain store/kafka
          # Also write the explanations as an HTML page
          stress explain store/latest --report page.html

        usage: stress explain [PATH] [options]

        PATH is a run's directory, a file in it, or a history or log file on its own. If
        it is a directory with several runs, the newest is used. The default is ./store.

        The output lists protocol violations first, then each anomaly with its rule,
        cause and evidence, then the verdict and Maelstrom's verdict.
        """,
      conclusion: """
        Exit status: 0 valid, 1 invalid, 2 unknown or unreadable, 64 usage error.
        """),
    takeRest: { $0.paths += $1 },
    check: { options, _ throws(UsageError) in
      guard options.paths.count < 2 else {
        throw UsageError(message: "explain takes one path, and \(options.paths.count) are given")
      }
    },
    isLenient: true)
}
