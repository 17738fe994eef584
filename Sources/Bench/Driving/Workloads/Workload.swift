import FastJSON
import MKChecking
import MKCluster
import MKExplaining

/// One operation of a workload: its arguments and, once a reply has arrived, its result.
///
/// Keys and values are small integers; `Aliases` translates any others in a replay.
protocol WorkloadOperation {
  /// The types of requests; the raw value is an index in `WorkloadDescription.rpcs`.
  associatedtype Kind: RawRepresentable<UInt8>
  /// What else determines the text of a request, such as the names of its members.
  associatedtype Format = Void

  /// The type of its current request.
  var kind: Kind { get }

  /// Reads the body of a request.
  init(_ kind: Kind, _ body: JSONDocument, _ format: Format) throws

  /// Appends the members of its current request, except `type` and `msg_id`.
  func write(_ format: Format, to buffer: inout ByteBuffer)

  /// The operations that the shrinker tries in its place.
  var simplerForms: [Self] { get }

  /// Returns the operation with 0 as its only key, or `nil` if it depends on its keys.
  ///
  /// - Parameter valueCount: the last value of that key, if each write needs a new one.
  func withOneKey(_ valueCount: inout Int) -> Self?
}

/// A workload of the bench: its operations, the meaning of their replies, and its history.
///
/// An operation is generated, or read from a replay or from a history that Maelstrom wrote. All three
/// follow the same path into the history:
///
///     generate ────────┐
///     Operation.init ──┴─▶ begin ──▶ write ──▶ receive ──▶ append ──▶ history
///                                      ▲─────────┘ ▲
///                                 another request  │
///     operation(invokedBy:) ──▶ result(of:) ───────┘
///
/// `Load` does the work that all workloads share: clients, messages, schedules, timeouts, figures and
/// phases. It identifies a client by its slot. All times are those of the history's clock.
protocol Workload: ~Copyable {
  associatedtype Operation: WorkloadOperation
  associatedtype Reply: ReplyBody
  associatedtype History: ExplainedHistory

  /// The description of one of the workloads that this type implements.
  static func description(of name: WorkloadName) -> WorkloadDescription

  init(_ options: Options, seed: UInt64)

  var format: Operation.Format { get }
  var history: History { get set }

  // MARK: Operations

  /// Generates the next operation.
  mutating func generate() -> Operation

  /// Begins an operation, and fills in the arguments that depend on its client or on earlier operations.
  mutating func begin(_ operation: inout Operation, by slot: Int, at time: Int64)

  /// Handles a reply of the expected type and form; the slices of `reply` refer to `line`.
  mutating func receive(
    _ reply: Reply, in line: RawSpan, to operation: inout Operation, _ context: inout ReplyContext)

  /// The outcome of an operation that got an error, or timed out.
  ///
  /// - Parameter isDefinite: whether the error code means that the operation did not and will not take
  ///   effect.
  func outcome(of kind: Operation.Kind, isDefinite: Bool) -> Outcome

  /// Appends an operation to a history.
  static func append(_ operation: Operation, _ ended: EndedOperation, to history: inout History)

  /// Updates the generator and the client after an operation has been appended to the history.
  mutating func end(_ operation: Operation, by slot: Int, _ outcome: Outcome)

  /// Appends an operation's details as members of its line in the operation log.
  func appendDetail(
    of operation: MKChecking.Operation<History.Detail>, to emitter: inout JSONEmitter)

  // MARK: Maelstrom's histories

  /// Reads and begins the operation of an invocation, whose value is `value`.
  mutating func operation(
    invokedBy stored: StoredOperation, _ kind: Operation.Kind, _ value: JSONDocument
  )
    throws -> Operation

  /// Locates the reply's member in the value of a successful completion; `nil` if there is none to read.
  func result(of operation: Operation, in value: RawSpan) throws -> JSONSlice?

  // MARK: Replays

  /// Receives the keys of a replay that have an alias, as JSON, by their aliases.
  mutating func nameKeys(_ literals: [Int: [UInt8]])

  /// Prepares an operation of a replay before it begins; `moment` has the client and the time.
  mutating func prepare(toReplay operation: Operation, by slot: Int, _ moment: EndedOperation)

  // MARK: Clients

  var replyTimeoutNanoseconds: UInt64 { get }

  /// The request, if any, that each node gets between `init` and the load.
  ///
  /// A restarted node does not get it again, as in Maelstrom.
  func setup(of nodes: NodeNames) -> SetupRequest?

  /// Decides whether a client crashes, and restarts under a new name, before its next operation.
  mutating func crashesClient(at time: Int64) -> Bool

  /// Appends a client's crash to the history, if the workload counts that as an operation.
  mutating func recordCrash(_ ended: EndedOperation)

  /// Resets the state of a client that restarts under a new name.
  mutating func replaceClient(_ slot: Int)

  // MARK: The final phase

  /// How many items of `WorkloadDescription.finalSubject` there are, once the final phase has begun.
  var finalSubjectCount: Int { get }

  /// Begins the final phase, and returns how many clients take part.
  ///
  /// A trial of a hunt may have several final phases, of which the last one counts.
  mutating func beginFinalPhase(clientCount: Int) -> Int

  /// Returns a client's next step in the final phase; `moment` has the client and the time.
  mutating func nextFinal(by slot: Int, after event: FinalPhaseEvent, _ moment: EndedOperation)
    -> FinalStep<Operation>
}

/// Most workloads have no setup, no state for each client, no crashes and no final phase.
extension Workload where Self: ~Copyable {
  mutating func begin(_ operation: inout Operation, by slot: Int, at time: Int64) {}
  func outcome(of kind: Operation.Kind, isDefinite: Bool) -> Outcome { isDefinite ? .fail : .info }
  mutating func end(_ operation: Operation, by slot: Int, _ outcome: Outcome) {}
  func result(of operation: Operation, in value: RawSpan) -> JSONSlice? {
    JSONSlice(start: 0, end: value.byteCount)
  }
  mutating func nameKeys(_ literals: [Int: [UInt8]]) {}
  mutating func prepare(toReplay operation: Operation, by slot: Int, _ moment: EndedOperation) {}

  var replyTimeoutNanoseconds: UInt64 { 5_000_000_000 }
  func setup(of nodes: NodeNames) -> SetupRequest? { nil }
  mutating func crashesClient(at time: Int64) -> Bool { false }
  mutating func recordCrash(_ ended: EndedOperation) {}
  mutating func replaceClient(_ slot: Int) {}

  var finalSubjectCount: Int { 0 }
  mutating func beginFinalPhase(clientCount: Int) -> Int { 0 }
  mutating func nextFinal(by slot: Int, after event: FinalPhaseEvent, _ moment: EndedOperation)
    -> FinalStep<Operation>
  { .done }
}

extension Workload where Self: ~Copyable, Operation.Format == Void {
  var format: Void { () }
}

/// The circumstances of a reply, and what the workload concludes from it.
struct ReplyContext {
  let slot: Int
  /// When the reply was read.
  let time: Int64
  /// The violations in the reply, although it is well-formed.
  var violations: [ProtocolViolationKind] = []
  /// Whether the operation continues with another request.
  var continues: Bool = false
}

/// The error for a request or a value that no operation of the workload has.
struct UnreadableOperation: Error {}

/// What has just happened to a client in the final phase.
enum FinalPhaseEvent {
  case joined, operationEnded
  /// The client has paused, because of `FinalStep.pause` or of an operation that was not ok.
  case pauseEnded
}
