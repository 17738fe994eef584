@testable import MKChecking
@testable import MKExplaining

/// A small history of a transaction workload.
///
/// Transactions follow one another unless times are given; a client's node is its number modulo 2.
struct TransactionRun {
  enum Step {
    /// A write, or an append.
    case write(Int64, UInt32)
    /// A read of a register; nil for null.
    case read(Int64, UInt32?)
    /// A read of a list; nil for null.
    case readList(Int64, [UInt32]?)
  }

  private(set) var history: TransactionHistory
  private(set) var lines = ExchangedLines()
  private(set) var transactions: [(ended: EndedOperation, steps: [Step])] = []

  init(_ style: TransactionStyle) {
    history = TransactionHistory(style)
  }

  /// The number of a value that the generator never makes.
  mutating func inventedValue(_ json: String) -> UInt32 { history.inventedValue(Array(json.utf8)) }

  mutating func txn(
    _ client: UInt32, _ steps: [Step], _ outcome: Outcome = .ok, time: ClosedRange<Int64>? = nil,
    isAltered: Bool = false
  ) {
    let request = steps.map { text($0, isReply: false) }.joined(separator: ",")
    let reply = steps.map { text($0, isReply: true) }.joined(separator: ",")
    let answer =
      outcome == .ok
      ? #""type":"txn_ok","txn":[\#(reply)]"#
      : outcome == .fail ? #""type":"error","code":30"# : nil
    var ended = lines.ended(
      client, outcome, #""type":"txn","txn":[\#(request)]"#, answer, time: time)
    ended.node = UInt16(client % 2)
    append(ended, steps, isAltered: isAltered)
  }

  mutating func append(_ ended: EndedOperation, _ steps: [Step], isAltered: Bool = false) {
    transactions.append((ended, steps))
    history.beginSteps()
    for step in steps {
      switch step {
      case .write(let key, let value):
        history.appendWrite(key: history.key(named: key), value: value)
      case .read(let key, let value):
        history.appendRead(
          key: history.key(named: key), value: value ?? TransactionHistory.unset)
      case .readList(let key, let list?):
        history.appendRead(key: history.key(named: key), list: list)
      case .readList(let key, nil):
        history.appendRead(key: history.key(named: key), value: TransactionHistory.unset)
      }
    }
    history.appendTransaction(ended, isAltered: isAltered)
  }

  private func text(_ step: Step, isReply: Bool) -> String {
    switch step {
    case .write(let key, let value):
      return #"["\#(history.style == .lists ? "append" : "w")",\#(key),\#(value)]"#
    case .read(let key, let value):
      return #"["r",\#(key),\#(isReply ? value.map { String($0) } ?? "null" : "null")]"#
    case .readList(let key, let list):
      let text = list.map { "[\($0.map { String($0) }.joined(separator: ","))]" }
      return #"["r",\#(key),\#(isReply ? text ?? "null" : "null")]"#
    }
  }

  func judge(_ model: ConsistencyModel) -> Judgement {
    var history = history
    history.model = model
    return history.judge(requests: lines, replies: lines)
  }
}
