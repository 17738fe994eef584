import FastJSON
import MKChecking
import MKDriving
import MKExplaining
import MKNodeServices

/// The outcomes of one kind of operation in all trials of a hunt.
struct OperationTotals {
  /// A kind is called little tested if more than this share of its operations did not succeed.
  private static let failedShareMax: Double = 0.5

  let name: String
  private(set) var count: Int = 0
  private(set) var okCount: Int = 0
  private var requests: RequestOutcomes.Tally = RequestOutcomes.Tally()

  init(name: String) { self.name = name }

  /// Adds a trial's operations of this kind, and their requests.
  mutating func add(_ counts: OperationCounts, _ requests: RequestOutcomes.Tally) {
    count += counts.count
    okCount += counts.ok
    self.requests.add(requests)
  }

  private var timeoutCount: Int { requests.failures[.timeout] ?? 0 }

  /// The errors by code, the most frequent first.
  private var errors: [(code: String, count: Int)] {
    var failures: [RequestOutcomes.Failure: Int] = requests.failures
    if let count: Int = failures.removeValue(forKey: .otherError) {
      failures[.error(nil), default: 0] += count
    }
    return failures.byFrequency.compactMap { failure, count in
      if case .error(let code) = failure { (code.map(String.init) ?? "other", count) } else { nil }
    }
  }

  static let columnNames: [String] = ["operation", "count", "ok", "timeouts", "errors"]

  /// The cells under `columnNames`.
  var row: [String] {
    let errors: [String] = errors.map { "\(Quantity.grouped($0.count)) with code \($0.code)" }
    return [name] + [count, okCount, timeoutCount].map(Quantity.grouped)
      + [errors.isEmpty ? "0" : errors.joined(separator: ", ")]
  }

  /// A sentence that names the main reason if most operations did not succeed.
  ///
  /// - Parameter ordinaryErrors: the errors that are correct answers in this workload.
  func remark(ordinaryErrors: [StandardErrorCode]) -> String? {
    let ordinary: [RequestOutcomes.Failure] = ordinaryErrors.map { .error($0.rawValue) }
    let reasons: [(key: RequestOutcomes.Failure, value: Int)] =
      requests.failures.byFrequency.filter { !ordinary.contains($0.key) }
    guard Double(reasons.reduce(0) { $0 + $1.value }) > Self.failedShareMax * Double(count) else {
      return nil
    }
    let share: Int = 100 * reasons[0].value / count
    return "\(share) % of the \(name) operations \(reasons[0].key.text), so little was tested."
  }

  func append(to emitter: inout JSONEmitter) {
    emitter.name(name)
    emitter.beginObject()
    emitter.member("count", count)
    emitter.member("ok", okCount)
    emitter.member("timeouts", timeoutCount)
    emitter.object("errors") { emitter in
      for error in errors {
        emitter.name(error.code)
        emitter.integer(error.count)
      }
    }
    emitter.endObject()
  }
}
