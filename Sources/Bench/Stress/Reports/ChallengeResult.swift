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

  /// A challenge is passed only if all of it ran as specified, and succeeded.
  init(_ name: String, _ judgements: [RunJudgement], changed: [String], isInterrupted: Bool) {
    self.name = name
    changedOptions = changed
    hasRemark = judgements.contains { $0.remark != nil }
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
    let predicate: String =
      switch outcome {
      case .passed: "is passed" + (hasRemark ? ", with a remark" : "")
      case .notPassed: "is not passed"
      case .changed: "was not run as specified: \(changedOptions.joined(separator: ", ")) changed"
      case .interrupted: "was not completed: the run was interrupted"
      }
    return "challenge \(name) \(predicate)"
  }
}
