import Explaining
import Checking
import Cluster
import FastJSON

/// Maelstrom's workloads txn-rw-register and txn-list-append: `maelstrom.workload.txn-rw-register`,
/// `maelstrom.workload.txn-list-append`, and `jepsen.tests.cycle.wr` and `append`.
struct TransactionWorkload: ~Copyable, Workload {
  typealias Request = TransactionOperationKind

  /// Whether a write appends to its key's list, rather than replacing its value.
  private let hasLists: Bool
  private var generator: TransactionGenerator
  private(set) var history: TransactionHistory
  /// A buffer for the list in the current reply.
  private var list: [TransactionValue] = []

  init(hasLists: Bool, _ options: TransactionOptions, _ keys: KeyOptions, seed: UInt64) {
    self.hasLists = hasLists
    generator = TransactionGenerator(lengthMax: options.lengthMax, keys, seed: seed)
    history = TransactionHistory(
      hasLists ? .lists : .registers, promising: options.models.strongest)
  }

  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: hasLists ? .txnListAppend : .txnRWRegister,
      validSummary: "Nothing was read that the consistency model forbids.", keepsClients: true)
  }

  func makeBody() -> TransactionReply { TransactionReply(hasLists: hasLists) }

  func describe(_ request: Request) -> ClientRequest {
    ClientRequest("txn", of: request, reply: .txnOK)
  }

  mutating func next() -> [PlannedStep] { generator.next() }

  mutating func begin(
    _ steps: [PlannedStep], by client: inout TransactionClient, at time: Int64
  ) -> Request {
    client.steps = steps
    client.isAltered = false
    return .txn
  }

  func write(_ request: Request, of client: inout TransactionClient, to buffer: inout ByteBuffer) {
    let writeName: StaticString = hasLists ? "append\"," : "w\","
    buffer.append("\"txn\":[")
    for index in client.steps.indices {
      let step = client.steps[index]
      buffer.append(index == 0 ? "[\"" : ",[\"")
      buffer.append(step.isWrite ? writeName : "r\",")
      buffer.append(decimal: Int(step.key))
      if step.isWrite {
        buffer.append(",")
        buffer.append(decimal: Int(step.value))
        buffer.append("]")
      } else {
        buffer.append(",null]")
      }
    }
    buffer.append("]")
  }

  // MARK: Replies

  /// Adds the steps of the reply to the history even if they differ from the request, as Elle does.
  mutating func take(
    _ body: TransactionReply, to request: Request, of client: inout TransactionClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolViolationKind]
  ) -> Request? {
    history.beginSteps()
    client.isAltered = body.steps.count != client.steps.count
    for index in body.steps.indices {
      let step = body.steps[index]
      guard let name = step.key else {
        if !faults.contains(.keyOfOtherType) { faults.append(.keyOfOtherType) }
        continue
      }
      let key = history.key(named: name)
      var written: TransactionValue?
      if step.isWrite {
        let value = value(of: body.values[step.values.lowerBound], in: line)
        history.appendWrite(key: key, value: value)
        written = value
      } else if step.isList {
        list.removeAll(keepingCapacity: true)
        for place in step.values { list.append(value(of: body.values[place], in: line)) }
        history.appendRead(key: key, list: list)
      } else {
        history.appendRead(
          key: key, value: value(of: body.values[step.values.lowerBound], in: line))
      }
      if !client.isAltered {
        let planned = client.steps[index]
        client.isAltered =
          name != planned.key || planned.isWrite != step.isWrite
          || written.map { $0 != TransactionValue(planned.value) } ?? false
      }
    }
    return nil
  }

  private mutating func value(
    of value: WireNumber, in line: InputBuffer.Line
  ) -> TransactionValue {
    if let number = value.number { return number }
    guard let slice = value.slice else { return TransactionHistory.unset }
    return history.inventedValue(line.bytes.extracting(slice).copy)
  }

  mutating func end(
    _ request: Request, of client: inout TransactionClient, _ ended: EndedOperation
  ) {
    if ended.outcome != .ok {
      history.beginSteps()
      for step in client.steps {
        let key = history.key(named: Int64(step.key))
        if step.isWrite {
          history.appendWrite(key: key, value: TransactionValue(step.value))
        } else {
          history.appendRead(key: key, value: TransactionHistory.unset)
        }
      }
    }
    history.appendTransaction(ended, isAltered: client.isAltered)
  }

  /// Appends `"txn":[["r",5,3],["w",5,4]]` to the operation log.
  static func appendDetail(
    of operation: TransactionOperation, in history: TransactionHistory,
    to emitter: inout JSONEmitter
  ) {
    emitter.name("txn")
    history.appendSteps(of: operation, to: &emitter)
  }
}

extension ProtocolViolationKind {
  static let keyOfOtherType = ProtocolViolationKind(
    "key-of-other-type", .leavesVerdictOpen, "A reply names a key that is no integer.",
    verdictOfMaelstrom: "Elle wants all keys to be of one type: its verdict is unknown.")
}

/// The state of a transaction client: its requested steps, and whether the reply differed from them.
struct TransactionClient: WorkloadClientState {
  var steps: [PlannedStep] = []
  var isAltered = false
}
