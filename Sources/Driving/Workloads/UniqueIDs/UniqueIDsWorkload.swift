import Checking
import Cluster
import FastJSON

/// Maelstrom's unique-ids workload: `doc/workloads.md` § Unique-ids and `maelstrom.workload.unique-ids`.
struct UniqueIDsWorkload: ~Copyable, Workload {
  static let name = "unique-ids"
  static let soundness = "No id was given twice."
  static let keepsClients = true

  private(set) var history = UniqueIDsHistory()

  /// Asks for an id: there is nothing to draw.
  mutating func next() -> NextStep<UniqueIDsOperationKind> { .operation(.generate) }

  mutating func begin(
    _ step: UniqueIDsOperationKind, by client: inout UniqueIDsClient, at time: Int64
  ) -> UniqueIDsRequest {
    client.id = .none
    return UniqueIDsRequest()
  }

  /// A `generate` has no members of its own.
  func write(
    _ request: UniqueIDsRequest, of client: inout UniqueIDsClient, to buffer: inout ByteBuffer
  ) {}

  mutating func take(
    _ body: UniqueIDsReply, to request: UniqueIDsRequest, of client: inout UniqueIDsClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolFaultKind]
  ) -> UniqueIDsRequest? {
    client.id = history.keep(line.bytes.extracting(body.value))
    return nil
  }

  mutating func end(
    _ request: UniqueIDsRequest, of client: inout UniqueIDsClient, _ ended: EndedOperation
  ) {
    history.append(ended, id: client.id)
  }

  /// An operation in the operation log: `"id":…`, where one was given.
  static func appendDetail(
    of operation: UniqueIDsOperation, in history: UniqueIDsHistory, to emitter: inout JSONEmitter
  ) {
    guard operation.outcome == .ok else { return }
    emitter.name("id")
    emitter.raw(history.id(of: operation).bytes)
  }
}

/// What a client of the unique-ids workload knows: where the history keeps the id that it was given.
struct UniqueIDsClient: WorkloadClientState {
  var id = UniqueIDsDetail.none
}

/// What a client of the unique-ids workload asks.
struct UniqueIDsRequest: WorkloadRequest {
  var type: StaticString { "generate" }
  var operation: UniqueIDsOperationKind { .generate }
  var reply: ReplyKind { .generateOK }
}

/// What a reply of the unique-ids workload carries: an id of any form.
typealias UniqueIDsReply = ValueReply<UniqueIDsValueForm>

enum UniqueIDsValueForm: ReplyValueForm {
  static let name: StaticString = "id"
  static let isInteger = false
  static let kinds = [ReplyKind.generateOK]
}
