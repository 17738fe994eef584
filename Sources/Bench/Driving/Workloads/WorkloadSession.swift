import Checking
import Cluster
import FastJSON

/// A workload in a run, with what it knows of each client.
///
/// The load numbers the clients by their slots.
final class WorkloadSession<W: Workload & ~Copyable> {
  struct Client {
    var state = W.ClientState()
    /// Its latest request.
    var request: W.Request?
    /// In an open loop, the steps that were drawn for it while it was busy.
    var waiting = Backlog<W.Step>()
  }

  // SAFETY: only the functions of an `AnyWorkload` touch these, one at a time, for none of them calls
  // another and a load runs on one thread. So no two accesses overlap.
  @safe @exclusivity(unchecked) var workload: W
  @safe @exclusivity(unchecked) var clients: [Client] = []
  /// What only the workload knows of the reply that was read last.
  @safe @exclusivity(unchecked) var body: W.Body

  init(_ workload: consuming W) {
    body = workload.makeBody()
    self.workload = workload
  }

  @inline(__always)
  fileprivate func begin(_ step: W.Step, _ slot: Int, at time: Int64) -> ClientRequest {
    ask(workload.begin(step, by: &clients[slot].state, at: time), slot)
  }

  /// Notes what a client asks, and tells the load of it.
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

/// What the load knows of a request.
package struct ClientRequest {
  /// Its `type` on the wire.
  let type: StaticString
  /// The number of the kind of operation that it is part of.
  let kind: Int
  /// The reply that is hoped for.
  let reply: ReplyKind
  /// Whether it is the second of its operation.
  let isLater: Bool

  init(_ type: StaticString, of kind: some OperationKind, reply: ReplyKind, isLater: Bool = false) {
    self.type = type
    self.kind = Int(kind.rawValue)
    self.reply = reply
    self.isLater = isLater
  }
}

/// A workload as the load sees it, whichever it is: functions that were compiled for it.
///
/// An operation makes few of these indirect calls, so they cost next to nothing.
package final class AnyWorkload {
  let facts: WorkloadFacts
  let replyFormat: ReplyFormat
  /// See `Workload.setup`.
  package let setup: (NodeNames) -> SetupRequest?
  /// The `WorkloadSession` that the functions share.
  let session: AnyObject

  /// Makes the clients, whose slots count up from 0.
  package let makeClients: (_ count: Int) -> Void
  /// Draws what a client does next and begins it, at a time of the history's clock; `nil` if the client
  /// crashes first.
  let beginNext: (_ slot: Int, _ time: Int64) -> ClientRequest?
  /// Draws and queues a client's operation that is due at a time; returns false if the client crashes
  /// instead.
  let draw: (_ slot: Int, _ time: Int64) -> Bool
  /// Begins the first operation that was drawn for a client and waits.
  let beginDrawn: (_ slot: Int, _ time: Int64) -> ClientRequest
  /// Begins an operation that is written down; `nil` if it is none of this workload's.
  package var beginWritten: (_ slot: Int, _ time: Int64, WrittenBody) -> ClientRequest?
  /// Appends the members of the request that a client makes; see `Workload.write`.
  var write: (_ slot: Int, inout ByteBuffer) -> Void

  /// Reads a member of a reply's body; see `ReplyBody`.
  let readMember: ReplyReader.MemberReading
  /// Compares the latest body with Foundation's reading; see `ReplyBody.difference`.
  let bodyDifference: SecondReading.BodyDifference
  /// Has a client take the reply that was read last; see `Workload.take`.
  var take:
    (_ slot: Int, InputBuffer.Line, _ time: Int64, inout [ProtocolFaultKind]) -> ClientRequest?
  /// How the operation of a client ends that got an error or nothing; see `Workload.outcome`.
  let outcome: (_ slot: Int, _ isDefinite: Bool) -> Outcome
  /// Puts the operation of a client into the history.
  var end: (_ slot: Int, EndedOperation) -> Void
  /// See `Workload.detail`.
  let detail: (ProtocolFaultKind, _ requests: any RecordedLines) -> String
  /// Puts into the history that a client's life has ended.
  let noteCrash: (EndedOperation) -> Void
  /// Has a new client take the place of one whose life has ended.
  let replaceClient: (_ slot: Int) -> Void

  /// See `Workload`.
  let beginFinalPhase: (_ clientCount: Int) -> Int
  let joinFinalPhase: (_ slot: Int) -> Void
  /// Begins a client's next step in the final phase.
  let nextFinal: (_ slot: Int, EndedOperation, _ isAfterPause: Bool) -> FinalStep<ClientRequest>
  let finalSubjectCount: () -> Int

  package let operationCount: () -> Int
  /// What the history has of an operation, by its number.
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
    beginWritten = { slot, time, body in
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
