import MKChecking
import MKCommandOptions
import MKDriving
import MKExplaining
import MKPlatform

/// `stress explain [PATH]`: explains a Maelstrom run from its files.
enum ExplainCommand {
  static let name = "explain"

  /// Explains a run, writes the requested page, and returns the verdict's exit status.
  ///
  /// - Throws: `UsageError` for an invalid command line, or an error for a file that cannot be read or
  ///   written.
  static func run(_ words: [String]) throws -> Int32 {
    switch try ExplainOptions.table.parse(words) {
    case .help: print(ExplainOptions.table.help)
    case .version: print("stress \(PackageVersion.text)")
    case .run(let options): return try run(options)
    }
    return StressCommand.Status.valid
  }

  private static func run(_ options: ExplainOptions) throws -> Int32 {
    if let path = options.reportPath { try OutputFile.check(path) }
    let location: RunLocation = try RunLocation(options.paths.first)
    if location.path != options.paths.first, location.path + "/" != options.paths.first {
      ErrorStream.report("explaining \(PrintableText.of(location.path))")
    }
    let run: StoredRun = try StoredRun(
      location, models: options.models, reportProgress: ErrorStream.report)
    let explanation = StoreExplanation(run)
    print(explanation.text(columnCount: TerminalColumns.ofTerminal(1)))
    if let path = options.reportPath { try OutputFile.write(explanation.html, to: path) }
    return explanation.comparison.verdict.exitStatus
  }
}
