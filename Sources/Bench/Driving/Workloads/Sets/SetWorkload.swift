import FastJSON
import MKChecking
import MKExplaining
import MKPlatform

// Two of Maelstrom's workloads make the same requests under different names: clients add values, and every
// node must eventually list all of them. `broadcast` first sends the nodes their topology; `g-set` does not.
//
// A read lists everything that was ever added, so the bytes of a run grow with the square of its length. That
// does not matter for Maelstrom's runs of a few thousand operations; longer runs can lower `--read-ratio`.

/// The grow-only set workloads: `maelstrom.workload.broadcast` and `maelstrom.workload.g-set`.
struct SetWorkload: ~Copyable, Workload {
  struct Operation: WorkloadOperation {
    let kind: SetOperationKind
    /// The element of an add; `nil` in a generated one until it begins.
    var element: SetElement?

    init(_ kind: SetOperationKind) { self.kind = kind }

    init(_ kind: SetOperationKind, _ body: JSONDocument, _ names: SetWireNames) throws {
      self.kind = kind
      if kind == .add { element = try body[names.elementMember].number() }
    }

    func write(_ names: SetWireNames, to buffer: inout ByteBuffer) {
      guard let element else { return }
      buffer.append("\"")
      buffer.append(names.elementMember)
      buffer.append("\":")
      buffer.append(decimal: Int(element))
    }

    var simplerForms: [Operation] { [] }
    func withOneKey(_ valueCount: inout Int) -> Operation? { self }
  }

  /// The limit on the total number of elements in all final reads; above it, fewer clients read.
  private static let listedCountMax: Int = 100_000_000
  /// The limit on consecutive elements that a damaged history of Maelstrom may lack.
  private static let gapCountMax: SetElement = 1000

  static func description(of name: WorkloadName) -> WorkloadDescription {
    let names: SetWireNames = name == .broadcast ? .broadcast : .growOnlySet
    return WorkloadDescription(
      workload: name,
      rpcs: [
        RPC(
          names.add, RPC.Member(names.elementMember, .value),
          reply: name == .broadcast ? "broadcast_ok" : "add_ok"),
        RPC("read", reply: "read_ok", RPC.Member(names.listMember, .values)),
      ],
      validSummary: "Every successful final read contained every acknowledged value.",
      optionGroups: [.sets], uniqueness: .global, finalSubject: FinalSubject(noun: "value"),
      finalClientsAtOnce: 25, hasSingleFinalRead: true)
  }

  let format: SetWireNames
  private let isBroadcast: Bool
  private let topology: Topology
  private let nodeCount: Int
  private let readChance: Chance
  private var random: SplitMix64
  var history: SetHistory

  init(_ options: Options, seed: UInt64) {
    isBroadcast = options.workload == .broadcast
    format = isBroadcast ? .broadcast : .growOnlySet
    history = SetHistory(format)
    topology = options.sets.topology
    nodeCount = options.nodeCount
    readChance = Chance(options.sets.readRatio)
    random = SplitMix64(seed: seed)
  }

  func setup(of nodes: NodeNames) -> SetupRequest? {
    guard isBroadcast else { return nil }
    return SetupRequest(
      type: "topology", members: "\"topology\":\(topology.text(for: nodes))", reply: .topologyOK)
  }

  mutating func generate() -> Operation { Operation(random.chance(readChance) ? .read : .add) }

  /// Creates the element of an add; generated elements count up from 0 in the order in which they are sent.
  mutating func begin(_ operation: inout Operation, by slot: Int, at time: Int64) {
    guard operation.kind == .add else { return }
    let element: SetElement = operation.element ?? history.createdCount
    // The history creates elements in sequence, including those that a replay skips.
    while history.createdCount <= element { _ = history.makeElement() }
    operation.element = element
  }

  mutating func receive(
    _ reply: SetReply, in line: RawSpan, to operation: inout Operation, _: inout ReplyContext
  ) {
    if operation.kind == .read { history.recordList(reply.list) }
  }

  /// Maelstrom's broadcast client treats a read as free of side effects; its g-set client ignores even error
  /// codes.
  func outcome(of kind: SetOperationKind, isDefinite: Bool) -> Outcome {
    isBroadcast && (isDefinite || kind == .read) ? .fail : .info
  }

  static func append(_ operation: Operation, _ ended: EndedOperation, to history: inout SetHistory)
  {
    guard let element: SetElement = operation.element else { return history.appendRead(ended) }
    history.appendAdd(ended, element: element)
  }

  /// In Maelstrom's history, the value of an add is its element.
  mutating func operation(
    invokedBy: StoredOperation, _ kind: SetOperationKind, _ value: JSONDocument
  ) throws -> Operation {
    var operation: Operation = Operation(kind)
    if kind == .add { operation.element = try value.root.number() }
    guard operation.element ?? 0 < history.createdCount + Self.gapCountMax else {
      throw UnreadableOperation()
    }
    begin(&operation, by: 0, at: 0)
    return operation
  }

  // MARK: The final phase: every client reads once

  var finalSubjectCount: Int { history.addCount }

  /// Returns how many clients read: as many as the limit allows, but at least the first client of each node.
  func beginFinalPhase(clientCount: Int) -> Int {
    min(max(Self.listedCountMax / max(Int(history.createdCount), 1), nodeCount), clientCount)
  }

  func nextFinal(by slot: Int, after event: FinalPhaseEvent, _: EndedOperation)
    -> FinalStep<Operation>
  {
    event == .joined ? .operation(Operation(.read)) : .done
  }

  // MARK: The operation log

  /// Appends an operation's details to the operation log.
  ///
  /// An add has `"value":7`. A read has its node and the difference from that node's previous read, as
  /// inclusive ranges: `"node":"n0","new":[[0,6],[8,9]]`, and `"gone"` if values have disappeared.
  func appendDetail(of operation: MKChecking.Operation<SetDetail>, to emitter: inout JSONEmitter) {
    if operation.kind == .add { return emitter.member("value", Int(operation.element())) }
    guard operation.outcome == .ok else { return }
    emitter.member("node", "n\(operation.node)")
    let changes = history.changes(of: operation)
    appendRanges(changes.filter { !$0.hasVanished }, named: "new", to: &emitter)
    let gone = changes.filter(\.hasVanished)
    if !gone.isEmpty { appendRanges(gone, named: "gone", to: &emitter) }
  }

  private func appendRanges(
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
