import FastJSON
import MKChecking
import MKCluster
import MKPlatform

/// Maelstrom's workloads txn-rw-register and txn-list-append: `maelstrom.workload.txn-rw-register`,
/// `maelstrom.workload.txn-list-append`, and `jepsen.tests.cycle.wr` and `append`.
struct TransactionWorkload: ~Copyable, Workload {
  /// A read or a write that a transaction requests: Elle's micro-operation.
  struct Step: Equatable, Sendable {
    let key: Int64
    /// What is written; `nil` for a read.
    let value: TransactionValue?
  }

  struct Operation: WorkloadOperation {
    let kind: TransactionOperationKind = .txn
    var steps: [Step]
    /// Whether the steps of the reply differ from those of the request.
    var isAltered: Bool = false

    init(steps: [Step]) { self.steps = steps }

    init(_ kind: TransactionOperationKind, _ body: JSONDocument, _ style: TransactionStyle) throws {
      try self.init(steps: body.bytes.extracting(body["txn"].slice), style)
    }

    init(steps text: RawSpan, _ style: TransactionStyle) throws {
      var parsed: TransactionReply = TransactionReply()
      guard parsed.read(.steps(style), of: text) else { throw UnreadableOperation() }
      steps = try parsed.steps.map { step in
        let value: UInt32? = step.isWrite ? parsed.values[step.values.lowerBound].number : nil
        guard let key: Int64 = step.key.number, step.isWrite == (value != nil) else {
          throw UnreadableOperation()
        }
        return Step(key: key, value: value)
      }
    }

    func write(_ style: TransactionStyle, to buffer: inout ByteBuffer) {
      buffer.append("\"txn\":[")
      for (index, step) in steps.enumerated() {
        buffer.append(index == 0 ? "[\"" : ",[\"")
        buffer.append(step.value == nil ? "r\"," : style == .lists ? "append\"," : "w\",")
        buffer.append(decimal: Int(step.key))
        if let value: TransactionValue = step.value {
          buffer.append(",")
          buffer.append(decimal: Int(value))
          buffer.append("]")
        } else {
          buffer.append(",null]")
        }
      }
      buffer.append("]")
    }

    /// The transaction without each one of its steps.
    var simplerForms: [Operation] {
      guard steps.count > 1 else { return [] }
      return steps.indices.map { Operation(steps: Array(steps[..<$0] + steps[($0 + 1)...])) }
    }

    func withOneKey(_ valueCount: inout Int) -> Operation? {
      Operation(
        steps: steps.map { step in
          if step.value != nil { valueCount += 1 }
          return Step(key: 0, value: step.value == nil ? nil : TransactionValue(valueCount))
        })
    }
  }

  static func description(of name: WorkloadName) -> WorkloadDescription {
    let txn: RPC.Member = RPC.Member("txn", .steps(name == .txnListAppend ? .lists : .registers))
    return WorkloadDescription(
      workload: name, rpcs: [RPC("txn", txn, reply: "txn_ok", txn)],
      validSummary: "No anomaly occurred that the consistency model forbids.",
      optionGroups: [.keys, .transactions], uniqueness: .perKey, valueForm: NumberForm(minimum: 1),
      reusesClients: true)
  }

  let format: TransactionStyle
  private var generator: TransactionGenerator
  var history: TransactionHistory
  /// A buffer for the list in the current reply.
  private var list: [TransactionValue] = []

  init(_ options: Options, seed: UInt64) {
    format = options.workload == .txnListAppend ? .lists : .registers
    generator = TransactionGenerator(
      lengthMax: options.transactions.lengthMax, options.keys, seed: seed)
    history = TransactionHistory(format, promising: options.transactions.models.strongest)
  }

  mutating func generate() -> Operation { Operation(steps: generator.next()) }

  /// Adds the steps of the reply to the history even if they differ from the request, as Elle does.
  mutating func receive(
    _ reply: TransactionReply, in line: RawSpan, to operation: inout Operation,
    _ context: inout ReplyContext
  ) {
    history.beginSteps()
    operation.isAltered = reply.steps.count != operation.steps.count
    for (index, step) in reply.steps.enumerated() {
      if !step.key.isInteger {
        context.violations = [.keyOfOtherType]
        operation.isAltered = true
      }
      guard let name: Int64 = step.key.number else { continue }
      let key: UInt32 = history.key(named: name)
      var written: TransactionValue?
      if step.isList {
        list.removeAll(keepingCapacity: true)
        for element in step.values { list.append(value(of: reply.values[element], in: line)) }
        history.appendRead(key: key, list: list)
      } else {
        let value: TransactionValue = value(of: reply.values[step.values.lowerBound], in: line)
        if step.isWrite {
          history.appendWrite(key: key, value: value)
          written = value
        } else {
          history.appendRead(key: key, value: value)
        }
      }
      if !operation.isAltered {
        operation.isAltered = operation.steps[index] != Step(key: name, value: written)
      }
    }
  }

  private mutating func value(of value: WireNumber, in line: RawSpan) -> TransactionValue {
    if let number: UInt32 = value.number { return number }
    guard let slice: JSONSlice = value.slice else { return TransactionHistory.unset }
    return history.inventedValue(line.extracting(slice).copy)
  }

  static func append(
    _ operation: Operation, _ ended: EndedOperation, to history: inout TransactionHistory
  ) {
    if ended.outcome != .ok {
      history.beginSteps()
      for step in operation.steps {
        let key: UInt32 = history.key(named: step.key)
        if let value: TransactionValue = step.value {
          history.appendWrite(key: key, value: value)
        } else {
          history.appendRead(key: key, value: TransactionHistory.unset)
        }
      }
    }
    history.appendTransaction(ended, isAltered: operation.isAltered)
  }

  /// Appends `"txn":[["r",5,3],["w",5,4]]` to the operation log.
  func appendDetail(of operation: TransactionOperation, to emitter: inout JSONEmitter) {
    emitter.name("txn")
    history.appendSteps(of: operation, to: &emitter)
  }

  /// In Maelstrom's history, each value is the list of steps: `[[:r 9 [1 2]] [:append 8 5]]`.
  func operation(invokedBy: StoredOperation, _: TransactionOperationKind, _ value: JSONDocument)
    throws -> Operation
  {
    try Operation(steps: value.bytes, format)
  }
}

extension ProtocolViolationKind {
  static let keyOfOtherType = ProtocolViolationKind(
    "key-of-other-type", .leavesVerdictOpen, "A reply names a key that is not an integer.",
    verdictOfMaelstrom: "Elle requires keys of one type, so its verdict is unknown.")
}
