import Checking
import CommandOptions
import Libc
import MaelstromStore

/// `stress explain [FOLDER]`: what the results of Maelstrom itself mean.
enum ExplainCommand {
  static let name = "explain"

  /// Explains a run, and writes the page that was asked for; its verdict is the exit status.
  ///
  /// - Throws: `UsageError` for a command line that makes no sense; else what cannot be read or written.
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
    let run = try StoredRun(folder: options.folder, model: options.model)
    let explanation = StoreExplanation(run)
    print(explanation.text(columnCount: TerminalColumns.ofTerminal(1)))
    // A file may be /dev/stdout, and must then follow the text.
    fflush(nil)
    if let path = options.reportPath { try OutputFile.write(explanation.html, to: path) }
    return explanation.comparison.verdict.exitStatus
  }
}
