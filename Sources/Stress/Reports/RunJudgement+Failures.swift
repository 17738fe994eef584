import Checking
import Driving

extension RunJudgement {
  /// The failures that are told on a terminal: of those that a right node may give too, as a cas that does
  /// not find what it expects, only where a kind of operation never succeeded.
  var toldFailures: [FailureReport] {
    check.hasFailedKind ? failures : failures.filter { !$0.isOrdinary }
  }

  /// All failures in a line: `error 13 (crash) 20 times, no reply 4 times`; `nil` where there are none.
  var failuresText: String? {
    var counts: [(name: String, count: Int)] = []
    for failure in failures {
      let name =
        failure.name == FailureReport.noReply
        ? failure.name
        : "error \(failure.code.map { String($0) } ?? "without a code") (\(failure.name))"
      if let place = counts.firstIndex(where: { $0.name == name }) {
        counts[place].count += failure.count
      } else {
        counts.append((name, failure.count))
      }
    }
    return counts.isEmpty
      ? nil : counts.map { "\($0.name) \(Quantity.times($0.count))" }.joined(separator: ", ")
  }
}
