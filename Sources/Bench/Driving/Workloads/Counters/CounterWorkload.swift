import FastJSON
import MKChecking
import MKPlatform

/// Maelstrom's g-counter and pn-counter workloads: `doc/workloads.md` § G-counter and § PN-counter,
/// `maelstrom.workload.g-counter`, `maelstrom.workload.pn-counter`.
///
/// Half of the generated operations add a number from -5 to 4, and half read. A grow-only counter discards
/// the negative numbers, so two thirds of its operations are reads.
struct CounterWorkload: ~Copyable, Workload {
  struct Operation: WorkloadOperation {
    let kind: CounterOperationKind
    /// The delta of an add, or the result of a read.
    var value: Int64 = 0
    /// Whether it is a read of the final phase.
    var isFinal: Bool = false

    func write(_: Void, to buffer: inout ByteBuffer) {
      guard kind == .add else { return }
      buffer.append("\"delta\":")
      buffer.append(decimal: Int(value))
    }

    var simplerForms: [Operation] { [] }
    func withOneKey(_ valueCount: inout Int) -> Operation? { self }
  }

  /// The largest delta that `CounterHistory` accepts.
  private static let deltaMax: Int = 999_999

  static func description(of name: WorkloadName) -> WorkloadDescription {
    let deltas: ClosedRange<Int> = (name == .pnCounter ? -deltaMax : 0)...deltaMax
    return WorkloadDescription(
      workload: name,
      rpcs: [
        RPC("add", RPC.Member("delta", .integer(deltas)), reply: "add_ok"),
        RPC("read", reply: "read_ok", RPC.Member("value", .integer())),
      ],
      validSummary: "Every successful final read returned the sum of the adds.",
      finalSubject: FinalSubject(noun: "counter"), finalClientsAtOnce: 100,
      hasSingleFinalRead: true)
  }

  private let addsNegativeNumbers: Bool
  private var random: SplitMix64
  var history: CounterHistory = CounterHistory()

  init(_ options: Options, seed: UInt64) {
    addsNegativeNumbers = options.workload == .pnCounter
    random = SplitMix64(seed: seed)
  }

  mutating func generate() -> Operation {
    while true {
      let bits: UInt64 = random.next()
      if bits & 1 == 0 { return Operation(kind: .read) }
      let delta: Int64 = Int64(((bits >> 32) * 10) >> 32) - 5
      if delta >= 0 || addsNegativeNumbers { return Operation(kind: .add, value: delta) }
    }
  }

  func receive(
    _ reply: ValueReply, in line: RawSpan, to operation: inout Operation, _: inout ReplyContext
  ) {
    if operation.kind == .read { operation.value = reply.integer }
  }

  /// Maelstrom's client for these workloads ignores the error code, so every failure is indeterminate.
  func outcome(of kind: CounterOperationKind, isDefinite: Bool) -> Outcome { .info }

  static func append(
    _ operation: Operation, _ ended: EndedOperation, to history: inout CounterHistory
  ) {
    switch operation.kind {
    case .add: history.appendAdd(ended, delta: operation.value)
    case .read: history.appendRead(ended, value: operation.value, isFinal: operation.isFinal)
    }
  }

  /// Appends `"delta":3` for an add to the operation log, or `"value":17` and `"final":true` for a read.
  func appendDetail(of operation: CounterOperation, to emitter: inout JSONEmitter) {
    if operation.kind == .add { return emitter.member("delta", operation.delta) }
    if operation.outcome == .ok { emitter.member("value", operation.value) }
    if operation.isFinalRead { emitter.member("final", true) }
  }

  /// In Maelstrom's history, the value of an add is its delta, which is small.
  func operation(
    invokedBy stored: StoredOperation, _ kind: CounterOperationKind, _ value: JSONDocument
  ) throws -> Operation {
    let delta: Int64 = kind == .add ? try value.root.integer(as: Int64.self) : 0
    guard delta.magnitude < 1000 else { throw UnreadableOperation() }
    return Operation(kind: kind, value: delta, isFinal: stored.isFinal)
  }

  // MARK: The final phase: every client reads once

  var finalSubjectCount: Int { 1 }

  mutating func beginFinalPhase(clientCount: Int) -> Int {
    history.supersedeFinalReads()
    return clientCount
  }

  func nextFinal(by slot: Int, after event: FinalPhaseEvent, _: EndedOperation)
    -> FinalStep<Operation>
  {
    event == .joined ? .operation(Operation(kind: .read, isFinal: true)) : .done
  }
}

extension CounterWorkload.Operation {
  init(_ kind: CounterOperationKind, _ body: JSONDocument, _: Void) throws {
    self.init(kind: kind, value: kind == .add ? try body["delta"].integer(as: Int64.self) : 0)
  }
}
