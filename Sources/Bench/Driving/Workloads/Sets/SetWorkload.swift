import Explaining
import Checking
import Cluster
import FastJSON
import Platform

// Two of Maelstrom's workloads make the same requests under different names: clients add values, and every
// node must eventually list all of them. `broadcast` first sends the nodes their topology; `g-set` does not.
//
// A read lists everything that was ever added, so the bytes of a run grow with the square of its length. That
// does not matter for Maelstrom's runs of a few thousand operations; longer runs can lower `--read-ratio`.

/// The grow-only set workloads: `maelstrom.workload.broadcast` and `maelstrom.workload.g-set`.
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
      validSummary: "Every value that was acknowledged was found by every last read.",
      finalSubject: FinalSubject(noun: "value"), finalClientsAtOnce: 25,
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

  /// Maelstrom's broadcast client treats a read as free of side effects; its g-set client ignores even error
  /// codes.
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
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolViolationKind]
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

  /// The limit on the total number of elements in all final reads; above it, fewer clients read.
  private static let listedCountMax = 100_000_000

  var finalSubjectCount: Int { history.addCount }

  /// Returns how many clients read: as many as the limit allows, but at least the first client of each node.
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

  /// Appends an operation's details to the operation log.
  ///
  /// An add has `"value":7`. A read has its node and the difference from that node's previous read, as
  /// inclusive ranges: `"node":"n0","new":[[0,6],[8,9]]`, and `"gone"` if values have disappeared.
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

/// The state of a client of a set workload.
struct SetClient: WorkloadClientState {
  /// The element of its add.
  var element: SetElement = 0
  /// Whether it has begun its final read, which is not retried.
  var hasReadFinally = false

  init() {}
  init(succeeding predecessor: SetClient) { hasReadFinally = predecessor.hasReadFinally }
}
