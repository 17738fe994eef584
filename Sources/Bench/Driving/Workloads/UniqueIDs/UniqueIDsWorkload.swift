import FastJSON
import MKChecking
import MKPlatform

/// Maelstrom's unique-ids workload: `doc/workloads.md` § Unique-ids and `maelstrom.workload.unique-ids`.
struct UniqueIDsWorkload: ~Copyable, Workload {
  /// A request for an ID, which has no arguments.
  struct Operation: WorkloadOperation {
    let kind: UniqueIDsOperationKind = .generate
    /// The location in the history of the ID that it received.
    var id: UniqueIDsDetail = .none

    init() {}
    init(_ kind: UniqueIDsOperationKind, _ body: JSONDocument, _: Void) {}
    func write(_: Void, to buffer: inout ByteBuffer) {}
    var simplerForms: [Operation] { [] }
    func withOneKey(_ valueCount: inout Int) -> Operation? { self }
  }

  static func description(of name: WorkloadName) -> WorkloadDescription {
    WorkloadDescription(
      workload: name, rpcs: [RPC("generate", reply: "generate_ok", RPC.Member("id", .value))],
      validSummary: "No ID was returned twice.", reusesClients: true)
  }

  var history: UniqueIDsHistory = UniqueIDsHistory()

  init(_ options: Options, seed: UInt64) {}

  func generate() -> Operation { Operation() }

  mutating func receive(
    _ reply: ValueReply, in line: RawSpan, to operation: inout Operation, _: inout ReplyContext
  ) {
    operation.id = history.storeID(line.extracting(reply.value))
  }

  static func append(
    _ operation: Operation, _ ended: EndedOperation, to history: inout UniqueIDsHistory
  ) {
    history.append(ended, id: operation.id)
  }

  /// Appends `"id":…` to the operation log if an ID was returned.
  func appendDetail(of operation: UniqueIDsOperation, to emitter: inout JSONEmitter) {
    guard operation.outcome == .ok else { return }
    emitter.name("id")
    emitter.raw(history.id(of: operation).bytes)
  }

  func operation(invokedBy: StoredOperation, _: UniqueIDsOperationKind, _: JSONDocument)
    -> Operation
  {
    Operation()
  }
}
