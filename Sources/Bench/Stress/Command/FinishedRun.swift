import MKDriving
import MKExplaining

/// A run whose summary has been printed, and whose output files are still to be written.
struct FinishedRun {
  var judgement: RunJudgement
  private let record: RunRecord
  /// The smallest run that fails in the same way, if shrinking found one.
  private var small: SmallRun?

  /// Checks a run's history, prints the summary, and shrinks the run if that was requested.
  init(concluding result: RunResult, _ record: RunRecord) {
    self.record = record
    judgement = RunJudgement(of: result, record)
    let width: Int = TerminalColumns.available(on: 1)
    for paragraph in judgement.problems(columnCount: TerminalColumns.ofTerminal(1)) {
      print(paragraph)
    }
    if !result.options.isQuiet || !judgement.isSuccess {
      print(TerminalSummary(judgement: judgement, columnCount: width).text)
    }
    guard result.options.shrinks else { return }
    small = Shrinker.run(judgement, record)
    if let small {
      print("\n" + small.text(columnCount: width))
    } else if !judgement.isSuccess {
      ErrorStream.report("no smaller run was found that fails in the same way")
    }
  }

  /// Ends a run that is not part of a challenge: counts its warnings, writes the files, and returns the status.
  func conclude() -> Int32 {
    if judgement.isSuccess, !judgement.result.options.isQuiet,
      let line: String = Warning.closingLine(
        after: judgement.verdict, count: judgement.closingWarningCount)
    {
      print("\n" + line)
    }
    return writeFiles()
  }

  /// Writes the requested files, and returns the exit status.
  func writeFiles() -> Int32 {
    var judgement: RunJudgement = judgement
    let options: Options = judgement.result.options
    // A file that cannot be written does not prevent the others from being written.
    func attempt(_ write: () throws -> Void) {
      do {
        try write()
      } catch {
        judgement.unwrittenFiles.append("\(error)")
        ErrorStream.report("\(error)")
      }
    }
    if let small { attempt(small.writeFiles) }
    if let path: String = options.historyPath {
      attempt { try OperationLog.write(record.workload, replies: record.replies, to: path) }
    }
    if let path: String = options.reportPath {
      let page: String = HTMLReport(judgement: judgement, small: small).html
      attempt { try OutputFile.write(page, to: path) }
    }
    // The result comes last, so that it can say which files are missing.
    if let path: String = options.resultPath {
      let document: String = JSONResult.text(of: judgement)
      attempt { try OutputFile.write(document, to: path) }
    }
    return judgement.exitStatus
  }
}
