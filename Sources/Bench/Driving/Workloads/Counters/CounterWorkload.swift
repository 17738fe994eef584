import Explaining
import Checking
import Cluster
import FastJSON
import Platform

/// Maelstrom's g-counter and pn-counter workloads: `doc/workloads.md` § G-counter and § PN-counter,
/// `maelstrom.workload.g-counter`, `maelstrom.workload.pn-counter`.
///
/// Half of the generated operations add a number from -5 to 4, and half read. A grow-only counter discards
/// the negative numbers, so two thirds of its operations are reads.
struct CounterWorkload: ~Copyable, Workload {
  typealias Request = CounterOperationKind

  /// Whether negative numbers are added, as in pn-counter.
  let canFall: Bool
  private var random: SplitMix64
  private(set) var history = CounterHistory()

  init(canFall: Bool, seed: UInt64) {
    self.canFall = canFall
    random = SplitMix64(seed: seed)
  }

  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: canFall ? .pnCounter : .gCounter,
      validSummary: "Every last read was the sum of what had been added.",
      finalSubject: FinalSubject(noun: "counter"), finalClientsAtOnce: 100,
      readsOnceInTheEnd: true)
  }

  func makeBody() -> CounterReply { CounterReply() }

  func describe(_ request: Request) -> ClientRequest {
    switch request {
    case .add: ClientRequest("add", of: request, reply: .addOK)
    case .read: ClientRequest("read", of: request, reply: .readOK)
    }
  }

  /// Maelstrom's client for these workloads ignores the error code, so every failure is indeterminate.
  func outcome(of request: Request, isDefinite: Bool) -> Outcome { .info }

  mutating func next() -> CounterStep {
    while true {
      let bits = random.next()
      if bits & 1 == 0 { return .read }
      let delta = Int64(((bits >> 32) * 10) >> 32) - 5
      if delta >= 0 || canFall { return .add(delta) }
    }
  }

  mutating func begin(
    _ step: CounterStep, by client: inout CounterClient, at time: Int64
  ) -> Request {
    switch step {
    case .add(let delta):
      client.value = delta
      return .add
    case .read:
      client.value = 0
      return .read
    }
  }

  func write(_ request: Request, of client: inout CounterClient, to buffer: inout ByteBuffer) {
    guard case .add = request else { return }
    buffer.append("\"delta\":")
    buffer.append(decimal: Int(client.value))
  }

  mutating func take(
    _ body: CounterReply, to request: Request, of client: inout CounterClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolViolationKind]
  ) -> Request? {
    if case .read = request { client.value = body.integer }
    return nil
  }

  mutating func end(_ request: Request, of client: inout CounterClient, _ ended: EndedOperation) {
    switch request {
    case .add: history.appendAdd(ended, delta: client.value)
    case .read: history.appendRead(ended, value: client.value, isFinal: client.hasReadFinally)
    }
  }

  // MARK: The final phase: every client reads once

  var finalSubjectCount: Int { 1 }

  mutating func beginFinalPhase(clientCount: Int) -> Int { clientCount }

  mutating func nextFinal(
    by client: inout CounterClient, _ moment: EndedOperation, isAfterPause: Bool
  ) -> FinalStep<CounterStep> {
    guard !client.hasReadFinally else { return .done }
    client.hasReadFinally = true
    return .operation(.read)
  }

  /// Appends `"delta":3` for an add to the operation log, or `"value":17` and `"final":true` for a read.
  static func appendDetail(
    of operation: CounterOperation, in history: CounterHistory, to emitter: inout JSONEmitter
  ) {
    if operation.kind == .add { return emitter.member("delta", operation.delta) }
    if operation.outcome == .ok { emitter.member("value", operation.value) }
    if operation.isFinalRead { emitter.member("final", true) }
  }
}

/// What a client does next.
enum CounterStep: Equatable, Sendable {
  case add(Int64)
  case read
}

/// The state of a client of a counter workload.
struct CounterClient: WorkloadClientState {
  /// The delta of its add, or the result of its read.
  var value: Int64 = 0
  /// Whether it has begun its final read, which is not retried.
  var hasReadFinally = false

  init() {}
  init(succeeding predecessor: CounterClient) { hasReadFinally = predecessor.hasReadFinally }
}

/// The body of a reply in a counter workload: the counter's value.
typealias CounterReply = ValueReply<CounterValueForm>

enum CounterValueForm: ReplyValueForm {
  static let name: StaticString = "value"
  static let isInteger = true
  static let kinds = [ReplyKind.readOK, .addOK]
}
