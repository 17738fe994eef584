/// Whether the runs of a challenge passed it.
struct ChallengeResult: Sendable {
  /// The raw values are the names in the JSON result.
  enum Outcome: String, Sendable {
    case passed
    case notPassed = "not-passed"
    /// An option changed the load, the cluster or the rules.
    case changed
    case interrupted
  }

  let name: String
  let outcome: Outcome
  /// The options that made the runs differ from the challenge.
  let changedOptions: [String]
  private let hasRemark: Bool
  private let warningCount: Int

  /// A challenge is passed only if all of it ran as specified, and succeeded.
  init(_ name: String, _ judgements: [RunJudgement], changed: [String], isInterrupted: Bool) {
    self.name = name
    changedOptions = changed
    hasRemark = judgements.contains { $0.remark != nil }
    warningCount = judgements.reduce(0) { $0 + $1.closingWarningCount }
    if !changed.isEmpty {
      outcome = .changed
    } else if judgements.contains(where: { $0.exitStatus == StressCommand.Status.invalid }) {
      outcome = .notPassed
    } else if isInterrupted {
      outcome = .interrupted
    } else {
      outcome = judgements.allSatisfy(\.isSuccess) ? .passed : .notPassed
    }
  }

  /// The last line of the output.
  var text: String {
    let warnings: [String] = warningCount > 0 ? [Warning.counted(warningCount)] : []
    func with(_ items: [String]) -> String {
      items.isEmpty ? "" : ", with " + items.joined(separator: " and ")
    }
    let afterClause: String = warnings.map { "; it has \($0)" }.joined()
    let predicate: String =
      switch outcome {
      case .passed: "is passed" + with((hasRemark ? ["a remark"] : []) + warnings)
      case .notPassed: "is not passed" + with(warnings)
      case .changed:
        "was not run as specified: \(changedOptions.joined(separator: ", ")) changed" + afterClause
      case .interrupted: "was not completed: the run was interrupted" + afterClause
      }
    return "challenge \(name) \(predicate)"
  }
}
