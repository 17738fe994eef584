import MKDriving
import MKExplaining

extension RequestOutcomes.RequestType {
  /// What is counted under this type.
  var noun: String { candidates.isEmpty ? "request" : "operation" }

  /// A sentence to append if it is not known which handler has failed; otherwise empty.
  var ambiguity: String {
    guard !candidates.isEmpty else { return "" }
    return " The handler of \(candidates.joined(separator: " or of ")) may be at fault; only the "
      + "network journal shows which."
  }
}

extension RequestOutcomes.Failure {
  /// What happened to a request: `timed out`.
  var text: String {
    switch self {
    case .timeout: "timed out"
    case .malformedReply: "got a malformed reply"
    case .error(let code): code.map { "got error \($0)" } ?? "got an error without a valid code"
    case .otherError: "got an error whose code was not recorded"
    }
  }
}

extension [RequestOutcomes.Failure: Int] {
  /// The failures with their counts, the most frequent first.
  var byFrequency: [(key: RequestOutcomes.Failure, value: Int)] {
    sorted { ($1.value, $0.key.text) < ($0.value, $1.key.text) }
  }

  /// `4 timed out, 1 got error 13`.
  var text: String { byFrequency.listed { "\(Quantity.grouped($1)) \($0.text)" } }
}
