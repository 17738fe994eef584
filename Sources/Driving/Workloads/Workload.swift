import Checking
import Cluster
import FastJSON

/// A workload of the bench: what its clients ask and why, what a reply means, and how the history of
/// it is judged.
///
/// What all workloads have in common is `Load`'s: clients, names and messages, the closed and the open
/// loop, timeouts, figures, phases. It asks its workload at these points:
///
///     next ──▶ begin ──▶ write ──▶ take ──▶ end
///              step      request   reply    operation
///                          ▲────────┘
///                  another request of the same operation
///
/// What is compiled for each workload is what it says here, and `WorkloadSession`; the load and all
/// else are compiled once and reach it through `AnyWorkload`.
protocol Workload: ~Copyable {
  /// One operation as the generator draws it.
  associatedtype Step: Equatable, Sendable
  /// A request that a client makes.
  associatedtype Request: WorkloadRequest
  /// What a client knows beside what every client does.
  associatedtype ClientState: WorkloadClientState
  /// What a reply carries of its own.
  associatedtype Body: ReplyBody
  associatedtype History: ExplainedHistory where History.Detail.Kind == Request.Operation

  /// Maelstrom's name of it.
  static var name: String { get }

  /// What it calls a kind of operation.
  static func name(of kind: Request.Operation) -> String

  /// Whether a client keeps its name when the outcome of its operation is unknown.
  ///
  /// Jepsen calls such clients reusable. The others are replaced; what a node still says to them then
  /// mutes it.
  static var keepsClients: Bool { get }

  /// How an operation ended that was answered with an error or, in time, with nothing.
  ///
  /// - Parameter isDefinite: whether the error's code says that it did not happen and never will.
  static func outcome(of request: Request, isDefinite: Bool) -> Outcome

  /// What a client of its own asks each node once all have answered `init`, before the load; `nil` for
  /// a workload that asks nothing.
  ///
  /// A node that is started again later is not asked again, as in Maelstrom.
  func setup(of nodes: NodeNames) -> SetupRequest?

  // MARK: The load

  /// Whether a client crashes that is about to begin an operation at a time of the history's clock.
  mutating func crashesClient(at time: Int64) -> Bool

  /// Draws what a client does next.
  mutating func next() -> NextStep<Step>

  /// Begins an operation that was drawn, at a time of the history's clock.
  ///
  /// - Returns: its first request.
  mutating func begin(_ step: Step, by client: inout ClientState, at time: Int64) -> Request

  /// Begins an operation that is written down; `nil` where the body is none of this workload's.
  mutating func begin(_ body: WrittenBody, by client: inout ClientState, at time: Int64) -> Request?

  /// Appends the members of a request's body, but `type` and `msg_id`.
  ///
  /// The client does not change; passed otherwise, it would be copied for each request.
  func write(_ request: Request, of client: inout ClientState, to buffer: inout ByteBuffer)

  /// Takes the reply that was hoped for.
  ///
  /// - Parameters:
  ///   - time: when it was read, by the history's clock.
  ///   - faults: what is wrong with it, though its form is right.
  /// - Returns: the next request of the same operation; `nil` when that is over, and ok.
  mutating func take(
    _ body: Body, to request: Request, of client: inout ClientState, in line: InputBuffer.Line,
    at time: Int64, faults: inout [ProtocolFaultKind]
  ) -> Request?

  /// Puts an operation into the history that has ended with the reply to this request, or the want
  /// of one, and learns from it.
  mutating func end(
    _ request: Request, of client: inout ClientState, _ ended: EndedOperation)

  /// How long a client waits for a reply: 5 s in most of Maelstrom's workloads.
  var replyTimeoutNanoseconds: UInt64 { get }

  /// Puts into the history that a client's life has ended, where that is an operation.
  mutating func noteCrash(_ ended: EndedOperation)

  // MARK: The final phase

  /// How many clients are in it at a time; the next comes when one is done.
  static var finalClientsAtOnce: Int { get }

  /// Whether a client comes into it under a new name.
  static var crashesBeforeFinalPhase: Bool { get }

  /// Whether a client reads once in it, so that nodes must have told each other everything before.
  static var readsOnceInTheEnd: Bool { get }

  /// What clients read when the load is over; `nil` for a workload without a final phase.
  static var finalSubject: FinalSubject? { get }

