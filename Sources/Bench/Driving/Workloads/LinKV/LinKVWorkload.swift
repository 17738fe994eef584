import FastJSON
import MKChecking
import MKExplaining
import MKPlatform

/// Maelstrom's lin-kv workload: `maelstrom.workload.lin-kv` and `jepsen.tests.linearizable-register`.
struct LinKVWorkload: ~Copyable, Workload {
  struct Operation: WorkloadOperation {
    var kind: RegisterOperationKind
    /// `nil` in a generated operation until it begins, because the key depends on the client.
    var key: UInt32?
    /// The value that a cas compares with.
    var expected: RegisterValue = 0
    /// The value that it writes, or has read.
    var value: RegisterValue = RegisterHistory.unset

    func write(_: Void, to buffer: inout ByteBuffer) {
      buffer.append("\"key\":")
      buffer.append(decimal: Int(key ?? 0))
      guard kind != .read else { return }
      if kind == .compareAndSet {
        buffer.append(",\"from\":")
        buffer.append(decimal: Int(expected))
      }
      buffer.append(kind == .write ? ",\"value\":" : ",\"to\":")
      buffer.append(decimal: Int(value))
    }

    var simplerForms: [Operation] { [] }

    func withOneKey(_ valueCount: inout Int) -> Operation? {
      Operation(kind: kind, key: 0, expected: expected, value: value)
    }
  }

  /// The number of distinct values, which count from 0.
  private static let valueCount: UInt64 = 5
  /// The limit on the keys in Maelstrom's histories; the checker has a table with an entry for each.
  private static let storedKeyCountMax: UInt32 = 1 << 20

  static func description(of name: WorkloadName) -> WorkloadDescription {
    let key: RPC.Member = RPC.Member("key", .key)
    return WorkloadDescription(
      workload: name,
      rpcs: [
        RPC("read", key, reply: "read_ok", RPC.Member("value", .value), isConditional: true),
        RPC("write", key, RPC.Member("value", .value), reply: "write_ok"),
        RPC(
          "cas", key, RPC.Member("from", .value), RPC.Member("to", .value), reply: "cas_ok",
          isConditional: true),
      ],
      validSummary:
        "The operations on each key have an order in which each read returns what was written last.",
      reusesClients: true)
  }

  /// Ten times the latency, but at least one second.
  let replyTimeoutNanoseconds: UInt64
  private var random: SplitMix64
  private var groups: LinKVGroups
  var history: RegisterHistory = RegisterHistory()

  init(_ options: Options, seed: UInt64) {
    random = SplitMix64(seed: seed)
    groups = LinKVGroups(nodeCount: options.nodeCount)
    replyTimeoutNanoseconds = .nanoseconds(inSeconds: max(options.network.latency / 100, 1))
  }

  /// Generates a write with probability 1/3, and otherwise a cas.
  mutating func generate() -> Operation {
    random.next().multipliedFullWidth(by: 3).high == 0
      ? Operation(kind: .write, value: drawValue())
      : Operation(kind: .compareAndSet, expected: drawValue(), value: drawValue())
  }

  private mutating func drawValue() -> RegisterValue {
    RegisterValue(random.next().multipliedFullWidth(by: Self.valueCount).high)
  }

  /// Gives a generated operation the key of its client; a reader replaces it with a read.
  mutating func begin(_ operation: inout Operation, by slot: Int, at time: Int64) {
    guard operation.key == nil else { return }
    if groups.isReader(slot) { operation = Operation(kind: .read) }
    operation.key = groups.key(of: slot)
  }

  mutating func receive(
    _ reply: ValueReply, in line: RawSpan, to operation: inout Operation, _: inout ReplyContext
  ) {
    guard operation.kind == .read else { return }
    let value: WireNumber = WireNumber(of: reply.value, in: line)
    if let number: UInt32 = value.number {
      operation.value = number
    } else if let slice: JSONSlice = value.slice {
      operation.value = history.inventedValue(line.extracting(slice).copy)
    }
  }

  /// A read has no side effects, so it counts as failed even after a timeout.
  func outcome(of kind: RegisterOperationKind, isDefinite: Bool) -> Outcome {
    isDefinite || kind == .read ? .fail : .info
  }

  static func append(
    _ operation: Operation, _ ended: EndedOperation, to history: inout RegisterHistory
  ) {
    let key: UInt32 = operation.key ?? 0
    switch operation.kind {
    case .read: history.appendRead(ended, key: key, value: operation.value)
    case .write: history.appendWrite(ended, key: key, value: operation.value)
    case .compareAndSet:
      history.appendCompareAndSet(ended, key: key, from: operation.expected, to: operation.value)
    }
  }

  mutating func end(_ operation: Operation, by slot: Int, _ outcome: Outcome) {
    if outcome == .info { groups.replaceProcess(in: slot) }
  }

  /// Appends `"key":3,"value":1` to the operation log, or `"key":3,"from":1,"to":4` for a cas.
  func appendDetail(of operation: RegisterOperation, to emitter: inout JSONEmitter) {
    emitter.member("key", operation.key)
    switch operation.kind {
    case .read:
      guard operation.outcome == .ok else { return }
      emitter.name("value")
      history.append(operation.readValue, to: &emitter)
    case .write: emitter.member("value", operation.newValue)
    case .compareAndSet:
      emitter.member("from", operation.expectedValue)
      emitter.member("to", operation.newValue)
    }
  }

  // In Maelstrom's history, each value has its key first: `[0 nil]`, `[0 3]`, `[0 [3 4]]`.

  func operation(invokedBy: StoredOperation, _ kind: RegisterOperationKind, _ value: JSONDocument)
    throws -> Operation
  {
    var operation: Operation = Operation(kind: kind, key: try value[0].number())
    guard operation.key ?? 0 < Self.storedKeyCountMax else { throw UnreadableOperation() }
    if kind == .write { operation.value = try value[1].number() }
    if kind == .compareAndSet {
      (operation.expected, operation.value) = try (value[1][0].number(), value[1][1].number())
    }
    return operation
  }

  func result(of operation: Operation, in value: RawSpan) throws -> JSONSlice? {
    let pair: JSONDocument = try JSONDocument(value)
    return try pair[1].slice
  }
}

extension LinKVWorkload.Operation {
  init(_ kind: RegisterOperationKind, _ body: JSONDocument, _: Void) throws {
    self.init(kind: kind, key: try body["key"].number())
    if kind == .write { value = try body["value"].number() }
    if kind == .compareAndSet {
      (expected, value) = try (body["from"].number(), body["to"].number())
    }
  }
}
