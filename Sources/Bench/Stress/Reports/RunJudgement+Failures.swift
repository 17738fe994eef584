import Checking
import Driving

extension RunJudgement {
  /// The failures shown on a terminal: ordinary ones only if some kind of operation never succeeded.
  var toldFailures: [FailureReport] {
    check.hasFailedKind ? failures : failures.filter { !$0.isOrdinary }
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