  /// How much of it there is, once the final phase has begun.
  var finalSubjectCount: Int { get }

  /// Begins the final phase.
  ///
  /// - Returns: how many of so many clients take part.
  mutating func beginFinalPhase(clientCount: Int) -> Int

  /// Readies a client for it; `place` counts those that take part.
  mutating func joinFinalPhase(_ client: inout ClientState, place: Int)

  /// Says what a client of the final phase does next.
  ///
  /// - Parameters:
  ///   - moment: what every operation has, for one that ends as it begins.
  ///   - isAfterPause: whether it has just paused, because of `pause` or of an operation that was
  ///     not ok.
  mutating func nextFinal(
    by client: inout ClientState, _ moment: EndedOperation, isAfterPause: Bool
  ) -> FinalStep<Step>

  // MARK: The judgement

  /// Everything that the run did.
  var history: History { get }

  /// Appends what an operation was about, as members of its line in the operation log.
  static func appendDetail(
    of operation: Operation<History.Detail>, in history: History, to emitter: inout JSONEmitter)

  /// What a run without an anomaly has shown, in one sentence.
  static var soundness: String { get }
}

/// What most workloads have in common.
extension Workload where Self: ~Copyable {
  static func name(of kind: Request.Operation) -> String { kind.name }
  static var keepsClients: Bool { false }
  var replyTimeoutNanoseconds: UInt64 { 5_000_000_000 }
  func setup(of nodes: NodeNames) -> SetupRequest? { nil }
  static func outcome(of request: Request, isDefinite: Bool) -> Outcome {
    isDefinite ? .fail : .info
  }
}

/// A workload without a final phase and without crashes needs to say no more of them.
extension Workload where Self: ~Copyable {
  mutating func crashesClient(at time: Int64) -> Bool { false }
  mutating func noteCrash(_ ended: EndedOperation) {}

  static var finalClientsAtOnce: Int { 0 }
  static var readsOnceInTheEnd: Bool { false }
  static var crashesBeforeFinalPhase: Bool { false }
  static var finalSubject: FinalSubject? { nil }
  var finalSubjectCount: Int { 0 }
  mutating func beginFinalPhase(clientCount: Int) -> Int { 0 }
  mutating func joinFinalPhase(_ client: inout ClientState, place: Int) {}
  mutating func nextFinal(
    by client: inout ClientState, _ moment: EndedOperation, isAfterPause: Bool
  ) -> FinalStep<Step> { .done }
}

/// A request that every node must answer before the load.
package struct SetupRequest {
  let type: StaticString
  /// The body's own members.
  let members: String
  let reply: ReplyKind
}

/// What a client does next while the load runs.
enum NextStep<Step: Equatable>: Equatable {
  case operation(Step)
  /// It ends its life and comes back under a new name, before it does anything else.
  case crash
}

/// What the clients of a workload read in the final phase.
package struct FinalSubject: Equatable, Sendable {
  /// Its name in the plural: `keys`.
  package let name: String
  /// The same with how it is read: `keys from start to end`.
  package let text: String
}

/// What a client does next in the final phase.
enum FinalStep<Step> {
  case operation(Step)
  /// It waits a moment: there was nothing new.
  case pause
  /// It has done all that it had to.
  case done
}

/// A request that a client of a workload makes.
protocol WorkloadRequest: Equatable, Sendable {
  associatedtype Operation: OperationKind

  /// Its `type` on the wire.
  var type: StaticString { get }
  /// The operation that it is part of.
  var operation: Operation { get }
  /// Whether it is the second of its operation.
  var isLater: Bool { get }
  /// The reply that is hoped for.
  var reply: ReplyKind { get }
}

/// Most operations are one request.
extension WorkloadRequest {
  var isLater: Bool { false }
}

/// What a client of a workload knows beside what every client does.
protocol WorkloadClientState {
  init()
  /// What the client knows that takes the place of one whose life has ended.
  init(succeeding: Self)
  /// Tells the client its place among all, before it does anything; its successor learns it from the
  /// client.
  mutating func take(place: Int)
}

/// Most clients know nothing that outlives them, and need not know their place.
extension WorkloadClientState {
  init(succeeding predecessor: Self) { self.init() }
  mutating func take(place: Int) {}
}
