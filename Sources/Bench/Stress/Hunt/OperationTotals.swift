import MKDriving
import MKExplaining
import FastJSON
import MKNodeServices

/// The outcomes of one kind of operation in all trials of a hunt.
struct OperationTotals {
  /// A kind is called little tested if more than this share of its operations did not succeed.
  private static let failedShareMax: Double = 0.5

  let name: String
  private(set) var count: Int = 0
  private(set) var okCount: Int = 0
  private(set) var timeoutCount: Int = 0
  /// The number of error replies by their code, which is `nil` if it is no integer.
  private var errorCounts: [Int64?: Int] = [:]

  init(name: String) { self.name = name }

  mutating func add(_ tally: LoadFigures.Tally) {
    count += tally.counts.count
    okCount += tally.counts.ok
    timeoutCount += tally.timeoutCount
    errorCounts.merge(tally.errorCounts, uniquingKeysWith: +)
  }

  /// The errors by code, the most frequent first.
  private var errors: [(code: String, count: Int)] {
    errorCounts.map { (code: $0.key.map(String.init) ?? "other", count: $0.value) }
      .sorted { ($1.count, $0.code) < ($0.count, $1.code) }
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
    let ordinary: [String] = ordinaryErrors.map { String($0.rawValue) }
    let reasons: [(text: String, count: Int)] =
      errors.filter { !ordinary.contains($0.code) }.map {
        ("failed with error \($0.code)", $0.count)
      }
      + [("timed out", timeoutCount)]
    guard Double(reasons.reduce(0) { $0 + $1.count }) > Self.failedShareMax * Double(count),
      let main = reasons.max(by: { $0.count < $1.count })
    else { return nil }
    return
      "\(100 * main.count / count) % of the \(name) operations \(main.text), so little was tested."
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
