import MKChecking
import MKPlatform

/// The history of one workload, which can be judged and can describe its lines.
///
/// This module is not optimised. Anything that visits all operations belongs in Checking.
package protocol ExplainedHistory {
  associatedtype Detail: OperationDetail

  var operations: Operations<Detail> { get }

  /// Runs the workload's checks, and puts their findings into words.
  func judgement(by explainer: Explainer) -> Judgement

  /// Describes a line that was not recorded, from the history alone.
  func reconstructLine(_ location: LineLocation, of number: Int) -> String

  /// The time at which a line of an operation was sent or received.
  func time(of location: LineLocation, in operation: Operation<Detail>) -> Int64

  /// The workload's name for a kind of operation.
  func name(of kind: Detail.Kind) -> String
}

extension ExplainedHistory {
  /// Judges the run with Maelstrom's checks and stricter ones.
  ///
  /// - Parameters:
  ///   - requests: the recorded requests, which explanations quote.
  ///   - replies: the recorded replies, which explanations quote.
  ///   - isCutShort: whether the run ended before the final reads were complete. Missing values are then
  ///     not a violation.
  package func judge(
    requests: (any RecordedLines)? = nil, replies: (any RecordedLines)? = nil,
    isCutShort: Bool = false
  ) -> Judgement {
    judgement(
      by: Explainer(
        history: self, kindNames: Detail.Kind.timed.map(name), requests: requests, replies: replies,
        isCutShort: isCutShort))
  }

  package func name(of kind: Detail.Kind) -> String { kind.name }

  package func time(of location: LineLocation, in operation: Operation<Detail>) -> Int64 {
    location.direction == .request ? operation.invoked : operation.completed
  }

  /// The name of the client of an operation: `c12`.
  func client(_ number: Int) -> String { "c\(operations[number].client)" }

  /// The name of the node of an operation: `n2`.
  func node(_ number: Int) -> String { "n\(operations[number].node)" }
}

extension InventedValues {
  /// The printable form of any value, truncated if it is long.
  func text(of number: UInt32) -> String {
    if let value: [UInt8] = self[number] { return PrintableText.of(value, byteCountMax: 40) }
    return number == Self.null ? "null" : String(number)
  }
}

extension Collection {
  /// Lists the first few elements, and counts the others: `n0, n1, n2, n3, n4 and 20 more`.
  package func listed(_ name: (Element) -> String) -> String {
    prefix(5).map(name).joined(separator: ", ") + (count > 5 ? " and \(count - 5) more" : "")
  }
}
