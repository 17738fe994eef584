import Checking
import Explaining
import FastJSON
import MaelstromStore
import Platform

/// The operations of txn-rw-register and txn-list-append: `[[:r 9 [1 2]] [:append 8 5]]`.
struct StoredTransactions: StoredHistory {
  private(set) var history: TransactionHistory
  /// The first transaction whose reply names a key as a string.
  private var firstWithOtherKeys: EndedOperation?

  init(_ style: TransactionStyle, promising model: ConsistencyModel) {
    history = TransactionHistory(style, promising: model)
  }

  /// A read or a write, as it appears in a line.
  private struct Step {
    let isWrite: Bool
    let key: Int64
    /// Whether the key is written as a string.
    let isKeyString: Bool
    /// Whether the value is null, which Elle distinguishes from an empty list.
    let isNull: Bool
    /// The value written or read, or the elements of a list.
    var values: [StoredNumber]

    /// Whether this step of a reply matches a step of the request.
    func answers(_ asked: Step) -> Bool {
      isWrite == asked.isWrite && key == asked.key && (!isWrite || values == asked.values)
    }
  }

  mutating func end(
    _ operation: BegunOperation, _ ended: EndedOperation, value: RawSpan
  ) throws(JSONError) {
    let asked = try steps(operation.value.bytes)
    let told = ended.outcome == .ok ? try steps(value) : asked
    if firstWithOtherKeys == nil, told.contains(where: \.isKeyString) { firstWithOtherKeys = ended }
    history.beginSteps()
    for step in told {
      let key = history.key(named: step.key)
      let values = step.values.map { number($0) }
      if step.isWrite {
        history.appendWrite(key: key, value: values.first ?? TransactionHistory.unset)
      } else if history.style == .lists, !step.isNull {
        history.appendRead(key: key, list: values)
      } else {
        history.appendRead(key: key, value: values.first ?? TransactionHistory.unset)
      }
    }
    let isAltered =
      told.count != asked.count || !zip(told, asked).allSatisfy { $0.answers($1) }
    history.appendTransaction(ended, isAltered: isAltered)
  }

  private func steps(_ value: RawSpan) throws(JSONError) -> [Step] {
    var steps: [Step] = []
    var scanner = JSONScanner(value)
    try scanner.beginArray()
    while try scanner.nextElement() {
      try scanner.enterArray()
      let name = try scanner.string()
      let isWrite = !scanner.matches(name, "r")
      try scanner.expectElement()
      let isKeyString = try scanner.peek() == .string
      let key = isKeyString ? try integerInString(&scanner) : try scanner.integer()
      try scanner.expectElement()
      var values: [StoredNumber] = []
      var isNull = false
      if history.style == .lists, !isWrite, try scanner.peek() == .array {
        try scanner.beginArray()
        while try scanner.nextElement() { values.append(try scanner.storedNumber()) }
      } else {
        let value = try scanner.storedNumber()
        isNull = value == .null
        if !isNull { values.append(value) }
      }
      while try scanner.nextElement() { try scanner.skipValue() }
      steps.append(
        Step(isWrite: isWrite, key: key, isKeyString: isKeyString, isNull: isNull, values: values))
    }
    return steps
  }

  private func integerInString(_ scanner: inout JSONScanner) throws(JSONError) -> Int64 {
    let start = scanner.position
    guard let integer = Int64(scanner.text(of: try scanner.string())) else {
      throw JSONError(.expectedValue, at: start)
    }
    return integer
  }

  private mutating func number(_ value: StoredNumber) -> TransactionValue {
    switch value {
    case .number(let number): number
    case .null: TransactionHistory.unset
    case .other(let value): history.inventedValue(value)
    }
  }

  func judge(_ lines: NetJournal, isCutShort: Bool) -> Judgement {
    var judgement = history.judge(requests: lines, replies: lines, isCutShort: isCutShort)
    guard let first = firstWithOtherKeys else { return judgement }
    let told = [ExplainedLine.Direction.request, .reply].map { direction in
      var line = ExplainedLine(
        time: direction == .request ? first.invoked : first.completed, client: first.client,
        direction: direction, text: "")
      line.node = Int(first.node)
      let place = direction == .request ? first.lines?.request : first.lines?.reply
      if let bytes = lines.line(at: place ?? Exchange.noLine) {
        line.show(bytes, around: LineLocation.reply(.member("txn")).find(in: bytes))
      }
      return line
    }
    let anomaly = Anomaly(
      kind: StoredTransactionAnomaly.keyOfOtherType, count: 1,
      explanations: [
        Explanation(summary: "The reply to c\(first.client) names a key as a string.", lines: told)
      ])
    judgement.anomalies.insert(anomaly, at: 0)
    if case .unknown(let reason, _) = anomaly.consequence { judgement.endAnalysis(because: reason) }
    return judgement
  }
}

/// An anomaly of transactions that only a stored run can have.
enum StoredTransactionAnomaly: String, AnomalyKind {
  /// The reply to a transaction names a key with a different type than its request.
  case keyOfOtherType = "key-of-other-type"

  var consequence: AnomalyConsequence {
    .unknown(
      because: "A reply names a key that is not an integer, and Elle requires keys of one type.",
      endsAnalysis: true)
  }

  var needsFinalRead: Bool { false }
  var rule: String { "A reply to a transaction names each key as its request does." }
  var causes: [Cause] {
    [Cause("the names in an object, and so the keys of most maps, are strings in JSON")]
  }
}
