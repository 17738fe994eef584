import MKChecking
import MKExplaining

/// An anomaly of transactions that only a stored run can have.
enum StoredTransactionAnomaly: String, AnomalyKind {
  /// The reply to a transaction names a key with a different type than its request.
  case keyOfOtherType = "key-of-other-type"

  var consequence: AnomalyConsequence {
    .unknown(
      because: "A reply names a key that is not an integer, and Elle requires keys of one type.",
      endsAnalysis: true)
  }

  var rule: String { "A reply to a transaction names each key as its request does." }
  var causes: [Cause] {
    [Cause("the names in an object, and so the keys of most maps, are strings in JSON")]
  }

  /// Adds the anomaly, with the lines of a transaction that has it, and ends the analysis.
  static func report(
    _ transaction: EndedOperation, _ recorded: any RecordedLines, in judgement: inout Judgement
  ) {
    let lines: [ExplainedLine] = [ExplainedLine.Direction.request, .reply].map { direction in
      let isRequest: Bool = direction == .request
      var line: ExplainedLine = ExplainedLine(
        time: isRequest ? transaction.invoked : transaction.completed, client: transaction.client,
        direction: direction, text: "")
      line.node = Int(transaction.node)
      let position: Int64? = isRequest ? transaction.lines?.request : transaction.lines?.reply
      if let bytes: [UInt8] = recorded.line(at: position ?? Exchange.noLine) {
        line.show(bytes, around: LineLocation.reply(.member("txn")).find(in: bytes))
      }
      return line
    }
    let summary: String = "The reply to c\(transaction.client) names a key that is not an integer."
    let anomaly: Anomaly = Anomaly(
      kind: keyOfOtherType, count: 1, explanations: [Explanation(summary: summary, lines: lines)])
    judgement.anomalies.insert(anomaly, at: 0)
    if case .unknown(let reason, _) = anomaly.consequence { judgement.endAnalysis(because: reason) }
  }
}
