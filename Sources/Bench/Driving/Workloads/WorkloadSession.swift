import Explaining
import Checking
import Cluster
import FastJSON

/// A workload during a run, with its state for each client.
///
/// The load numbers the clients by their slots.
final class WorkloadSession<W: Workload & ~Copyable> {
  struct Client {
    var state = W.ClientState()
    /// Its latest request.
    var request: W.Request?
    /// In an open loop, the steps that were generated for it while it was busy.
    var waiting = Backlog<W.Step>()
  }

  // SAFETY: only the functions of an `AnyWorkload` and its replay support (AnyWorkload+Replay.swift) access
  // these. None of them calls another during an access, and a load runs on one thread, so no two accesses
  // overlap.
  @safe @exclusivity(unchecked) var workload: W
  @safe @exclusivity(unchecked) var clients: [Client] = []
  /// The workload-specific members of the latest reply.
  @safe @exclusivity(unchecked) var body: W.Body

  init(_ workload: consuming W) {
    body = workload.makeBody()
    self.workload = workload
  }

  @inline(__always)
  fileprivate func begin(_ step: W.Step, _ slot: Int, at time: Int64) -> ClientRequest {
    ask(workload.begin(step, by: &clients[slot].state, at: time), slot)
  }

  /// Records a client's request, and returns its description for the load.
  fileprivate func ask(_ request: W.Request, _ slot: Int) -> ClientRequest {
    clients[slot].request = request
    return workload.describe(request)
  }

  /// The request of a client that has one.
  fileprivate func request(_ slot: Int) -> W.Request {
    guard let request = clients[slot].request else { preconditionFailure("nothing was asked") }
    return request
  }
}

/// The workload-independent description of a request.
package struct ClientRequest {
  /// Its `type` on the wire.
  let type: StaticString
  /// The number of the kind of operation that it is part of.
  let kind: Int
  /// The expected kind of reply.
  let reply: ReplyKind
  /// Whether it is the second request of its operation.
  let isLater: Bool

  init(_ type: StaticString, of kind: some OperationKind, reply: ReplyKind, isLater: Bool = false) {
    self.type = type
    self.kind = Int(kind.rawValue)
    self.reply = reply
    self.isLater = isLater
  }
}

