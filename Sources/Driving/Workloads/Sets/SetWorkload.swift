import Checking
import Cluster
import FastJSON
import Platform

// Two workloads of Maelstrom ask the same things under different names: values are given to the nodes,
// and every node is to list all of them in the end. `broadcast` tells the nodes first who their
// neighbours are; `g-set` does not.
//
// A read lists everything that was ever added, so the bytes of a run grow with the square of its length.
// Maelstrom's runs of a few thousand operations do not feel it; for longer ones there is `--read-ratio`.

/// A workload about a growing set: `maelstrom.workload.broadcast`, `maelstrom.workload.g-set`.
struct SetWorkload<Form: SetForm>: ~Copyable, Workload {
  static var name: String { Form.name }
  static var soundness: String { "Every value that was acknowledged was found by every last read." }

  private let topology: Topology
  private let nodeCount: Int
  private let readChance: Chance
  private var random: SplitMix64
  private(set) var history = SetHistory(Form.words)

  init(_ options: SetOptions, nodeCount: Int, seed: UInt64) {
    topology = options.topology
    self.nodeCount = nodeCount
    readChance = Chance(options.readRatio)
    random = SplitMix64(seed: seed)
  }

  static func name(of kind: SetOperationKind) -> String { Form.words.name(of: kind) }

  static func outcome(of request: SetRequest<Form>, isDefinite: Bool) -> Outcome {
    Form.outcome(of: request.operation, isDefinite: isDefinite)
  }

  func setup(of nodes: NodeNames) -> SetupRequest? {
    guard Form.asksTopology else { return nil }
    return SetupRequest(
      type: "topology", members: "\"topology\":\(topology.text(for: nodes))", reply: .topologyOK)
  }

  // MARK: The load

  mutating func next() -> NextStep<SetStep> {
    .operation(random.chance(readChance) ? .read : .add)
  }

  mutating func begin(
    _ step: SetStep, by client: inout SetClient, at time: Int64
  ) -> SetRequest<Form> {
    guard step == .add else { return SetRequest(step: .read) }
    // Values count up from 0, in the order in which they are sent.
    client.element = history.makeElement()
    return SetRequest(step: .add)
  }

  func write(
    _ request: SetRequest<Form>, of client: inout SetClient, to buffer: inout ByteBuffer
  ) {
    guard request.step == .add else { return }
    buffer.append("\"")
    buffer.append(Form.words.elementMember)
    buffer.append("\":")
    buffer.append(decimal: Int(client.element))
  }

  mutating func take(
    _ body: SetReply<Form>, to request: SetRequest<Form>, of client: inout SetClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolFaultKind]
  ) -> SetRequest<Form>? {
    if request.step == .read { history.take(body.list) }
    return nil
  }

  mutating func end(
    _ request: SetRequest<Form>, of client: inout SetClient, _ ended: EndedOperation
  ) {
    switch request.step {
    case .add: history.appendAdd(ended, element: client.element)
    case .read: history.appendRead(ended)
    }
  }

  // MARK: The final phase: every client reads once

  /// Elements in the replies of all last reads together, beyond which fewer clients read.
  private static var listedCountMax: Int { 100_000_000 }

  static var finalClientsAtOnce: Int { 25 }
  static var readsOnceInTheEnd: Bool { true }
  static var finalSubject: FinalSubject? { FinalSubject(name: "values", text: "values") }
  var finalSubjectCount: Int { Int(history.createdCount) }

  /// All clients, or as many as do not take too long; at least one of each node, as the first are.
  mutating func beginFinalPhase(clientCount: Int) -> Int {
    min(max(Self.listedCountMax / max(finalSubjectCount, 1), nodeCount), clientCount)
  }

  mutating func nextFinal(
    by client: inout SetClient, _ moment: EndedOperation, isAfterPause: Bool
  ) -> FinalStep<SetStep> {
    guard !client.hasReadFinally else { return .done }
    client.hasReadFinally = true
    return .operation(.read)
  }

  /// An operation in the operation log: `"value":7` of one that adds; of a read its node, and in what its
  /// list differs from that of the read before it by the same node: `"node":"n0","new":[[0,6],[8,9]]`,
  /// first and last of neighbouring values, and `"gone"` where some have vanished.
  static func appendDetail(
    of operation: Operation<SetDetail>, in history: SetHistory,
    to emitter: inout JSONEmitter
  ) {
    if operation.kind == .add { return emitter.member("value", Int(operation.element())) }
    guard operation.outcome == .ok else { return }
    emitter.member("node", "n\(operation.node)")
    let changes = history.changes(of: operation)
    append(changes.filter { !$0.hasVanished }, named: "new", to: &emitter)
    let gone = changes.filter(\.hasVanished)
    if !gone.isEmpty { append(gone, named: "gone", to: &emitter) }
  }

  private static func append(
    _ changes: [SetChange], named name: StaticString, to emitter: inout JSONEmitter
  ) {
    emitter.name(name)
    emitter.beginArray()
    for change in changes {
      emitter.beginArray()
      emitter.integer(Int(change.elements.lowerBound))
      emitter.integer(Int(change.elements.upperBound) - 1)
      emitter.endArray()
    }
    emitter.endArray()
  }
}

typealias BroadcastWorkload = SetWorkload<BroadcastForm>
typealias GrowOnlySetWorkload = SetWorkload<GrowOnlySetForm>

/// What a client does: it adds the next value, or reads all.
enum SetStep: Equatable, Sendable {
  case add, read
}

/// What a client of a workload about a set knows.
struct SetClient: WorkloadClientState {
  /// What its add adds.
  var element: SetElement = 0
  /// Whether it has begun its read of the final phase: there is one, however it ends.
  var hasReadFinally = false

  init() {}
  init(succeeding predecessor: SetClient) { hasReadFinally = predecessor.hasReadFinally }
}

/// What a client of a workload about a set asks.
struct SetRequest<Form: SetForm>: WorkloadRequest {
  let step: SetStep

  var type: StaticString { step == .add ? Form.words.add : "read" }
  var operation: SetOperationKind { step == .add ? .add : .read }
  var reply: ReplyKind { step == .add ? Form.addReply : .readOK }
}
