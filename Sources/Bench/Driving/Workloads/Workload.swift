import Checking
import Cluster
import FastJSON

/// A workload of the bench: its requests, the meaning of their replies, and its history.
///
/// `Load` does the work that all workloads share: clients, messages, the closed and the open loop,
/// timeouts, figures and phases. It calls its workload at these points:
///
///     next ──▶ begin ──▶ write ──▶ take ──▶ end
///              step      request   reply    operation
///                          ▲────────┘
///                  another request of the same operation
///
/// Only a workload's own code and `WorkloadSession` are compiled for each workload. The load is compiled
/// once, and calls them through `AnyWorkload`. All times are those of the history's clock.
protocol Workload: ~Copyable {
  /// One operation as the generator draws it.
  associatedtype Step
  /// The kinds of requests. If each operation is one request, these are the kinds of operations.
  associatedtype Request
  associatedtype ClientState: WorkloadClientState
  associatedtype Body: ReplyBody
  associatedtype History: ExplainedHistory

  var facts: WorkloadFacts { get }

  /// Makes the value that all replies are read into.
  func makeBody() -> Body

  /// Tells the load how to send and count a request.
  func describe(_ request: Request) -> ClientRequest

  /// The outcome of an operation that got an error, or timed out.
  ///
  /// - Parameter isDefinite: whether the error's code says that it did not happen and never will.
  func outcome(of request: Request, isDefinite: Bool) -> Outcome

  /// The request, if any, that each node gets between `init` and the load.
  ///
  /// A node that is started again later is not asked again, as in Maelstrom.
  func setup(of nodes: NodeNames) -> SetupRequest?

  // MARK: The load

  /// Decides whether a client crashes, and comes back under a new name, before its next operation.
  mutating func crashesClient(at time: Int64) -> Bool

  /// Draws what a client does next.
  mutating func next() -> Step

  /// Begins an operation that was drawn, and returns its first request.
  mutating func begin(_ step: Step, by client: inout ClientState, at time: Int64) -> Request

  /// Begins an operation that is written down; `nil` if the body is none of this workload's.
  mutating func begin(_ body: WrittenBody, by client: inout ClientState, at time: Int64) -> Request?

  /// Appends the members of a request's body, but `type` and `msg_id`.
  ///
  /// The client does not change; passed otherwise, it would be copied for each request.
  func write(_ request: Request, of client: inout ClientState, to buffer: inout ByteBuffer)

  /// Takes a reply of the expected type and form.
  ///
  /// - Parameters:
  ///   - time: when it was read.
  ///   - faults: what is wrong with it, though its form is right.
  /// - Returns: the next request of the same operation; `nil` when that is over, and ok.
  mutating func take(
    _ body: Body, to request: Request, of client: inout ClientState, in line: InputBuffer.Line,
    at time: Int64, faults: inout [ProtocolFaultKind]
  ) -> Request?

  /// The particulars of a violation that `take` has just reported; empty if its rule says it all.
  ///
  /// - Parameter requests: the requests that have been sent so far.
  func detail(of violation: ProtocolFaultKind, requests: any RecordedLines) -> String

  /// Appends an operation to the history; `request` was its last one.
  mutating func end(_ request: Request, of client: inout ClientState, _ ended: EndedOperation)

  /// Appends a client's crash to the history, if the workload counts that as an operation.
  mutating func noteCrash(_ ended: EndedOperation)

  // MARK: The final phase

  /// How many items of `WorkloadFacts.finalSubject` there are, once the final phase has begun.
  var finalSubjectCount: Int { get }

  /// Begins the final phase, and returns how many clients take part.
  mutating func beginFinalPhase(clientCount: Int) -> Int

  /// Readies a client for it; `place` counts those that take part.
  mutating func joinFinalPhase(_ client: inout ClientState, place: Int)

  /// Says what a client of the final phase does next.
  ///
  /// - Parameters:
  ///   - moment: the client and the time, for an operation that takes no time.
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
}

/// Most workloads have no setup, no crashes and no final phase.
extension Workload where Self: ~Copyable {
  func outcome(of request: Request, isDefinite: Bool) -> Outcome { isDefinite ? .fail : .info }
  func setup(of nodes: NodeNames) -> SetupRequest? { nil }
  func detail(of violation: ProtocolFaultKind, requests: any RecordedLines) -> String { "" }
  mutating func crashesClient(at time: Int64) -> Bool { false }
  mutating func noteCrash(_ ended: EndedOperation) {}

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

/// A workload's own state for one client.
protocol WorkloadClientState {
  init()
  /// The state of the client that replaces one whose life has ended.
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
