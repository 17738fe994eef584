/// Registers and lists that transactions read and write, one after the other, with one fault.
///
/// Registers are replicated when a transaction commits, and the write with the later clock wins. Lists are
/// correct only on a single node.
struct TransactionStore {
  typealias Message = (destination: String, body: [String: Any])

  private struct Version {
    var clock = 0
    var node = ""
    var value: Any = JSON.null
  }

  /// A transaction in progress.
  private struct Transaction {
    let source: String
    let messageID: Any
    var steps: [[Any]]
    var doneCount = 0
    var written: [Int: Any] = [:]
  }

  let fault: Fault
  var nodeID = ""
  var peers: [String] = []
  private var versions: [Int: Version] = [:]
  /// The value of each key before the transaction that wrote it last.
  private var replaced: [Int: Any] = [:]
  private var clock = 0
  private var count = 0
  /// A transaction that is suspended until another one has finished.
  private var held: Transaction?
  /// Writes that become visible only after the next transaction.
  private var postponed: [(key: Int, value: Any)] = []

  init(fault: Fault) { self.fault = fault }

  /// Handles a transaction, or the writes of another node.
  mutating func handle(_ body: [String: Any], from source: String) -> [Message] {
    guard let steps = body["txn"] as? [[Any]] else {
      receive(body, from: source)
      return []
    }
    count += 1
    var transaction = Transaction(
      source: source, messageID: body["msg_id"] ?? JSON.null, steps: steps)
    // The last transactions of a run are not suspended, because none would resume them.
    if fault == .interleave, held == nil, count % 3 == 0, count < 1500, steps.count > 1 {
      run(&transaction, stepCount: steps.count / 2)
      held = transaction
      return []
    }
    var messages = finish(&transaction)
    if var other = held {
      held = nil
      messages += finish(&other)
    }
    return messages
  }

  private mutating func receive(_ body: [String: Any], from source: String) {
    guard let clock = body["clock"] as? Int else { return }
    self.clock = max(self.clock, clock)
    for write in body["writes"] as? [[Any]] ?? [] {
      guard let key = write[0] as? Int else { continue }
      let current = versions[key] ?? Version()
      guard (clock, source) > (current.clock, current.node) else { continue }
      versions[key] = Version(clock: clock, node: source, value: write[1])
    }
  }

  private mutating func finish(_ transaction: inout Transaction) -> [Message] {
    let earlier = postponed
    postponed = []
    run(&transaction, stepCount: transaction.steps.count)
    for (key, value) in earlier { store(key, value) }
    var reply: [String: Any] = [
      "type": "txn_ok", "in_reply_to": transaction.messageID, "txn": transaction.steps,
    ]
    if fault == .refuseButStore, count % 10 == 0 {
      reply = ["type": "error", "code": 30, "text": "no", "in_reply_to": transaction.messageID]
    }
    var messages = [(transaction.source, reply)]
    if !transaction.written.isEmpty, fault != .noReplication {
      let writes = transaction.written.map { [$0, $1] as [Any] }
      messages += peers.map { ($0, ["type": "replicate", "clock": clock, "writes": writes]) }
    }
    return messages
  }

  private mutating func run(_ transaction: inout Transaction, stepCount: Int) {
    clock += 1
    let before = versions
    for index in transaction.doneCount..<stepCount {
      let step = transaction.steps[index]
      guard let name = step[0] as? String, let key = step[1] as? Int else { continue }
      let isFaulty = (count + index) % 10 == 0
      if name == "r" {
        let source = fault == .missOwnWrites ? before : versions
        var value = source[key]?.value ?? JSON.null
        if fault == .staleRead, isFaulty { value = replaced[key] ?? JSON.null }
        if fault == .invent, isFaulty { value = value is [Any] ? [987_654] : 987_654 }
        transaction.steps[index][2] = value
        continue
      }
      if fault == .drop, count % 10 == 0 { continue }
      var value = step[2]
      if name == "append" {
        var list = versions[key]?.value as? [Any] ?? []
        list.append(value)
        if fault == .storeTwice, isFaulty { list.append(value) }
        value = list
      }
      let isWrittenAgain = transaction.steps[..<index].contains {
        $0[0] as? String != "r" && $0[1] as? Int == key
      }
      if !isWrittenAgain { replaced[key] = before[key]?.value }
      if fault == .showIntermediate, isWrittenAgain {
        postponed.append((key, value))
      } else {
        store(key, value)
      }
      transaction.written[key] = value
    }
    transaction.doneCount = stepCount
  }

  private mutating func store(_ key: Int, _ value: Any) {
    versions[key] = Version(clock: clock, node: nodeID, value: value)
  }
}
