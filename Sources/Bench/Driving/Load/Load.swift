import Checking
import Cluster
import NodeServices
import Platform

/// The load's state and its rules, apart from pipes and clocks, for all workloads: which client acts
/// next, whose reply a line is, and what is counted.
///
/// The event loop tells it the time and hands it lines; it appends requests to `outboxes`. A client
/// whose operation is over begins the next at once (closed loop), or waits until one of its own is
/// due (open loop; see Load+OpenLoop.swift and Pacer.swift). Reading a reply and appending the next request allocates
/// nothing once warm, but for what a workload draws.
package struct Load: ~Copyable {
  enum Phase {
    /// The nodes are told their names, and no client asks anything.
    case initial
    /// Operations are begun.
    case main
    /// None are begun; those under way may end.
    case draining
    /// Every client reads everything from the start.
    case final
    /// The polls of the final phase that are under way may end.
    case finalDraining

    /// Whether what ends now is left out of the figures: polls over everything would drown them.
    var isFinal: Bool { self == .final || self == .finalDraining }
  }

  private let passByAddress = PassByAddress()
  let options: Options
  let nodes: NodeNames
  let workload: AnyWorkload
  var clients: Clients
  /// What waits to be written to each node.
  var outboxes: PerNode<ByteBuffer>
  var writer: RequestWriter
  var reply: ReadReply
  /// What its workload finds wrong with the reply that is being taken.
  var replyFaults: [ProtocolFaultKind] = []
  var faults = ProtocolFaults()
  /// Requests that were answered with an error or not at all.
  var failures = FailedRequests()
  var secondReading = SecondReading()
  /// Every line that clients wrote to nodes, and every line that was read from nodes, for
  /// explanations.
  let requestSpool: Spool
  let replySpool: Spool
  /// What is under way between nodes and services.
  var network: ClusterNetwork
  var services: Services
  /// Messages that are held back.
  package var holding: Holding
  var messageKinds = MessageKinds()
  /// A line on its way into the network.
  var scratch = ByteBuffer()
  /// Whether requests may have to wait in the network, too.
  let delaysClients: Bool
  /// For each node, the spool's position when it was last killed; earlier requests that are still in
  /// the network must not reach its next process.
  private(set) var forsakenRequests: [UInt64]
  /// Requests and replies that did not pass through the network.
  var directMessageCount = 0
  /// How many replies have reached a client that was waiting for them.
  var awaitedReplyCount: Int = 0
  /// What each node has written lately.
  var traffic: [NodeTraffic]
  /// The requests that have timed out and have not been answered since.
  var timedOutRequests: Set<RequestID> = []

  var phase = Phase.initial
  /// How each node has taken the `init` that it was sent last.
  var initializations: [Initialization]
  /// The names of the clients that send the workload's setup request.
  let setupClients: Range<Int>
  /// Which nodes said something after which Maelstrom would not hear them any more.
  private(set) var mutedNodes: [Bool]
  /// Whether some node did.
  private(set) var isMuted = false
  /// Which nodes are down for a while: their clients begin nothing.
  private(set) var suspendedNodes: [Bool]
  /// How many clients have a request under way.
  var outstandingCount = 0
  var figures: LoadFigures
  var timeline: Timeline
  /// How many clients take part in the final phase, once it has begun.
  var finalReaderCount = 0

  private(set) var now: Instant = 0
  private(set) var latestStamp: Int64 = -1
  /// The time by which replies are late.
  private var patience: Instant = 0
  /// When nodes were last seen at work by a run in haste, by the same clock.
  var nodesWorkedAt: Instant = 0
  private(set) var startedAt: Instant = 0
  private(set) var endsAt = Instant.distantFuture
  var begunCount = 0
  var writtenProgress = WrittenProgress()
  /// The operations of an open loop that have been given to clients, and those that still wait.
  var drawnCount = 0
  var waitingCount = 0
  /// The schedule under random pacing; `nil` under even pacing and in a closed loop.
  var pacer: Pacer?
  private let pacingSeed: UInt64
  /// Picks the client for each operation of `pacer`.
  var clientChoice: SplitMix64

  init(
    _ options: Options, _ workload: AnyWorkload, seed: UInt64, requestSpool: Spool,
    replySpool: Spool
  ) {
    self.options = options
    nodes = NodeNames(count: options.nodeCount)
    let hasSetup = workload.setup(nodes) != nil
    setupClients = hasSetup ? nodes.count..<2 * nodes.count : 0..<0
    self.workload = workload
    reply = ReadReply(workload.replyFormat)
    self.requestSpool = requestSpool
    self.replySpool = replySpool
    clients = Clients(
      count: options.clientCount, nodeCount: nodes.count, hasSetup: hasSetup)
    workload.makeClients(clients.count)
    outboxes = PerNode(capacity: nodes.count)
    for _ in 0..<nodes.count { outboxes.append(ByteBuffer()) }
    initializations = Array(repeating: Initialization(), count: nodes.count)
    mutedNodes = Array(repeating: false, count: nodes.count)
    suspendedNodes = Array(repeating: false, count: nodes.count)
    forsakenRequests = Array(repeating: 0, count: nodes.count)
    var seeds = SplitMix64(seed: seed)
    network = ClusterNetwork(options.network, seed: seeds.next())
    services = Services(staleness: options.staleness, seed: seeds.next())
    pacingSeed = seeds.next()
    clientChoice = SplitMix64(seed: seeds.next())
    traffic = Array(repeating: NodeTraffic(), count: nodes.count)
    holding = Holding(options.held)
    delaysClients = options.network.delaysClients
    writer = RequestWriter(to: nodes)
    figures = LoadFigures(of: workload.facts.kindNames, startedAt: 0)
    timeline = Timeline(kindCount: workload.facts.kindNames.count, start: 0)
  }

  // MARK: Phases

  /// Starts the clock of the load.
  ///
  /// The nodes have answered `init`.
  mutating func beginMainPhase(at now: Instant) {
    phase = .main
    self.now = now
    startedAt = now
    endsAt = now + .nanoseconds(inSeconds: options.timeLimitSeconds)
    figures = LoadFigures(of: workload.facts.kindNames, startedAt: now)
    timeline = Timeline(kindCount: workload.facts.kindNames.count, start: now)
    if let rate: Double = options.ratePerSecond, rate > 0, options.pacing != .even,
      options.written == nil
    {
      pacer = Pacer(
        rate: rate, hasBursts: options.pacing == .bursts, during: now..<endsAt, seed: pacingSeed)
    }
  }

  /// Begins no more operations.
  mutating func stopBeginning() {
    switch phase {
    case .initial, .main:
      phase = .draining
      figures.neverBegunCount = neverBegunCount
    case .final: phase = .finalDraining
    case .draining, .finalDraining: break
    }
  }

  /// Ends the figures and the timeline: every operation of the load has ended.
  mutating func endMainPhase() {
    timeline.finish(at: figures.endedAt)
  }

  // MARK: Time

  /// Says what time it is.
  ///
  /// What happens until the next call happens at this time.
  ///
  /// - Parameter patience: the time by which replies are late; see `Patience`.
  mutating func advance(to now: Instant, patience: Instant) {
    self.now = now
    self.patience = patience
  }

  /// A time for the history.
  ///
  /// What one read brought has arrived at one time, and is handled piece by piece; each piece
  /// gets a nanosecond of its own, so that the order is kept: a request made after a reply was
  /// handled is later than that reply.
  mutating func stamp() -> Int64 {
    let next = latestStamp == .max ? .max : latestStamp + 1
    latestStamp = max(Int64(clamping: now.nanoseconds), next)
    return latestStamp
  }

  /// Whether another operation may begin.
  var mayBegin: Bool {
    phase == .main && now < endsAt && begunCount < options.operationCount ?? .max && !isOver
  }

  /// Whether the run ends before its time, because of what a node said.
  var isOver: Bool { isMuted && !options.keepsGoing }

  /// Notes that Maelstrom would not hear a node any more.
  mutating func mute(_ node: Int) {
    mutedNodes[node] = true
    isMuted = true
  }

  // MARK: Beginning operations

  /// Begins what is due: in a closed loop, at the start, an operation for each client; in an open
  /// loop what its clients are free for.
  mutating func beginDue() {
    if let run = options.written { return beginWritten(run) }
    if pacer != nil {
      beginPaced()
    } else if let rate = options.ratePerSecond {
      drawDue(rate: rate)
    } else if begunCount == 0 {
      for slot in 0..<clients.count where mayBegin { becomeIdle(slot) }
    }
  }

  /// Gives a client whose operation is over its next one, if there is any.
  mutating func becomeIdle(_ slot: Int) {
    guard !suspendedNodes[clients[slot].node] else { return }
    switch phase {
    case .final: continueFinal(slot)
    case .main where pacer != nil: beginPaced(freedSlot: slot)
    case .main where options.ratePerSecond != nil: beginWaiting(slot)
    case .main where mayBegin: beginOperation(slot)
    case .initial, .main, .draining, .finalDraining: break
    }
  }

  /// Draws a client's next operation and begins it.
  mutating func beginOperation(_ slot: Int) {
    replaceIfGone(slot)
    var time = stamp()
    var request = workload.beginNext(slot, time)
    while request == nil {
      crash(slot)
      time = stamp()
      request = workload.beginNext(slot, time)
    }
    begunCount += 1
    if let request { begin(request, slot, dueAt: now, at: time) }
  }

  /// Begins an operation with its first request, at a time of the history's clock.
  mutating func begin(_ request: ClientRequest, _ slot: Int, dueAt: Instant, at time: Int64) {
    clients[slot].dueAt = dueAt
    clients[slot].invokedAt = time
    clients[slot].laterLines = nil
    makeRequest(request, slot)
  }

  /// Ends a client's life.
  ///
  /// The history alone takes note of it: a crash sends no message.
  mutating func crash(_ slot: Int) {
    let time = stamp()
    workload.noteCrash(clients[slot].moment(.info, at: time))
    replace(slot)
  }

  /// Has another client take the place of one that gave up, before the next operation.
  ///
  /// Until then the old one can still be answered, as in Jepsen (`jepsen.generator.interpreter`), and no
  /// node is muted for that.
  mutating func replaceIfGone(_ slot: Int) {
    if clients[slot].isGone { replace(slot) }
  }

  /// Has a client with a new name take the place of one whose life has ended.
  private mutating func replace(_ slot: Int) {
    clients.replace(slot)
    workload.replaceClient(slot)
  }

  /// Appends a request of an operation; the operation has its times already.
  mutating func makeRequest(_ request: ClientRequest, _ slot: Int) {
    let position = Int64(requestSpool.byteCount)
    if request.isLater {
      clients[slot].laterLines = Exchange(request: position)
    } else {
      clients[slot].lines = Exchange(request: position)
    }
    clients[slot].request = request
    clients[slot].requestedAt = patience
    outstandingCount += 1
    let sender = clients[slot].nextSender()
    let byteCount =
      delaysClients
      ? sendDelayed(request, slot, sender, at: position)
      : sendAtOnce(request.type, sender) { [workload] in workload.write(slot, &$0) }
    if !phase.isFinal {
      figures.requestCount += 1
      figures.requestByteCount += byteCount
    }
  }

  /// Writes a request for its node, with what `write` appends as its members; returns the length of its
  /// line.
  @discardableResult
  mutating func sendAtOnce(
    _ type: StaticString, _ sender: RequestSender, _ write: (inout ByteBuffer) -> Void
  ) -> Int {
    let pendingCount = outboxes[sender.node].pendingCount
    writer.beginLine(sender, to: &outboxes[sender.node])
    write(&outboxes[sender.node])
    writer.endLine(type: type, sender, to: &outboxes[sender.node])
    let byteCount = outboxes[sender.node].pendingCount - pendingCount
    requestSpool.append(outboxes[sender.node].latest(byteCount))
    options.trace.passed(outboxes[sender.node].latest(byteCount))
    directMessageCount += 1
    return byteCount
  }

  /// Sends a request through the network; returns the length of its line.
  private mutating func sendDelayed(
    _ request: ClientRequest, _ slot: Int, _ sender: RequestSender, at position: Int64
  ) -> Int {
    scratch.removeAll()
    writer.beginLine(sender, to: &scratch)
    workload.write(slot, &scratch)
    writer.endLine(type: request.type, sender, to: &scratch)
    requestSpool.append(scratch.bytes)
    options.trace.sent(scratch.bytes)
    let byteCount = scratch.count
    scratch.removeNewline()
    network.send(
      &scratch, from: .client(sender.name), to: .node(sender.node), at: now,
      tag: UInt64(position))
    return byteCount
  }

  // MARK: Ending operations

  /// Ends a client's operation; if the outcome is unknown, the client is gone, unless the workload
  /// keeps clients.
  mutating func endOperation(_ slot: Int, outcome: Outcome) {
    guard let request = clients[slot].request else { return }
    clients[slot].request = nil
    outstandingCount -= 1
    let ended = clients[slot].ended(outcome, at: stamp())
    workload.end(slot, ended)
    if !phase.isFinal {
      let kind = request.kind
      let latency = now.since(clients[slot].dueAt)
      figures.record(kind, outcome: outcome, nanoseconds: latency, at: now)
      timeline.record(kind, outcome: outcome, nanoseconds: latency)
    }
    if outcome == .info, !workload.facts.keepsClients { clients[slot].isGone = true }
    if outcome != .ok, phase.isFinal { pauseFinal(slot) }
  }

  /// The request of a client that fails now.
  func failedRequest(_ slot: Int) -> FailedRequests.Request {
    let client = clients[slot]
    return FailedRequests.Request(
      client: client.name, node: client.node, lines: client.laterLines ?? client.lines,
      begun: client.invokedAt, ended: Int64(clamping: now.nanoseconds))
  }

  /// Gives up on requests to a node that have waited too long.
  ///
  /// O(clients of the node); called some times a second.
  ///
  /// - Parameter drainedAt: when all that the node had said was last handled, by the clock of
  ///   `Patience`. A reply that waits in the pipe while the bench is busy is not late.
  mutating func giveUpOverdue(of node: Int, drainedAt: Instant) {
    for slot in stride(from: node, to: clients.count, by: nodes.count) {
      guard isOverdue(slot, drainedAt: drainedAt) else { continue }
      figures.timeoutCount += 1
      failures.addUnanswered(failedRequest(slot))
      timedOutRequests.insert(
        RequestID(client: clients[slot].name, messageID: Int64(clients[slot].messageID)))
      endOperation(slot, outcome: workload.outcome(slot, false))
      becomeIdle(slot)
    }
  }

  /// Keeps the clients of a node that goes down from beginning operations until `resume`.
  ///
  /// Maelstrom's clients wait five seconds for each reply, and go on asking a node that is down.
  mutating func suspend(_ node: Int) {
    suspendedNodes[node] = true
  }

  /// Ends what the clients of a node have under way: it may have happened or not.
  mutating func giveUp(of node: Int) {
    forsakenRequests[node] = UInt64(requestSpool.byteCount)
    for slot in stride(from: node, to: clients.count, by: nodes.count) {
      guard clients[slot].request != nil else { continue }
      endOperation(slot, outcome: workload.outcome(slot, false))
    }
  }

  /// Lets the clients of a node go on.
  mutating func resume(_ node: Int) {
    suspendedNodes[node] = false
    for slot in stride(from: node, to: clients.count, by: nodes.count)
    where clients[slot].request == nil {
      becomeIdle(slot)
    }
  }

  /// Gives up on everything under way: no answer will come.
  mutating func giveUpAll() {
    stopBeginning()
    for slot in 0..<clients.count where clients[slot].request != nil {
      endOperation(slot, outcome: .info)
    }
  }

  /// Notes a fault that is in no message, with the node's unfinished line.
  mutating func note(
    _ kind: ProtocolFaultKind, of node: Int, _ detail: String, behind input: inout InputBuffer
  ) -> ProtocolFault? {
    note(kind, of: node, detail, unfinished: input.unfinishedLine.bytes)
  }

  mutating func note(
    _ kind: ProtocolFaultKind, of node: Int, _ detail: String = "", unfinished: RawSpan
  ) -> ProtocolFault? {
    if kind.consequence == .mutesNode { mute(node) }
    return faults.add(
      kind, of: nodes.name(of: node), time: now.nanoseconds, detail: detail,
      line: unfinished.isEmpty ? nil : unfinished)
  }
}