/// A type-erased workload: a table of functions that are specialised for the concrete type.
///
/// An operation makes few of these indirect calls, so they cost next to nothing.
package final class AnyWorkload {
  let facts: WorkloadFacts
  let replyFormat: ReplyFormat
  /// See `Workload.setup`.
  package let setup: (NodeNames) -> SetupRequest?
  /// The `WorkloadSession` that the functions share.
  let session: AnyObject

  /// Creates the clients, whose slots count up from 0.
  package let makeClients: (_ count: Int) -> Void
  /// Generates and begins a client's next operation; returns `nil` if the client crashes first.
  let beginNext: (_ slot: Int, _ time: Int64) -> ClientRequest?
  /// Generates and queues an operation that is due at `time`; returns false if the client crashes instead.
  let draw: (_ slot: Int, _ time: Int64) -> Bool
  /// Begins a client's oldest queued operation.
  let beginDrawn: (_ slot: Int, _ time: Int64) -> ClientRequest
  /// Begins an operation from a replay; returns `nil` if it is not a request of this workload.
  package var beginReplayed: (_ slot: Int, _ time: Int64, ReplayBody) -> ClientRequest?
  /// Appends the members of the request that a client makes; see `Workload.write`.
  var write: (_ slot: Int, inout ByteBuffer) -> Void

  /// Reads a member of a reply's body; see `ReplyBody`.
  let readMember: ReplyReader.MemberReading
  /// Compares the latest body with Foundation's reading; see `ReplyBody.difference`.
  let bodyDifference: SecondReading.BodyDifference
  /// Passes the latest reply to a client; see `Workload.take`.
  var take:
    (_ slot: Int, InputBuffer.Line, _ time: Int64, inout [ProtocolViolationKind]) -> ClientRequest?
  /// The outcome of a client's operation after an error or a timeout; see `Workload.outcome`.
  let outcome: (_ slot: Int, _ isDefinite: Bool) -> Outcome
  /// Appends a client's operation to the history.
  var end: (_ slot: Int, EndedOperation) -> Void
  /// See `Workload.detail`.
  let detail: (ProtocolViolationKind, _ requests: any RecordedLines) -> String
  /// Records a client's crash in the history.
  let noteCrash: (EndedOperation) -> Void
  /// Replaces a client's state with that of its successor.
  let replaceClient: (_ slot: Int) -> Void

  /// See `Workload`.
  let beginFinalPhase: (_ clientCount: Int) -> Int
  let joinFinalPhase: (_ slot: Int) -> Void
  /// Begins a client's next step in the final phase.
  let nextFinal: (_ slot: Int, EndedOperation, _ isAfterPause: Bool) -> FinalStep<ClientRequest>
  let finalSubjectCount: () -> Int

  package let operationCount: () -> Int
  /// Returns the history's record of the operation at an index.
  package let recorded: (Int) -> RecordedOperation
  package var judge:
    (_ requests: any RecordedLines, _ replies: any RecordedLines, _ isCutShort: Bool) ->
      Judgement
  /// Appends the members of an operation's line in the operation log.
  package let appendOperation:
    (_ number: Int, _ replies: any RecordedLines, inout JSONEmitter) -> Void

  convenience init<W: Workload & ~Copyable>(_ workload: consuming W) {
    self.init(WorkloadSession(workload))
  }

  init<W: Workload & ~Copyable>(_ session: WorkloadSession<W>) {
    facts = session.workload.facts
    replyFormat = session.body.format
    setup = { session.workload.setup(of: $0) }
    self.session = session
    makeClients = { count in
      session.clients = (0..<count).map { place in
        var client = WorkloadSession<W>.Client()
        client.state.take(place: place)
        return client
      }
    }
    beginNext = { slot, time in
      if session.workload.crashesClient(at: time) { return nil }
      return session.begin(session.workload.next(), slot, at: time)
    }
    draw = { slot, time in
      if session.workload.crashesClient(at: time) { return false }
      session.clients[slot].waiting.append(session.workload.next())
      return true
    }
    beginDrawn = { slot, time in
      guard let step = session.clients[slot].waiting.removeFirst() else {
        preconditionFailure("nothing was drawn")
      }
      return session.begin(step, slot, at: time)
    }
    beginReplayed = { slot, time, body in
      session.workload.begin(body, by: &session.clients[slot].state, at: time)
        .map { session.ask($0, slot) }
    }
    write = { slot, buffer in
      session.workload.write(
        session.request(slot), of: &session.clients[slot].state, to: &buffer)
    }
    readMember = { name, scanner, reader throws(JSONError) in
      try session.body.read(name, &scanner, reader)
    }
    bodyDifference = { session.body.difference(from: $0, in: $1, right: $2) }
    take = { slot, line, time, faults in
      let next = session.workload.take(
        session.body, to: session.request(slot), of: &session.clients[slot].state, in: line,
        at: time, faults: &faults)
      return next.map { session.ask($0, slot) }
    }
    outcome = { session.workload.outcome(of: session.request($0), isDefinite: $1) }
    end = { slot, ended in
      session.workload.end(session.request(slot), of: &session.clients[slot].state, ended)
    }
    detail = { session.workload.detail(of: $0, requests: $1) }
    noteCrash = { session.workload.noteCrash($0) }
    replaceClient = { slot in
      session.clients[slot].state = W.ClientState(succeeding: session.clients[slot].state)
    }
    beginFinalPhase = { session.workload.beginFinalPhase(clientCount: $0) }
    joinFinalPhase = { slot in
      session.workload.joinFinalPhase(&session.clients[slot].state, place: slot)
    }
    nextFinal = { slot, moment, isAfterPause in
      let next = session.workload.nextFinal(
        by: &session.clients[slot].state, moment, isAfterPause: isAfterPause)
      return switch next {
      case .operation(let step): .operation(session.begin(step, slot, at: moment.completed + 1))
      case .pause: .pause
      case .done: .done
      }
    }
    finalSubjectCount = { session.workload.finalSubjectCount }
    operationCount = { session.workload.history.operations.count }
    recorded = { number in
      let operations = session.workload.history.operations
      let operation = operations[number]
      return RecordedOperation(
        client: operation.client, node: operation.node, invoked: operation.invoked,
        completed: operation.completed, lines: operations.exchanges(of: operation).first)
    }
    judge = { session.workload.history.judge(requests: $0, replies: $1, isCutShort: $2) }
    let kindNames = facts.kindNames
    appendOperation = { number, replies, emitter in
      let history = session.workload.history
      let operation = history.operations[number]
      emitter.member("client", "c\(operation.client)")
      // A crash is not counted, so it is not in `kindNames`.
      let kind = Int(operation.kind.rawValue)
      emitter.member("f", kind < kindNames.count ? kindNames[kind] : operation.kind.name)
      emitter.member("type", operation.outcome.name)
      emitter.member("invoked", operation.invoked)
      emitter.member("completed", operation.completed)
      W.appendDetail(of: operation, in: history, to: &emitter)
      guard operation.outcome != .ok,
        let reply = history.operations.exchanges(of: operation).last?.reply
      else { return }
      LoggedError.append(replies.line(at: reply), to: &emitter)
    }
  }
}
