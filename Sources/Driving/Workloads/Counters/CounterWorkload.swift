import Checking
import Cluster
import FastJSON
import Platform

/// Maelstrom's g-counter and pn-counter workloads: `doc/workloads.md` § G-counter and § PN-counter,
/// `maelstrom.workload.g-counter`, `maelstrom.workload.pn-counter`.
///
/// Half of what is drawn adds a number from -5 to 4, and half reads. A counter that only grows leaves the
/// negative ones out, so that two of three of its operations read.
struct CounterWorkload<Form: CounterForm>: ~Copyable, Workload {
  static var name: String { Form.name }
  static var soundness: String { "Every last read was the sum of what had been added." }

  private var random: SplitMix64
  private(set) var history = CounterHistory()

  init(seed: UInt64) { random = SplitMix64(seed: seed) }

  /// Maelstrom's client of these workloads does not look at an error's code: anything may have happened.
  static func outcome(of request: CounterRequest, isDefinite: Bool) -> Outcome { .info }

  mutating func next() -> NextStep<CounterStep> {
    while true {
      let bits = random.next()
      if bits & 1 == 0 { return .operation(.read) }
      let delta = Int64(((bits >> 32) * 10) >> 32) - 5
      if delta >= 0 || Form.canFall { return .operation(.add(delta)) }
    }
  }

  mutating func begin(
    _ step: CounterStep, by client: inout CounterClient, at time: Int64
  ) -> CounterRequest {
    switch step {
    case .add(let delta):
      client.value = delta
      return .add
    case .read:
      client.value = 0
      return .read
    }
  }

  func write(
    _ request: CounterRequest, of client: inout CounterClient, to buffer: inout ByteBuffer
  ) {
    guard request == .add else { return }
    buffer.append("\"delta\":")
    buffer.append(decimal: Int(client.value))
  }

  mutating func take(
    _ body: CounterReply, to request: CounterRequest, of client: inout CounterClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolFaultKind]
  ) -> CounterRequest? {
    if request == .read { client.value = body.integer }
    return nil
  }

  mutating func end(
    _ request: CounterRequest, of client: inout CounterClient, _ ended: EndedOperation
  ) {
    switch request {
    case .add: history.appendAdd(ended, delta: client.value)
    case .read: history.appendRead(ended, value: client.value, isFinal: client.hasReadFinally)
    }
  }

  // MARK: The final phase: every client reads once

  static var finalClientsAtOnce: Int { 100 }
  static var readsOnceInTheEnd: Bool { true }
  static var finalSubject: FinalSubject? { FinalSubject(name: "counters", text: "counter") }
  var finalSubjectCount: Int { 1 }

  mutating func beginFinalPhase(clientCount: Int) -> Int { clientCount }

  mutating func nextFinal(
    by client: inout CounterClient, _ moment: EndedOperation, isAfterPause: Bool
  ) -> FinalStep<CounterStep> {
    guard !client.hasReadFinally else { return .done }
    client.hasReadFinally = true
    return .operation(.read)
  }

  /// An operation in the operation log: `"delta":3`, or `"value":17` and `"final":true` of a read.
  static func appendDetail(
    of operation: CounterOperation, in history: CounterHistory, to emitter: inout JSONEmitter
  ) {
    if operation.kind == .add { return emitter.member("delta", operation.delta) }
    if operation.outcome == .ok { emitter.member("value", operation.value) }
    if operation.isFinalRead { emitter.member("final", true) }
  }
}

typealias GrowOnlyCounterWorkload = CounterWorkload<GrowOnlyCounterForm>
typealias UpAndDownCounterWorkload = CounterWorkload<UpAndDownCounterForm>

/// What tells the two workloads about a counter apart.
protocol CounterForm: Sendable {
  /// Maelstrom's name of the workload.
  static var name: String { get }
  /// Whether numbers below 0 are added.
  static var canFall: Bool { get }
}

enum GrowOnlyCounterForm: CounterForm {
  static let name = "g-counter"
  static let canFall = false
}

enum UpAndDownCounterForm: CounterForm {
  static let name = "pn-counter"
  static let canFall = true
}

/// What a client does next.
enum CounterStep: Equatable, Sendable {
  case add(Int64)
  case read
}

/// What a client of a workload about a counter knows.
struct CounterClient: WorkloadClientState {
  /// What its add adds, or what its read returned.
  var value: Int64 = 0
  /// Whether it has begun its read of the final phase: there is one, however it ends.
  var hasReadFinally = false

  init() {}
  init(succeeding predecessor: CounterClient) { hasReadFinally = predecessor.hasReadFinally }
}

/// What a client of a workload about a counter asks.
enum CounterRequest: WorkloadRequest {
  case add, read

  var type: StaticString { self == .add ? "add" : "read" }
  var operation: CounterOperationKind { self == .add ? .add : .read }
  var reply: ReplyKind { self == .add ? .addOK : .readOK }
}

/// What a reply about a counter carries: its value.
typealias CounterReply = ValueReply<CounterValueForm>

enum CounterValueForm: ReplyValueForm {
  static let name: StaticString = "value"
  static let isInteger = true
  static let kinds = [ReplyKind.readOK, .addOK]
}
