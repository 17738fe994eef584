import FastJSON
import MKChecking
import MKCluster
import MKExplaining

/// The workload of a run, whichever it is.
package typealias AnyWorkload = any RunningWorkload

/// The interface of a `WorkloadSession` without its types, so that its callers are compiled once.
///
/// The requirements without a comment forward to `Workload` or `ReplyBody`.
package protocol RunningWorkload: AnyObject {
  static func description(of name: WorkloadName) -> WorkloadDescription
  init(_ options: Options, seed: UInt64)

  var description: WorkloadDescription { get }
  var replyFormat: ReplyFormat { get }
  func setup(_ nodes: NodeNames) -> SetupRequest?

  /// Generates and begins a client's next operation; returns `nil` if the client crashes first.
  func beginNext(_ slot: Int, at time: Int64) -> ClientRequest?
  /// Generates and queues an operation that is due at `time`; returns false if the client crashes instead.
  func draw(_ slot: Int, at time: Int64) -> Bool
  /// Begins a client's oldest queued operation.
  func beginDrawn(_ slot: Int, at time: Int64) -> ClientRequest
  /// Begins an operation from a replay; returns `nil` if it is not a request of this workload.
  func beginReplayed(_ slot: Int, at moment: EndedOperation, body: ReplayBody) -> ClientRequest?
  /// Appends the members of a client's current request, except `type` and `msg_id`.
  func write(_ slot: Int, to buffer: inout ByteBuffer)

  func readMember(_ role: MemberRole, from scanner: inout JSONScanner, isFastPath: Bool)
    throws(JSONError) -> Bool
  func bodyDiffers(_ role: MemberRole, from other: Any?, in line: [UInt8]) -> Bool
  /// Passes the reply that was read last to a client, and returns the next request of its operation, if any.
  func receive(
    _ slot: Int, line: InputBuffer.Line, at time: Int64,
    violations: inout [ProtocolViolationKind]
  ) -> ClientRequest?
  func outcome(of slot: Int, isDefinite: Bool) -> Outcome
  func end(_ slot: Int, as ended: EndedOperation)
  func recordCrash(_ ended: EndedOperation)
  func replaceClient(_ slot: Int)

  func beginFinalPhase(clientCount: Int) -> Int
  /// Makes a client take part in the final phase.
  func joinFinalPhase(_ slot: Int)
  /// Begins a client's next step in the final phase.
  func nextFinal(_ slot: Int, at moment: EndedOperation, isAfterPause: Bool)
    -> FinalStep<ClientRequest>
  func finalSubjectCount() -> Int

  /// The number of operations in the history.
  func operationCount() -> Int
  /// Returns the history's record of the operation at an index.
  func recorded(_ index: Int) -> RecordedOperation
  /// Checks the history, and explains its anomalies with the recorded lines.
  func judge(requests: any RecordedLines, replies: any RecordedLines, isCutShort: Bool)
    -> Judgement
  /// Copies the history, ends the open operations in the copy, and returns a function that judges it.
  ///
  /// The function may be called on another thread while the run continues.
  func snapshot(abandoning open: [(slot: Int, ended: EndedOperation)]) -> () -> Judgement
  /// Appends the members of an operation's line in the operation log.
  func appendOperation(_ index: Int, replies: any RecordedLines, to emitter: inout JSONEmitter)

  /// The simpler forms of a request of the replay.
  func simplerForms(of body: ReplayBody) -> [ReplayBody]
  /// Returns a request of the replay with 0 as its only key; see `WorkloadOperation.withOneKey`.
  func withOneKey(_ body: ReplayBody, valueCount: inout Int) -> ReplayBody?

  /// Reads an invocation in Maelstrom's history, or throws if the workload has no such operation.
  func importInvocation(_ operation: StoredOperation) throws
  /// Appends an operation of Maelstrom's history, and returns the violations in its result.
  ///
  /// - Parameter value: the value of the completion as JSON. If the operation was not ok, it is the result that
  ///   the client had before the failure, or empty.
  /// - Throws: if the operation was ok and no reply can have this value; the operation then stays open.
  func importCompletion(_ operation: StoredOperation, _ ended: EndedOperation, value: RawSpan)
    throws -> [ProtocolViolationKind]
}

/// What the load needs to know to send and count a request.
package struct ClientRequest {
  /// Its `type` on the wire.
  let type: StaticString
  /// Its index in `WorkloadDescription.rpcs`.
  let rpc: Int
  /// The index in `WorkloadName.kindNames` of the kind of operation that it is part of.
  let kind: Int
  /// The expected kind of reply.
  let reply: ReplyKind
  /// Whether it is the second request of its operation.
  var isLater: Bool = false
}

/// A request that every node must answer before the load.
package struct SetupRequest {
  let type: StaticString
  /// The body's own members.
  let members: String
  let reply: ReplyKind
}

/// What a client does next in the final phase.
package enum FinalStep<Operation> {
  case operation(Operation)
  /// The client pauses briefly, because it found nothing new.
  case pause
  /// The client has completed its final reads.
  case done
}
