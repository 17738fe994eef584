import FastJSON
import MKChecking
import MKCluster
import MKExplaining
import MKPlatform

/// A workload during a run, with the operations of its clients.
///
/// It implements `RunningWorkload`, which documents its methods.
class WorkloadSession<W: Workload & ~Copyable> {
  struct Client {
    /// Its operation in progress.
    var operation: W.Operation?
    /// In an open loop, the operations that were generated for it while it was busy.
    var waiting: Backlog<W.Operation> = Backlog()
    /// Whether it has joined the final phase, and has not taken its first step.
    var hasJustJoined: Bool = false
  }

  final let description: WorkloadDescription
  final let replyFormat: ReplyFormat
  /// The request for each of the workload's RPCs.
  private final let requests: [ClientRequest]
  /// The aliases of a replay that needs them.
  final let aliases: Aliases?

  // SAFETY: only the session's methods access these. None of them calls another during an access, and a
  // load runs on one thread, so no two accesses overlap.
  @safe @exclusivity(unchecked) final var workload: W
  @safe @exclusivity(unchecked) final var clients: [Client]
  /// The workload's member of the latest reply, and its position in the line.
  @safe @exclusivity(unchecked) final var reply: W.Reply = W.Reply()
  @safe @exclusivity(unchecked) private final var resultPosition: Int = 0

  /// The operations of an imported history that have not completed, by their number.
  final var openOperations: [Int: W.Operation] = [:]

  static func description(of name: WorkloadName) -> WorkloadDescription { W.description(of: name) }

  required init(_ options: Options, seed: UInt64) {
    var workload: W = W(options, seed: seed)
    var description: WorkloadDescription = W.description(of: options.workload)
    description.replyTimeoutNanoseconds = workload.replyTimeoutNanoseconds
    replyFormat = ReplyFormat(description.rpcs)
    requests = description.clientRequests(replyFormat)
    aliases = options.replay.flatMap { Aliases($0, options) }
    if let aliases { workload.nameKeys(aliases.keyLiterals) }
    clients = Array(repeating: Client(), count: options.clientCount)
    self.description = description
    self.workload = workload
  }
}

extension WorkloadSession where W: ~Copyable {
  func setup(_ nodes: NodeNames) -> SetupRequest? { workload.setup(of: nodes) }

  // MARK: Requests

  func beginNext(_ slot: Int, at time: Int64) -> ClientRequest? {
    workload.crashesClient(at: time) ? nil : begin(workload.generate(), slot, at: time)
  }

  func draw(_ slot: Int, at time: Int64) -> Bool {
    if workload.crashesClient(at: time) { return false }
    clients[slot].waiting.append(workload.generate())
    return true
  }

  func beginDrawn(_ slot: Int, at time: Int64) -> ClientRequest {
    guard let operation: W.Operation = clients[slot].waiting.removeFirst() else {
      preconditionFailure("the client has no queued operation")
    }
    return begin(operation, slot, at: time)
  }

  func begin(_ operation: consuming W.Operation, _ slot: Int, at time: Int64) -> ClientRequest {
    workload.begin(&operation, by: slot, at: time)
    let request: ClientRequest = requests[Int(operation.kind.rawValue)]
    clients[slot].operation = consume operation
    return request
  }

  func write(_ slot: Int, to buffer: inout ByteBuffer) {
    guard aliases == nil else {
      let members: [UInt8] = clients[slot].operation.map { self.members(of: $0) } ?? []
      return buffer.append(members.bytes)
    }
    clients[slot].operation?.write(workload.format, to: &buffer)
  }

  // MARK: Replies

  func readMember(_ role: MemberRole, from scanner: inout JSONScanner, isFastPath: Bool)
    throws(JSONError) -> Bool
  {
    resultPosition = scanner.position
    return try reply.read(role, &scanner, isFastPath: isFastPath)
  }

  func bodyDiffers(_ role: MemberRole, from other: Any?, in line: [UInt8]) -> Bool {
    reply.differs(role, from: other, in: line)
  }

