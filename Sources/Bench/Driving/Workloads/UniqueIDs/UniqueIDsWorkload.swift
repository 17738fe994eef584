import Explaining
import Checking
import Cluster
import FastJSON

/// Maelstrom's unique-ids workload: `doc/workloads.md` § Unique-ids and `maelstrom.workload.unique-ids`.
struct UniqueIDsWorkload: ~Copyable, Workload {
  typealias Request = UniqueIDsOperationKind

  private(set) var history = UniqueIDsHistory()

  var facts: WorkloadFacts {
    WorkloadFacts(
      workload: .uniqueIDs, validSummary: "No id was given twice.", keepsClients: true)
  }

  func makeBody() -> UniqueIDsReply { UniqueIDsReply() }

  func describe(_ request: Request) -> ClientRequest {
    ClientRequest("generate", of: request, reply: .generateOK)
  }

  /// Returns the only kind of request, which has no random part.
  mutating func next() -> Request { .generate }

  mutating func begin(
    _ step: Request, by client: inout UniqueIDsClient, at time: Int64
  ) -> Request {
    client.id = .none
    return step
  }

  /// A `generate` has no members of its own.
  func write(_ request: Request, of client: inout UniqueIDsClient, to buffer: inout ByteBuffer) {}

  mutating func take(
    _ body: UniqueIDsReply, to request: Request, of client: inout UniqueIDsClient,
    in line: InputBuffer.Line, at time: Int64, faults: inout [ProtocolViolationKind]
  ) -> Request? {
    client.id = history.keep(line.bytes.extracting(body.value))
    return nil
  }

  mutating func end(_ request: Request, of client: inout UniqueIDsClient, _ ended: EndedOperation) {
    history.append(ended, id: client.id)
  }

  /// Appends `"id":…` to the operation log if an ID was returned.
  static func appendDetail(
    of operation: UniqueIDsOperation, in history: UniqueIDsHistory, to emitter: inout JSONEmitter
  ) {
    guard operation.outcome == .ok else { return }
    emitter.name("id")
    emitter.raw(history.id(of: operation).bytes)
  }
}

/// The state of a unique-ids client: the location in the history of the ID that it received.
struct UniqueIDsClient: WorkloadClientState {
  var id = UniqueIDsDetail.none
}

/// The body of a unique-ids reply: an ID, which may be any JSON value.
typealias UniqueIDsReply = ValueReply<UniqueIDsValueForm>

enum UniqueIDsValueForm: ReplyValueForm {
  static let name: StaticString = "id"
  static let isInteger = false
  static let kinds = [ReplyKind.generateOK]
}
