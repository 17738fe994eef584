import Explaining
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
  /// One operation as the generator produces it.
  associatedtype Step
  /// The kinds of requests. If each operation is one request, these are the kinds of operations.
  associatedtype Request
  associatedtype ClientState: WorkloadClientState
  associatedtype Body: ReplyBody
  associatedtype History: ExplainedHistory

  var facts: WorkloadFacts { get }

  /// Creates the value that all replies are parsed into.
  func makeBody() -> Body

  /// Describes a request, so that the load can send and count it.
  func describe(_ request: Request) -> ClientRequest

  /// The outcome of an operation that got an error, or timed out.
  ///
  /// - Parameter isDefinite: whether the error code means that the operation did not and will not take
  ///   effect.
  func outcome(of request: Request, isDefinite: Bool) -> Outcome

  /// The request, if any, that each node gets between `init` and the load.
  ///
  /// A restarted node does not get it again, as in Maelstrom.
  func setup(of nodes: NodeNames) -> SetupRequest?

  // MARK: The load

  /// Decides whether a client crashes, and restarts under a new name, before its next operation.
  mutating func crashesClient(at time: Int64) -> Bool

  /// Generates the next operation.
  mutating func next() -> Step

  /// Begins a generated operation, and returns its first request.
  mutating func begin(_ step: Step, by client: inout ClientState, at time: Int64) -> Request

  /// Begins an operation from a replay; returns `nil` if the body is not a request of this workload.
  mutating func begin(_ body: ReplayBody, by client: inout ClientState, at time: Int64) -> Request?

  /// Appends the members of a request's body, except `type` and `msg_id`.
  ///
  /// The client is not modified; it is `inout` only to avoid a copy for each request.
  func write(_ request: Request, of client: inout ClientState, to buffer: inout ByteBuffer)

  /// Handles a reply of the expected type and form.
  ///
  /// - Parameters:
  ///   - time: when it was read.
  ///   - faults: receives the violations in the reply, although it is well-formed.
  /// - Returns: the next request of the same operation; `nil` if the operation has completed successfully.
  mutating func take(
    _ body: Body, to request: Request, of client: inout ClientState, in line: InputBuffer.Line,
    at time: Int64, faults: inout [ProtocolViolationKind]
  ) -> Request?

  /// The details of a violation that `take` has just reported; empty if its rule needs none.
  ///
  /// - Parameter requests: the requests that have been sent so far.
  func detail(of violation: ProtocolViolationKind, requests: any RecordedLines) -> String

  /// Appends an operation to the history; `request` was its last one.
  mutating func end(_ request: Request, of client: inout ClientState, _ ended: EndedOperation)

  /// Appends a client's crash to the history, if the workload counts that as an operation.
  mutating func noteCrash(_ ended: EndedOperation)

  // MARK: The final phase

  /// How many items of `WorkloadFacts.finalSubject` there are, once the final phase has begun.
  var finalSubjectCount: Int { get }

  /// Begins the final phase, and returns how many clients take part.
  mutating func beginFinalPhase(clientCount: Int) -> Int

  /// Prepares a client for the final phase; `place` is its index among the participants.
  mutating func joinFinalPhase(_ client: inout ClientState, place: Int)

  /// Returns a client's next step in the final phase.
  ///
  /// - Parameters:
  ///   - moment: the client and the time, for an operation that takes no time.
  ///   - isAfterPause: whether it has just paused, because of `pause` or of an operation that was
  ///     not ok.
  mutating func nextFinal(
    by client: inout ClientState, _ moment: EndedOperation, isAfterPause: Bool
  ) -> FinalStep<Step>

  // MARK: The judgement

  /// The history of the run.
  var history: History { get }

  /// Appends an operation's details as members of its line in the operation log.
  static func appendDetail(
    of operation: Operation<History.Detail>, in history: History, to emitter: inout JSONEmitter)
}

/// Most workloads have no setup, no crashes and no final phase.
extension Workload where Self: ~Copyable {
  func outcome(of request: Request, isDefinite: Bool) -> Outcome { isDefinite ? .fail : .info }
  func setup(of nodes: NodeNames) -> SetupRequest? { nil }
  func detail(of violation: ProtocolViolationKind, requests: any RecordedLines) -> String { "" }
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
  /// Its name in the singular: `key`.
  let noun: String
  /// How it is read, if that needs saying: ` from start to end`.
  var manner: String = ""

  /// Its name in the plural: `keys`.
  package var name: String { noun + "s" }

  /// Describes this many of them: `30 keys from start to end`.
  package func text(count: Int) -> String { Quantity.counted(count, noun) + manner }
}

/// What a client does next in the final phase.
enum FinalStep<Step> {
  case operation(Step)
  /// The client pauses briefly, because it found nothing new.
  case pause
  /// The client has completed its final reads.
  case done
}

/// A workload's own state for one client.
protocol WorkloadClientState {
  init()
  /// Creates the state of the client that replaces a crashed one.
  init(succeeding: Self)
  /// Assigns the client its slot before its first operation; a successor copies the slot from its
  /// predecessor.
  mutating func take(place: Int)
}

/// Most clients pass no state to their successors, and do not need their slot.
extension WorkloadClientState {
  init(succeeding predecessor: Self) { self.init() }
  mutating func take(place: Int) {}
}
