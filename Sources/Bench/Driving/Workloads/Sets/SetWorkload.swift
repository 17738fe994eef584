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
struct SetWorkload: ~Copyable, Workload {
  typealias Request = SetOperationKind

  let words: SetWords
  private let isBroadcast: Bool
  private let topology: Topology
  private let nodeCount: Int
  private let readChance: Chance
  private var random: SplitMix64
  private(set) var history: SetHistory

  init(isBroadcast: Bool, _ options: SetOptions, nodeCount: Int, seed: UInt64) {
    self.isBroadcast = isBroadcast
    words = isBroadcast ? .broadcast : .growOnlySet
    history = SetHistory(words)
    topology = options.topology
    self.nodeCount = nodeCount
    readChance = Chance(options.readRatio)
    random = SplitMix64(seed: seed)
  }

  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: isBroadcast ? .broadcast : .gSet,
      soundness: "Every value that was acknowledged was found by every last read.",
      finalSubject: FinalSubject(name: "values", text: "values"), finalClientsAtOnce: 25,
      readsOnceInTheEnd: true)
  }

  func makeBody() -> SetReply {
    SetReply(listMember: words.listMember, addReply: describe(.add).reply)
  }

  @inline(__always)
  func describe(_ request: Request) -> ClientRequest {
    switch request {
    case .add: ClientRequest(words.add, of: request, reply: isBroadcast ? .broadcastOK : .addOK)
    case .read: ClientRequest("read", of: request, reply: .readOK)
    }
  }

  /// Maelstrom's broadcast client knows that a read changes nothing; its g-set client ignores even an
  /// error's code.
  func outcome(of request: Request, isDefinite: Bool) -> Outcome {
    isBroadcast && (isDefinite || request == .read) ? .fail : .info
  }

  func setup(of nodes: NodeNames) -> SetupRequest? {
    guard isBroadcast else { return nil }
    return SetupRequest(
      type: "topology", members: "\"topology\":\(topology.text(for: nodes))", reply: .topologyOK)
  }

  // MARK: The load

  mutating func next() -> Request { random.chance(readChance) ? .read : .add }

  mutating func begin(_ step: Request, by client: inout SetClient, at time: Int64) -> Request {
    // Values count up from 0, in the order in which they are sent.
    if case .add = step { client.element = history.makeElement() }
    return step
  }

  func write(_ request: Request, of client: inout SetClient, to buffer: inout ByteBuffer) {
    guard case .add = request else { return }
    buffer.append("\"")
    buffer.append(words.elementMember)
    buffer.append("\":")
    buffer.append(decimal: Int(client.element))
  }

  mutating func take(
    _ body: SetReply, to request: Request, of client: inout SetClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolFaultKind]
  ) -> Request? {
    if case .read = request { history.take(body.list) }
    return nil
  }

  mutating func end(_ request: Request, of client: inout SetClient, _ ended: EndedOperation) {
    switch request {
    case .add: history.appendAdd(ended, element: client.element)
    case .read: history.appendRead(ended)
    }
  }

  // MARK: The final phase: every client reads once

  /// Elements in the replies of all last reads together, beyond which fewer clients read.
  private static let listedCountMax = 100_000_000

  var finalSubjectCount: Int { history.addCount }

  /// All clients, or as many as do not take too long; at least one of each node, as the first are.
  mutating func beginFinalPhase(clientCount: Int) -> Int {
    min(max(Self.listedCountMax / max(Int(history.createdCount), 1), nodeCount), clientCount)
  }

  mutating func nextFinal(
    by client: inout SetClient, _ moment: EndedOperation, isAfterPause: Bool
  ) -> FinalStep<Request> {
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

/// What a client of a workload about a set knows.
struct SetClient: WorkloadClientState {
  /// What its add adds.
  var element: SetElement = 0
  /// Whether it has begun its read of the final phase: there is one, however it ends.
  var hasReadFinally = false

  init() {}
  init(succeeding predecessor: SetClient) { hasReadFinally = predecessor.hasReadFinally }
}