  func receive(
    _ slot: Int, line: InputBuffer.Line, at time: Int64,
    violations: inout [ProtocolViolationKind]
  ) -> ClientRequest? {
    guard var operation: W.Operation = clients[slot].operation.take() else { return nil }
    var context: ReplyContext = ReplyContext(slot: slot, time: time)
    if let aliases, let role: MemberRole = rpc(of: operation).result?.role {
      let result: [UInt8] = aliases.withAliases(role, at: resultPosition, of: line.bytes)
      _ = reply.read(role, of: result.bytes)
      workload.receive(reply, in: result.bytes, to: &operation, &context)
    } else {
      workload.receive(reply, in: line.bytes, to: &operation, &context)
    }
    if !context.violations.isEmpty { violations += context.violations }
    var next: ClientRequest? = context.continues ? requests[Int(operation.kind.rawValue)] : nil
    next?.isLater = true
    clients[slot].operation = consume operation
    return next
  }

  func rpc(of operation: W.Operation) -> RPC { description.rpcs[Int(operation.kind.rawValue)] }

  func outcome(of slot: Int, isDefinite: Bool) -> Outcome {
    clients[slot].operation.map { workload.outcome(of: $0.kind, isDefinite: isDefinite) } ?? .info
  }

  func end(_ slot: Int, as ended: EndedOperation) {
    guard let operation: W.Operation = clients[slot].operation.take() else { return }
    W.append(operation, ended, to: &workload.history)
    workload.end(operation, by: slot, ended.outcome)
  }

  func recordCrash(_ ended: EndedOperation) { workload.recordCrash(ended) }
  func replaceClient(_ slot: Int) { workload.replaceClient(slot) }

  // MARK: The final phase

  func beginFinalPhase(clientCount count: Int) -> Int {
    workload.beginFinalPhase(clientCount: count)
  }
  func joinFinalPhase(_ slot: Int) { clients[slot].hasJustJoined = true }
  func finalSubjectCount() -> Int { workload.finalSubjectCount }

  func nextFinal(_ slot: Int, at moment: EndedOperation, isAfterPause: Bool)
    -> FinalStep<ClientRequest>
  {
    let event: FinalPhaseEvent =
      clients[slot].hasJustJoined ? .joined : isAfterPause ? .pauseEnded : .operationEnded
    clients[slot].hasJustJoined = false
    return switch workload.nextFinal(by: slot, after: event, moment) {
    case .operation(let operation): .operation(begin(operation, slot, at: moment.completed + 1))
    case .pause: .pause
    case .done: .done
    }
  }

  // MARK: The history

  func operationCount() -> Int { workload.history.operations.count }

  func recorded(_ index: Int) -> RecordedOperation {
    let operations: Operations<W.History.Detail> = workload.history.operations
    let operation: Operation<W.History.Detail> = operations[index]
    return RecordedOperation(
      client: operation.client, node: operation.node, outcome: operation.outcome,
      invoked: operation.invoked, completed: operation.completed,
      lines: operations.exchanges(of: operation).first)
  }

  func judge(requests: any RecordedLines, replies: any RecordedLines, isCutShort: Bool)
    -> Judgement
  {
    let judgement: Judgement = workload.history.judge(
      requests: requests, replies: replies, isCutShort: isCutShort)
    return aliases?.withLiterals(judgement) ?? judgement
  }

  func snapshot(abandoning open: [(slot: Int, ended: EndedOperation)]) -> () -> Judgement {
    var history: W.History = workload.history
    for (slot, ended) in open {
      if let operation: W.Operation = clients[slot].operation {
        W.append(operation, ended, to: &history)
      }
    }
    return { [history] in history.judge(requests: nil, replies: nil, isCutShort: true) }
  }

  func appendOperation(_ index: Int, replies: any RecordedLines, to emitter: inout JSONEmitter) {
    let operation: Operation<W.History.Detail> = workload.history.operations[index]
    emitter.member("client", "c\(operation.client)")
    emitter.member("f", workload.history.name(of: operation.kind))
    emitter.member("type", operation.outcome.name)
    emitter.member("invoked", operation.invoked)
    emitter.member("completed", operation.completed)
    workload.appendDetail(of: operation, to: &emitter)
    guard operation.outcome != .ok,
      let position: Int64 = workload.history.operations.exchanges(of: operation).last?.reply
    else { return }
    LoggedError.append(replies.line(at: position), to: &emitter)
  }
}

extension WorkloadDescription {
  fileprivate func clientRequests(_ format: ReplyFormat) -> [ClientRequest] {
    rpcs.enumerated().map { index, rpc in
      ClientRequest(
        type: rpc.type, rpc: index, kind: kindNames.prefix { $0 != rpc.operationName }.count,
        reply: format.kinds[index])
    }
  }
}
