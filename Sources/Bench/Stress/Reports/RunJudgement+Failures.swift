import Explaining
import Checking
import Driving

extension RunJudgement {
  /// The failures shown on a terminal.
  ///
  /// Ordinary errors are shown only if some kind of operation never succeeded. Timeouts are ordinary too in a
  /// successful run with injected faults, because a node may prefer consistency to availability.
  var toldFailures: [FailureReport] {
    guard !check.hasFailedKind else { return failures }
    let areTimeoutsOrdinary: Bool = isSuccess && remark == nil && !result.injectedFaults.isEmpty
    return failures.filter { failure in
      !failure.isOrdinary && !(areTimeoutsOrdinary && failure.name == FailureReport.noReply)
    }
  }

  /// All failures in a line: `error 13 (crash) 20 times, no reply 4 times`; `nil` if there are none.
  var failuresText: String? {
    let texts = failures.map(\.label).distinct.map { label in
      let count = failures.filter { $0.label == label }.reduce(0) { $0 + $1.count }
      return "\(label) \(Quantity.times(count))"
    }
    return texts.isEmpty ? nil : texts.joined(separator: ", ")
  }
}
