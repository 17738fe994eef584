import Explaining
import Checking
import Cluster
import FastJSON
import Platform

/// Maelstrom's lin-kv workload: `maelstrom.workload.lin-kv` and `jepsen.tests.linearizable-register`.
struct LinKVWorkload: ~Copyable, Workload {
  /// A writer's operation; a reader ignores it and reads.
  enum Step: Equatable, Sendable {
    case write(UInt32)
    case compareAndSet(from: UInt32, to: UInt32)
  }

  typealias Request = RegisterOperationKind

  /// The number of distinct values, which count from 0.
  private static let valueCount: UInt64 = 5

  /// The timeout: ten times the latency, but at least one second.
  private let replyTimeoutNanoseconds: UInt64
  private var random: SplitMix64
  private var groups: LinKVGroups
  private(set) var history = RegisterHistory()

  /// - Parameter latency: the mean latency between nodes, in milliseconds.
  init(nodeCount: Int, latency: Double, seed: UInt64) {
    random = SplitMix64(seed: seed)
    groups = LinKVGroups(nodeCount: nodeCount)
    replyTimeoutNanoseconds = .nanoseconds(inSeconds: max(latency / 100, 1))
  }

  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: .linKV,
      validSummary:
        "The operations on each key have an order in which each read returns what was written last.",
      keepsClients: true, replyTimeoutNanoseconds: replyTimeoutNanoseconds)
  }

  func makeBody() -> LinKVReply { LinKVReply() }

  func describe(_ request: Request) -> ClientRequest {
    switch request {
    case .read: ClientRequest("read", of: request, reply: .readOK)
    case .write: ClientRequest("write", of: request, reply: .writeOK)
    case .compareAndSet: ClientRequest("cas", of: request, reply: .casOK)
    }
  }

  /// A read has no side effects, so it counts as failed even after a timeout.
  func outcome(of request: Request, isDefinite: Bool) -> Outcome {
    isDefinite || request == .read ? .fail : .info
  }

  /// Generates a write with probability 1/3, and otherwise a cas.
  mutating func next() -> Step {
    if random.next().multipliedFullWidth(by: 3).high == 0 { return .write(drawValue()) }
    return .compareAndSet(from: drawValue(), to: drawValue())
  }

  private mutating func drawValue() -> UInt32 {
    UInt32(truncatingIfNeeded: random.next().multipliedFullWidth(by: Self.valueCount).high)
  }

  mutating func begin(_ step: Step, by client: inout LinKVClient, at time: Int64) -> Request {
    client.key = groups.key(ofPlace: client.place)
    client.value = RegisterHistory.unset
    if groups.isReader(place: client.place) { return .read }
    switch step {
    case .write(let value):
      client.value = value
      return .write
    case .compareAndSet(let from, let to):
      client.expected = from
      client.value = to
      return .compareAndSet
    }
  }

  func write(_ request: Request, of client: inout LinKVClient, to buffer: inout ByteBuffer) {
    buffer.append("\"key\":")
    buffer.append(decimal: Int(client.key))
    switch request {
    case .read: break
    case .write:
      buffer.append(",\"value\":")
      buffer.append(decimal: Int(client.value))
    case .compareAndSet:
      buffer.append(",\"from\":")
      buffer.append(decimal: Int(client.expected))
      buffer.append(",\"to\":")
      buffer.append(decimal: Int(client.value))
    }
  }

  mutating func take(
    _ body: LinKVReply, to request: Request, of client: inout LinKVClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolViolationKind]
  ) -> Request? {
    guard case .read = request else { return nil }
    if let number = body.value.number {
      client.value = number
    } else if let slice = body.value.slice {
      client.value = history.inventedValue(line.bytes.extracting(slice).copy)
    }
    return nil
  }

  mutating func end(_ request: Request, of client: inout LinKVClient, _ ended: EndedOperation) {
    switch request {
    case .read: history.appendRead(ended, key: client.key, value: client.value)
    case .write: history.appendWrite(ended, key: client.key, value: client.value)
    case .compareAndSet:
      history.appendCompareAndSet(
        ended, key: client.key, from: client.expected, to: client.value)
    }
    if ended.outcome == .info { groups.replaceProcess(atPlace: client.place) }
  }

  /// Appends `"key":3,"value":1` to the operation log, or `"key":3,"from":1,"to":4` for a cas.
  static func appendDetail(
    of operation: RegisterOperation, in history: RegisterHistory, to emitter: inout JSONEmitter
  ) {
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
}

/// The state of a lin-kv client: its slot and its current operation.
struct LinKVClient: WorkloadClientState {
  private(set) var place = 0
  var key: UInt32 = 0
  /// What it writes, or has read.
  var value = RegisterHistory.unset
  /// What its cas compares with.
  var expected: UInt32 = 0

  init() {}
  init(succeeding predecessor: LinKVClient) { place = predecessor.place }

  mutating func take(place: Int) { self.place = place }
}
